/** The outline counts lost writes and stale reads as the checkers do, and says when it may have missed some. */
import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../../../../shared/events/event.ts";
import { explainRow } from "../../../../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../../../../shared/explain/explanation.ts";
import { Causality } from "../../../../../../shared/trace/order/causality.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { phaseTable } from "../../../../../../shared/trace/impact/phase-table.ts";
import { outlineOf, phasesIn } from "../../../../../../shared/trace/outline/outline.ts";
import { playedSource } from "../../../../explain/causes/played.ts";
import { foundIn } from "../../../../lab/check/counts.ts";
import { DrivenLab } from "../../../../simulation/lab/driven-lab.ts";

async function started(): Promise<DrivenLab> {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, r: 1, w: 1 });
  return lab;
}

const put = (lab: DrivenLab, node: string, value: string) => lab.call("data.put", { node, key: "k", value });

const lostIn = (events: readonly RecordedEvent[]) =>
  outlineOf(EventLog.of(events)).rows.flatMap(({ kind, title }) =>
    kind === "loss" ? title.split(" = ")[1] : [],
  );

const cellsOf = (events: readonly RecordedEvent[]) =>
  phaseTable(phasesIn(EventLog.of(events)))
    .rows.find(({ label }) => label === "stale reads")!
    .cells.map(({ text }) => text);

const whyLost = (eventLog: EventLog) =>
  explainRow(
    new Inquiry(eventLog, new Causality(eventLog)),
    outlineOf(eventLog).rows.find(({ kind }) => kind === "loss")!,
  )!.answer;

async function expectCounts(lab: DrivenLab, counts: { lost: number; stale: number }) {
  const { result } = await lab.call("check.run", {});
  expect(foundIn(lab, result!)).toEqual({
    outline: counts,
    phases: counts,
    recording: counts,
    check: counts,
  });
}

/** node-3 takes three writes of one key alone, and loses them. */
async function withWipedWrites(beforeWipe?: (lab: DrivenLab) => Promise<unknown>): Promise<DrivenLab> {
  const lab = await started();
  await put(lab, "node-1", "shared");
  await lab.pass(500);
  await lab.call("partition.make", { kind: "isolate", node: "node-3" });
  for (const value of ["a", "b", "c"]) await put(lab, "node-3", value);
  await lab.call("node.kill", { node: "node-3" });
  await beforeWipe?.(lab);
  await lab.call("node.wipe", { node: "node-3" });
  await lab.pass(500);
  return lab;
}

it("loses the writes that only a lost write had replaced, and each later read misses them", async () => {
  const lab = await withWipedWrites();
  expect(lostIn(lab.recorded())).toEqual(["a", "b", "c"]);
  expect(whyLost(EventLog.of(lab.recorded()))).toMatch(
    /^It was replaced by the write of k = c, which is lost too\. k = c was stored only on node-3.* wiped\.$/,
  );
  await put(lab, "node-1", "newer");
  await lab.call("data.get", { node: "node-1", key: "k" });
  await expectCounts(lab, { lost: 3, stale: 1 });
});

it("loses the shared write too, when its last replica goes", async () => {
  const lab = await withWipedWrites();
  for (const node of ["node-1", "node-2"]) {
    expect(lostIn(lab.recorded())).not.toContain("shared");
    await lab.call("node.kill", { node });
    await lab.call("node.wipe", { node });
  }
  expect(lostIn(lab.recorded())).toEqual(["a", "b", "c", "shared"]);
});

it("says at least, of a recording whose responses lack their context", async () => {
  const lab = await started();
  await lab.call("partition.make", { kind: "isolate", node: "node-3" });
  await put(lab, "node-1", "a");
  await lab.call("data.get", { node: "node-3", key: "k" });
  const old = lab.recorded().map((event) => {
    const { context: _, ...detail } = event.detail ?? {};
    return event.name === "reply" ? { ...event, detail } : event;
  });
  expect([cellsOf(lab.recorded()), cellsOf(old)]).toEqual([["1"], ["at least 1"]]);
});

it("counts the stale reads of a scenario's load as its checker does", () => {
  const { eventLog, verdict } = playedSource({
    name: "weak quorums",
    cluster: { nodes: 3, r: 1, w: 1 },
    load: { rate: 20, for: "4s", keys: 3 },
    steps: [
      { at: "1s", do: { isolate: "node-3" } },
      { at: "3s", do: { heal: "cuts" } },
    ],
    expect: [{ "stale-reads": { "at-least": 1 } }],
  });
  const stale = phasesIn(eventLog).reduce((sum, { figures }) => sum + figures!.anomalies["stale read"], 0);
  expect(outlineOf(eventLog).counts.limited).toBeUndefined();
  expect(JSON.stringify(verdict)).toContain(`"${stale} of `);
});

it("begins a phase with a forced recovery, and lists each write that it loses at once", () => {
  const { eventLog } = playedSource({
    name: "forced recovery",
    cluster: { nodes: ["A", "B", "C"], replication: { consistency: "strong" } },
    steps: [
      { do: { transfer: { to: "A" } } },
      { do: { put: { node: "A", key: "k", value: "shared" } } },
      { at: "4s", do: { isolate: "C" } },
      ...["a", "b"].map((value) => ({ do: { put: { node: "A", key: "k", value } } })),
      { at: "7s", do: [{ kill: "A" }, { pause: "B" }, { heal: "cuts" }] },
      { at: "12s", do: { recover: { node: "C" } } },
    ],
  });
  const recovery = eventLog.all.find(({ name }) => name === "raft-recovery")!;
  const soon = eventLog.all.filter(({ id }) => id <= recovery.id);
  expect(lostIn(soon)).toEqual(["a", "b"]);
  expect(lostIn(eventLog.all)).toEqual(["a", "b"]);
  expect(whyLost(eventLog)).toContain("Then a forced recovery continued from a replica that lacked it.");
  const phase = phasesIn(EventLog.of(soon)).at(-1)!;
  expect([phase.name, phase.figures!.anomalies.loss]).toEqual([
    "A down; B paused (after: forced Raft recovery)",
    2,
  ]);
});

it.each([
  ["holds", []],
  ["violated", [{ kill: "C" }, { wipe: "C" }, { restart: "C" }]],
])("does not take a sibling for deleted that came while the delete was reading: %s", (verdict, faults) => {
  const run = playedSource({
    name: "a slow delete",
    rarePaths: false,
    cluster: { nodes: ["A", "B", "C"], r: 1, w: 1 },
    steps: [
      { at: "1s", do: { isolate: "C" } },
      { background: true, do: { delete: { node: "C", key: "k", client: "slow" } } },
      { after: "100ms", do: { put: { node: "C", key: "k", value: "new" } } },
      { at: "3s", do: [...faults, { heal: "all" }] },
    ],
    expect: [{ "no-lost-writes": true }],
  });
  expect(run.verdict.verdict).toBe(verdict);
});

it("keeps a write whose retry has survived on the other side", async () => {
  const lab = await started();
  await lab.call("partition.make", { kind: "isolate", node: "node-3" });
  const write = (node: string, token: string) =>
    lab.call("data.put", { node, key: token, value: token, token, context: {} });
  await write("node-1", "kept");
  for (let count = 0; count < 12; count++)
    await lab.call("data.put", { node: "node-1", key: "kept", value: `v${count}` });
  await write("node-3", "kept");
  await lab.call("node.kill", { node: "node-3" });
  await lab.call("node.wipe", { node: "node-3" });
  await lab.pass(7_000);
  expect(lostIn(lab.recorded())).toEqual([]);
  await expectCounts(lab, { lost: 0, stale: 0 });
});
