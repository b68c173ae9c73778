import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { recordingOf } from "../../../../main/scenario/recorded-lesson.ts";
import type { CommandParams } from "../../../../shared/contract/contract.ts";
import { replay } from "../../../../shared/formats/recorded-lesson/replay.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { faultLabel } from "../../../../shared/trace/faults/labels.ts";
import { standingFaults } from "../../../../shared/trace/faults/in-force.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { spanDetail } from "../../../../shared/trace/imported/imported.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { played } from "../../explain/causes/played.ts";
import { TraceBuilder } from "../events.ts";

const linesOf = (events: readonly RecordedEvent[]): string[] =>
  outlineOf(EventLog.of(events)).rows.map(({ kind, title, outcome }) =>
    outcome && kind !== "fault" ? `${title} → ${outcome}` : title,
  );

async function started(params: CommandParams<"cluster.new"> = { preset: "lab" }) {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { nodes: 3, ...params });
  const wipe = (node: string) => lab.call("node.kill", { node }).then(() => lab.call("node.wipe", { node }));
  return { lab, wipe, lines: () => linesOf(lab.recorded()) };
}

const write = { node: "node-1", key: "seat", value: "sold" };
const lost = "An acknowledged write is lost: seat = sold";

it("has no row for a cluster that has only started and elected its leader", async () => {
  const { lab, lines } = await started({ replication: { consistency: "strong" } });
  await lab.pass(10_000);
  expect(lines()).toEqual([]);
});

it("lists a loss at the wipe, but not across a gap", async () => {
  const { lab, wipe, lines } = await started();
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  await lab.call("data.put", { ...write, w: 1 });
  await lab.pass(1_000);
  await lab.call("note", { text: "Now" });
  await wipe("node-1");
  expect(lines()).toEqual([
    "node-1 cut off",
    "write seat = sold, W 1, at node-1 → ok",
    "Now",
    "node-1 killed",
    "Disk of node-1 wiped",
    lost,
  ]);
  const gap = { name: "disconnected", detail: { node: "node-2" } };
  expect(
    linesOf(lab.recorded().map((each) => (each.name === "note" ? { ...each, ...gap } : each))),
  ).not.toContain(lost);
});

it("counts a message that waits for a paused node as a copy", async () => {
  const { lab, wipe, lines } = await started();
  await lab.call("node.pause", { node: "node-2" });
  await lab.call("data.put", write);
  for (const node of ["node-1", "node-3"]) await wipe(node);
  await lab.pass(10_000);
  expect(lines()).not.toContain(lost);
  await lab.call("node.kill", { node: "node-2" });
  await lab.pass(2_000);
  expect(lines()).toContain(lost);
});

it.each([
  [{ preset: "lab" }, { consistency: "strong" }],
  [{ kind: "register" }, {}],
] as const)("loses a write with the last disk of %j", async (cluster, options) => {
  const { lab, wipe, lines } = await started(cluster);
  await lab.call("data.put", { ...write, ...options });
  await lab.pass(3_000);
  for (const node of ["node-1", "node-2", "node-3"]) {
    expect(lines()).not.toContain(lost);
    await wipe(node);
  }
  expect(lines().at(-1)).toBe(lost);
});

it("keeps “no answer” when a paused node answers after its client has given up", async () => {
  const { lab, lines } = await started();
  await lab.call("node.pause", { node: "node-1" });
  const failing = lab.call("data.put", write);
  await lab.pass(100);
  expect(lines()[1]).toBe("write seat = sold, at node-1");
  await expect(failing).rejects.toThrow("node-1");
  await lab.call("node.resume", { node: "node-1" });
  await lab.pass(5_000);
  expect(lines().slice(0, 3)).toEqual([
    "node-1 paused",
    "write seat = sold, at node-1 → no response",
    "node-1 resumed",
  ]);
});

it("tells no end of a fault that has not ended", async () => {
  const { lab } = await started();
  await lab.call("partition.heal", { all: true });
  for (const node of ["node-1", "node-2"]) {
    await lab.call("partition.make", { kind: "isolate", node });
    await lab.pass(1_000);
  }
  expect(outlineOf(EventLog.of(lab.recorded())).rows.map(({ outcome }) => outcome)).toEqual([
    undefined,
    undefined,
  ]);
});

it.each(["node.kill", "node.pause", "partition.make"] as const)(
  "begins the span of a new leader at %s",
  async (fault) => {
    const { lab } = await started();
    await lab.call("data.put", { ...write, consistency: "strong" });
    await lab.pass(10_000);
    await lab.call(fault, { node: "node-1", ...(fault === "partition.make" && { kind: "isolate" }) });
    await lab.pass(30_000);
    const [, struck, elected] = outlineOf(EventLog.of(lab.recorded())).rows;
    expect(elected).toMatchObject({ kind: "leader", subject: { span: { from: struck!.at } } });
  },
);

it("says what ended a full disk, and ends the span of the crash just before the node has started", async () => {
  const { lab } = await started();
  await lab.call("disk.fault", { node: "node-2", fault: { kind: "full" } });
  await lab.call("data.put", write);
  await lab.pass(10_000);
  await lab.call("node.restart", { node: "node-2" });
  const eventLog = EventLog.of(lab.recorded());
  const [full, crash, restart] = outlineOf(eventLog).rows.filter(({ kind }) => kind === "fault");
  const { to } = crash!.subject.span!;
  expect(full!.outcome).toBe("until the node went down");
  expect(to).toBeGreaterThan(restart!.at);
  expect(standingFaults(eventLog, to + 0.01)).toEqual([]);
  expect(standingFaults(eventLog, to).map(faultLabel)).toEqual([crash!.title]);
});

it("names a failed span, and not its end", () => {
  const trace = new TraceBuilder();
  trace.local("shop", "end of call bank", {
    op: "internal",
    detail: { error: "refused", [spanDetail.edge]: "end" },
  });
  expect(linesOf(trace.events)).toEqual(["call bank, at shop → refused"]);
});

it("names the condition of a compare-and-set", async () => {
  const { lab, lines } = await started();
  await lab.call("data.put", { ...write, consistency: "strong", if: { value: "free" } }).catch(() => null);
  expect(lines()).toEqual(["write seat = sold if it is free, strong, at node-1 → compare failed"]);
});

it("folds a demonstration, also in a recording that does not announce it", async () => {
  const { lab, lines } = await started();
  await lab.call("merkle.differ", { from: "node-1", to: "node-2" });
  expect(lines()).toEqual([expect.stringMatching(/^Make node-1 and node-2 differ: \d+ writes$/)]);
  expect(linesOf(lab.recorded().filter(({ name }) => name !== "demonstration"))).toHaveLength(1);
});

it.each(["store", "register"])(
  "counts the failures of a load on the %s, beside a request by hand",
  async (kind) => {
    const { lab, lines } = await started({ kind });
    await lab.call("load.set", { running: true, opsPerSecond: 4 });
    await lab.pass(6_000);
    await lab.call("data.put", write);
    for (const node of ["node-2", "node-3"]) await lab.call("node.kill", { node });
    await lab.pass(3_000);
    await lab.call("load.set", { running: false });
    await lab.pass(12_000);
    const { ok, failed } = lab.state().load;
    expect(lines()[0]).toBe(`Load: ${ok + failed} requests → ${failed} failed`);
    expect(lines()).toContain("write seat = sold, at node-1 → ok");
  },
);

it("lists the actions of an algorithm, and the failures of an import", async () => {
  const { lab, lines } = await started({ kind: "ricart-agrawala" });
  await lab.call("node.call", { node: "B", request: { kind: "act", action: "want" } });
  expect(lines()).toEqual(["want, at B"]);
  const trace = new TraceBuilder();
  trace.local("shop", "POST /pay", { op: "internal", detail: { error: "card refused" } });
  expect(linesOf(trace.events)).toEqual(["POST /pay, at shop → card refused"]);
});

it.each([
  ["06-last-write-wins-loses", ["conflict", "loss"]],
  ["10-reads-that-miss", ["stale read"]],
  ["23-power-cut", ["loss", "stale read"]],
  ["23-power-cut-cured", []],
  ["27-stale-leader", ["stale read"]],
  ["34-reader-writes-back", ["stale read"]],
  ["storm-raft", []],
])("finds in %s: %j", (name, found) => {
  const kinds = outlineOf(played(name).eventLog).rows.map(({ kind }) => kind);
  expect(kinds.filter((kind) => /conflict|loss|stale/.test(kind))).toEqual(found);
});

it.each(["45-etcd-stale-reads", "46-redis-sentinel-loses-writes", "47-postgres-failover-loses-commits"])(
  "finds the stale read of real servers in %s",
  (name) => {
    const path = `assets/scenarios/${name}.yaml`;
    const { events } = replay(`${name}.yaml`, readFileSync(path, "utf8"), recordingOf(path)).session;
    expect(linesOf(events).join()).toMatch(/is the new .*Stale read/);
  },
);

it("begins the span of a removal where the leave began", async () => {
  const { lab } = await started({ preset: "lab", nodes: 4 });
  await lab.call("node.remove", { node: "node-4" });
  await lab.call("node.kill", { node: "node-3" });
  await lab.pass(1_000);
  await lab.call("node.remove", { node: "node-3" });
  const { rows } = outlineOf(EventLog.of(lab.recorded()));
  const [left, evicted] = rows.filter(({ kind }) => kind === "membership");
  expect(left!.at).toBeGreaterThan(rows[0]!.at);
  expect([left, evicted].map((row) => row!.subject.span!.from)).toEqual([rows[0]!.at, evicted!.at]);
});

it("counts the hints that a start lists as copies, and no others", async () => {
  const { lab } = await started();
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  await lab.pass(30_000);
  await lab.call("data.put", { ...write, w: 1 });
  await lab.pass(10_000);
  await lab.call("node.restart", { node: "node-1" });
  await lab.pass(3_000);
  const events = lab.recorded();
  const start = events.findLast(({ name }) => name === "start");
  const dot = events.find(({ name }) => name === "stored")!.detail!["dot"];
  const listing = (detail: object) =>
    events.map((each) =>
      each === start ? { ...each, name: "recovered", detail: { held: [], ...detail } } : each,
    );
  const onlyListed = listing({ heldHints: [["node-2", write.key, dot]] }).filter(
    ({ name }) => name !== "hint-kept",
  );
  expect(linesOf(onlyListed)).not.toContain(lost);
  expect(linesOf(listing({ heldHints: [], moreHints: 2 }))).not.toContain(lost);
  expect(linesOf(listing({ heldHints: [] }))).toContain(lost);
});

it("marks the rows that only end faults as recoveries", async () => {
  const { lab } = await started();
  const node = "node-2";
  const acts = [
    () => lab.call("partition.make", { kind: "isolate", node: "node-1" }),
    () => lab.call("partition.make", { kind: "isolate", node: "node-3" }),
    () => lab.call("partition.heal", { all: true }),
    () => lab.call("node.pause", { node }),
    () => lab.call("node.resume", { node }),
    () => lab.call("node.kill", { node }),
    () => lab.call("node.restart", { node }),
    () => lab.call("node.kill", { node }),
    () => lab.call("node.wipe", { node }),
    () => lab.call("node.restart", { node, clock: "lose" }),
  ];
  for (const act of acts) await act().then(() => lab.pass(1_000));
  const recoveries = outlineOf(EventLog.of(lab.recorded())).rows.filter(({ isRecovery }) => isRecovery);
  expect(recoveries.map(({ title }) => title)).toEqual([
    "Network healed",
    "node-2 resumed",
    "node-2 restarted",
  ]);
});
