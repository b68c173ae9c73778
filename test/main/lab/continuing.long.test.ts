/** Generated demonstrations on real processes, each continued from one of its steps. */
import { it } from "vitest";
import { expectEqualEndings } from "../../shared/lab/hand/continued.ts";
import { realLab } from "./hand-lab.ts";

it(
  "ends 30 demonstrations as their originals did, unless a random timer decided",
  { timeout: 1_800_000 },
  async () => {
    const lab = await realLab();
    await expectEqualEndings(30, async () => lab);
  },
);
