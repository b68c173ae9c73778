import { expect, it } from "vitest";
import { areApart } from "../../../shared/trace/faults/sides.ts";
import { asNodeId } from "../../../shared/ids.ts";

it("the torn line of a star is not drawn between the hub and a leaf", () => {
  const [a, b, hub] = [asNodeId("a"), asNodeId("b"), asNodeId("hub")];
  const star = [a, b].map((leaf) => [leaf, hub]);
  expect([areApart(star, hub, b), areApart(star, a, b)]).toEqual([false, true]);
});
