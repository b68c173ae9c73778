import { expect, it } from "vitest";
import { playReal } from "./real-session.ts";

it.each(Array.from({ length: 20 }, (_, index) => index + 1))(
  "the views show what real nodes hold after each step of session %i",
  { timeout: 600_000 },
  async (seed) => expect((await playReal(seed, 25)).findings).toEqual([]),
);
