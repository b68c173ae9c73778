import { expect, it } from "vitest";
import { differenceOf, type Introduction, isBelieved } from "../../../../shared/lab/joined/members.ts";

const member = (node: string, address: string, status: string | null = "alive") => ({
  node,
  address,
  status,
});
const one: Introduction = {
  node: "a",
  life: 1,
  address: "x:1",
  cluster: "c",
  nodeKind: "store",
  members: [member("b", "x:2")],
};

it.each<[Partial<Introduction>, string | null]>([
  [{}, null],
  [{ node: "b", address: "x:2", members: [] }, null],
  [{ node: "c", address: "x:3" }, null],
  [{ node: "b", address: "y:2", members: [member("a", "localhost:1", null)] }, null],
  [{ node: "b", address: "y:2", members: [member("a", "y:1")] }, "a and b have no member in common"],
  [{ life: 2 }, "each has its own a"],
  [{ cluster: "d" }, 'one is named "c", and the other "d"'],
  [{ nodeKind: "register" }, "one is a store, and the other a register"],
])("tells whether %j is of the same cluster", (other, difference) => {
  expect(differenceOf(one, { ...one, ...other })).toBe(difference);
});

it("believes only what all lists say that name the node", () => {
  const [left, alive] = [[member("b", "x:2", "left")], [member("b", "x:2")]];
  const lists = [[left, []], [left, alive], [[]]];
  expect(lists.map((each) => isBelieved(each, "b", ["left"]))).toEqual([true, false, false]);
});
