/** A node after `rebuild`, while its intact rows are held back. ./recoveries.test.ts sweeps the outcomes. */
import { expect, it } from "vitest";
import { play } from "./recoveries.ts";

const keys = ["a", "b", "c", "d", "e", "f"];
const each = (op: string, fields: object) => keys.map((key) => ({ [op]: { node: "A", key, ...fields } }));
const damage = [{ kill: "A" }, { disk: { node: "A", rot: 1 } }];
const blocked = [{ cut: { from: "A", to: "C" } }, { cut: { from: "C", to: "A" } }];
const withoutRepairs = { antiEntropyInterval: 0, readRepair: "off", hints: false };

function run(cluster: object, ...steps: object[]) {
  const { record, verdict } = play({ cluster: { nodes: ["A", "B", "C"], ...cluster }, steps });
  expect(verdict.broken).toBeNull();
  const answers = record.calls.filter(({ as }) => as === "judged").map(({ answer }) => answer!);
  return {
    answers,
    values: answers.flatMap((answer) => (answer.ok ? answer.values : [])),
    report: record.events.findLast(({ node, name }) => node === "A" && name === "start-decision")?.detail,
  };
}

it("acknowledges writes at once, also behind a blocked link", () => {
  const { values } = run(
    {},
    { do: [...each("put", { value: "old", w: 3 }), ...damage, ...blocked, { restart: "A" }] },
    { after: "20ms", do: each("put", { node: "B", value: "new", w: 3, as: "judged" }) },
  );
  expect(values).toEqual(keys.map(() => "new"));
});

it.each([
  [1, true],
  [3, undefined],
])("warns only if it had no replica to resync from: N = %i", (n, mayLackWrites) => {
  for (const recovery of ["rebuild", "salvage"]) {
    const { report } = run(
      { n, r: 1, w: n, storage: { recovery } },
      { do: [{ fill: { node: "A", keys: 20 } }, ...damage, { restart: "A" }] },
      { after: "3s", do: { snapshot: "end" } },
    );
    expect([report?.["oldKeys"], report?.["mayLackWrites"]]).toEqual(["kept", mayLackWrites]);
  }
});

it("delivers its hints", () => {
  const { values } = run(
    { replication: { ...withoutRepairs, hints: true } },
    { do: { kill: "C" } },
    { after: "10s", do: each("put", { value: "hinted" }) },
    { after: "3s", do: [...damage, { restart: "A" }, { restart: "C" }] },
    { after: "10s", do: [{ kill: "A" }, { kill: "B" }, ...each("get", { node: "C", r: 1, as: "judged" })] },
  );
  expect(values).toEqual(keys.map(() => "hinted"));
});

it("resyncs a wiped node only when it has its last copies back", () => {
  const { values } = run(
    { replication: withoutRepairs },
    { do: [{ kill: "C" }, ...each("put", { value: "last" })] },
    { do: [...damage, { kill: "B" }, { wipe: "B" }, { restart: "A" }, { restart: "B" }] },
    {
      after: "5s",
      do: [
        { rule: { do: "drop", message: "HANDOVER_DONE", from: "C", to: "A", name: "late" } },
        { restart: "C" },
      ],
    },
    { after: "5s", do: { "end-rule": "late" } },
    { after: "10s", do: [{ kill: "A" }, ...each("get", { node: "B", as: "judged" })] },
  );
  expect(values).toHaveLength(keys.length - 1);
});

it("keeps a held row over a concurrent write and a crash", () => {
  const lost = { rule: { do: "drop", message: "HANDOVER_DONE", name: "lost" } };
  const { values } = run(
    { replication: withoutRepairs },
    { do: [{ kill: "B" }, { kill: "C" }, ...each("put", { value: "last", w: 1 })] },
    { do: [...damage, lost, { restart: "A" }, { restart: "B" }, { restart: "C" }] },
    { after: "3s", do: each("put", { node: "B", value: "new", w: 3, context: "blind" }) },
    { do: [{ kill: "A" }, { "end-rule": "lost" }, { restart: "A" }] },
    { after: "10s", do: each("get", { r: 3, as: "judged" }) },
  );
  expect(values).toHaveLength(2 * keys.length - 1);
});

it.each(["rebuild", "salvage"])("a failed read names the peer that a resync waits for: %s", (recovery) => {
  for (const [fault, r] of [
    [[{ kill: "C" }], 2],
    [blocked, 3],
  ] as const) {
    const { answers } = run(
      { storage: { recovery } },
      { do: [...each("put", { value: "v", w: 3 }), ...damage, ...fault, { restart: "A" }] },
      { after: "15s", do: ["A", "B"].map((node) => ({ get: { node, key: "a", r, as: "judged" } })) },
    );
    const named = expect.stringContaining("A is resyncing and waits for C");
    expect(answers.map((answer) => JSON.stringify(answer))).toEqual([named, named]);
  }
});
