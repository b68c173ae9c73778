/** Generated demonstrations in the simulated lab, each continued from one of its steps. */
import { it } from "vitest";
import { expectEqualEndings } from "./continued.ts";
import { simulatedLab } from "./simulated.ts";

it(
  "ends 200 demonstrations as their originals did, unless a random timer decided",
  { timeout: 1_800_000 },
  () => expectEqualEndings(200, async (seed) => simulatedLab(seed, seed % 3 === 0 ? "real" : "slow")),
);
