import { expect, it } from "vitest";
import { playSimulated } from "./simulated.ts";

it.each(Array.from({ length: 1_000 }, (_, index) => index + 1))(
  "the views show what the nodes hold after each step of session %i",
  async (seed) => expect((await playSimulated(seed)).findings).toEqual([]),
);
