/** One seed of each storm with zones. ./zone-storms.long.test.ts has 250 of each. */
import { expect, it } from "vitest";
import { sweepOver } from "../sweep.ts";
import { complaintsOf, zoneStorms } from "./zone-storms.ts";

it.each(sweepOver(zoneStorms.toReversed(), 4))("$storm with $variant", (storm) => {
  expect(complaintsOf(storm, 1)).toEqual([]);
});

it("storm-operators keeps a tombstone until a slow handover of its key has arrived", () => {
  const storm = "assets/scenarios/storm-operators.yaml";
  // The failure was found with the requests at their planned nodes.
  const asFound = { followsMembers: false };
  expect(complaintsOf({ storm, variant: "adoption after all have left" }, 210, asFound)).toEqual([]);
});
