import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { asNodeId } from "../../../../../../shared/ids.ts";
import {
  assertTransition,
  transitions,
} from "../../../../../../shared/kinds/store/replication/rebalance/transitions.ts";

it("the manual lists each change of phase in the table, and no other", () => {
  const page = readFileSync(join(import.meta.dirname, "../../../../../../docs/clusters.md"), "utf8");
  const listed = [...page.matchAll(/^\| `(\w+)` \| (.+) \|$/gm)].flatMap(([, from, targets]) =>
    [...targets!.matchAll(/`(\w+)` \((.+?)\)/g)].flatMap(([, to, reasons]) =>
      reasons!.split(", ").map((reason) => `${from} to ${to}: ${reason}`),
    ),
  );
  const allowed = Object.entries(transitions).flatMap(([reason, edges]) =>
    Object.entries(edges).flatMap(([from, to]) => (from === to ? [] : `${from} to ${to}: ${reason}`)),
  );
  expect(listed.sort()).toEqual(allowed.sort());
});

it("a transition needs the phase and the reason that the table names", () => {
  const node = asNodeId("A");
  expect(() => assertTransition(node, "joining", "serving", "bootstrap")).not.toThrow();
  expect(() => assertTransition(node, "left", "serving", "bootstrap")).toThrow("from left to serving");
  expect(() => assertTransition(node, "joining", "serving", "owners agreed")).toThrow('"owners agreed"');
});
