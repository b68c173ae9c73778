import { expect, it } from "vitest";
import { asKey } from "../../../../../../shared/ids.ts";
import { ApplicationTrace, callOf, get, judged, put } from "../../../../scenario/expectations/record.ts";

/** A and B store an acknowledged write of `k`, and a later read misses it. */
function missed({
  wiped = ["A", "B"],
  named = ["A", "B"],
  isHandedOver = false,
  isStrict = false,
  leave = [] as string[],
  removed = "B",
  cleanedUp = [] as string[],
}) {
  const trace = new ApplicationTrace();
  trace.lab("node-removed", { node: removed });
  for (const phase of leave) trace.local("C", "move", { detail: { about: "B", kind: "leave", phase } });
  for (const node of ["A", "B"]) trace.local(node, "stored", { key: asKey("k"), detail: { dot: "A:1" } });
  if (isHandedOver) trace.local("C", "handover", { detail: { from: "A", keys: ["k"] } });
  for (const key of cleanedUp)
    trace.local("A", "cleaned-up", { detail: { keys: [key], owners: ["B", "D"] } });
  for (const node of wiped) trace.lab("wipe", { node });
  trace.local("C", "may-be-lost", { detail: { nodes: named } });
  const calls = [
    callOf("A", put("k", "v")),
    callOf("C", get("k"), { values: [] }),
    callOf("A", put("other", "v")),
    callOf("C", get("other"), { values: ["v"] }),
  ];
  return judged({ "explained-reads": isStrict || "unless-lost" }, { calls, events: trace.events });
}

it("a key is left out, and named, when all disks of a write are gone and the cluster has said so", () => {
  expect(missed({})).toMatchObject({ verdict: "holds", found: expect.stringMatching(/Not judged.*: k\.$/) });
});

it("so is a key whose last copy is on a new machine with a name that is still being taken out", () => {
  expect(missed({ wiped: ["A"], leave: ["receiving"] }).verdict).toBe("holds");
});

it("so is a key that was cleaned up, when the disks of all its owners are gone", () => {
  expect(missed({ cleanedUp: ["k"], wiped: ["B", "D"], named: ["B", "D"] }).verdict).toBe("holds");
});

it.each([
  ["taking out was given up", { wiped: ["A"], leave: ["receiving", "given up"] }],
  ["the cluster takes out a node that nobody removed", { wiped: ["A"], leave: ["receiving"], removed: "D" }],
  ["one disk is left", { wiped: ["A"] }],
  ["the write was handed over", { isHandedOver: true }],
  ["a cleanup relied on an owner that never stored it", { cleanedUp: ["k"], wiped: ["B"] }],
  ["only another key was cleaned up", { cleanedUp: ["other"], wiped: ["B", "D"] }],
  ["the cluster has named other nodes", { named: ["A", "C"] }],
  ["the scenario allows no loss", { isStrict: true }],
])("a missed write is a violation when %s", (_, how) => {
  expect(missed(how).verdict).toBe("violated");
});
