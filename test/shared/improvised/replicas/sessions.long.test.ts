import { expect, it } from "vitest";
import { playSimulated, withRetries } from "./simulated.ts";

it.each(Array.from({ length: 1_000 }, (_, index) => index + 1))(
  "the views show what the nodes hold after each step of session %i",
  async (seed) => expect((await playSimulated(seed)).findings).toEqual([]),
);

it.each(Array.from({ length: 200 }, (_, index) => index + 1))(
  "the views are also true in session %i with retried writes",
  async (seed) => expect((await playSimulated(seed, undefined, withRetries)).findings).toEqual([]),
);
