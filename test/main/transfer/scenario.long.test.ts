/** Longer sessions of real nodes, and those in slow motion, saved as scenarios and played again. */
import { describe, it } from "vitest";
import { expectRepeatable, faultsOfEveryKind, twoConcurrentWrites } from "./by-hand.ts";

describe.each(["real", "slow"] as const)("at the pace %s", (pace) => {
  it("two concurrent writes come again", () => expectRepeatable(twoConcurrentWrites, pace));
  it("faults of every kind come again", () => expectRepeatable(faultsOfEveryKind, pace));
});
