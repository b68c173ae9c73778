import { expect, it } from "vitest";
import { markedEntries } from "../../../../shared/kinds/store/trace/raft/marked.ts";
import { eventsIn, Inquiry } from "../../../../shared/explain/explanation.ts";
import { findingsOf, questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { explainRow } from "../../../../shared/explain/causes/rows.ts";
import { finish } from "../../../../shared/work.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import type { RowKind } from "../../../../shared/trace/outline/types.ts";
import { improvise } from "../../improvised/session.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { recorded, TraceBuilder } from "../../trace/events.ts";

const node = "node-1";
const write = { node, key: "seat", value: "sold" };

async function started(nodes = 3): Promise<DrivenLab> {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { nodes, preset: "lab" });
  return lab;
}

function inquiryOf(events: readonly RecordedEvent[]): Inquiry {
  const { eventLog, causality } = recorded(events);
  return new Inquiry(eventLog, causality);
}

/** The answer in the last row of a kind. */
function answerOf(lab: DrivenLab, kind: RowKind): string | undefined {
  const inquiry = inquiryOf(lab.recorded());
  return explainRow(
    inquiry,
    outlineOf(inquiry.eventLog).rows.findLast((row) => row.kind === kind)!,
  )?.answer;
}

/** What `lightcone why` answers about each event of a kind that it lists. */
function listed(lab: DrivenLab, kind: string): string[] {
  const inquiry = inquiryOf(lab.recorded());
  return finish(findingsOf(inquiry))
    .filter((each) => each.kind === kind)
    .map(({ event }) => questionsAbout(inquiry, event)[0]!.explain().answer);
}

it("a write whose coordinator was killed names the kill, and who stored it", async () => {
  const lab = await started();
  void Promise.allSettled([lab.send("data.put", write)]);
  await lab.pass(500);
  await lab.call("node.kill", { node });
  await lab.pass(1_000);
  const answer =
    "node-1 was killed, so the client got no response. node-1, node-2 and node-3 stored the write anyway, so later reads may see it.";
  expect(answerOf(lab, "request")).toBe(answer);
  expect(listed(lab, "failed request")).toEqual([answer]);
  expect(stepsOf(lab, "request")).toContain("node-2 stored the write too.");
});

function stepsOf(lab: DrivenLab, kind: RowKind): string[] {
  const inquiry = inquiryOf(lab.recorded());
  const row = outlineOf(inquiry.eventLog).rows.findLast((each) => each.kind === kind)!;
  return explainRow(inquiry, row)!.sentences.map(({ words }) => words);
}

it("a read that misses a lost write blames the loss, and one before the loss the quorums", async () => {
  const lab = await started();
  const read = () => lab.call("data.get", { node: "node-2", key: write.key });
  await lab.call("partition.make", { kind: "isolate", node });
  await lab.call("data.put", { ...write, w: 1 });
  await lab.pass(3_000);
  await read();
  await lab.call("node.kill", { node });
  await lab.call("node.wipe", { node });
  await lab.pass(10_000);
  await read();
  expect(listed(lab, "stale read")[0]).toContain("no replica in common");
  expect(answerOf(lab, "stale read")).toMatch(/no quorum could return it.*disk of node-1 was wiped\.$/);
});

it.each([
  { sloppy: "read", write: { w: 2 }, read: { sloppy: true } },
  { sloppy: "write", write: { sloppy: true }, read: { r: 2 } },
  // The stand-in keeps a hint for this write too, but does not count.
  { sloppy: null, write: { w: 1 }, read: { r: 2 } },
])("a stale read names the stand-in of a sloppy quorum: $sloppy", async ({ sloppy, ...options }) => {
  const lab = await started(4);
  const { replicas } = await lab.call("data.put", { ...write, value: "free", w: 3 });
  const [alone, ...majority] = replicas;
  const standIn = ["node-1", "node-2", "node-3", "node-4"].find((each) => !replicas.includes(each))!;
  await lab.call("partition.make", { kind: "custom", groups: [[alone!, standIn], majority] });
  await lab.pass(120_000);
  const [writer, reader] = sloppy === "read" ? [majority[0]!, alone!] : [alone!, majority[0]!];
  await lab.call("data.put", { ...write, node: writer, ...options.write });
  await lab.pass(3_000);
  await lab.call("data.get", { node: reader, key: write.key, ...options.read });
  expect(listed(lab, "stale read")[0]!.split("no replica in common.")[1]).toBe(
    sloppy === null
      ? ""
      : ` The ${sloppy} had a sloppy quorum: ${standIn} was the fallback node for ${majority[0]!}.`,
  );
});

it("a forwarded write names the node that was asked, and no coordinator that it never reached", async () => {
  const lab = await started(4);
  const { replicas } = await lab.call("data.put", { ...write, w: 3 });
  const other = ["node-1", "node-2", "node-3", "node-4"].find((each) => !replicas.includes(each))!;
  const { context } = await lab.call("data.get", { node, key: write.key });
  for (const value of ["Ada", "Bob"]) await lab.call("data.put", { ...write, node: other, value, context });
  expect(stepsOf(lab, "conflict")).toContain(`A client wrote “Bob” at ${other}.`);
  await lab.call("partition.make", { kind: "isolate", node: other });
  await Promise.allSettled([lab.call("data.put", { ...write, node: other })]);
  expect(stepsOf(lab, "request").join()).toContain("to be forwarded to");
});

it("a request to a paused node names the pause", async () => {
  const lab = await started();
  await lab.call("node.pause", { node });
  await Promise.allSettled([lab.call("data.put", write)]);
  expect(answerOf(lab, "request")).toBe("node-1 was paused, so the client got no response.");
});

it("a lost write is listed and explained without a read", async () => {
  const lab = await started();
  await lab.call("partition.make", { kind: "isolate", node });
  await lab.call("data.put", { ...write, w: 1 });
  await lab.call("node.kill", { node });
  await lab.call("node.wipe", { node });
  await lab.pass(3_000);
  const answer =
    "seat = sold was stored only on node-1, and W was 1. node-1 was cut off, so node-2 and node-3 missed the write. Then the disk of node-1 was wiped.";
  expect(answerOf(lab, "loss")).toBe(answer);
  expect(listed(lab, "lost write")).toEqual([answer]);
});

it.each([
  ["strong", "eventual"],
  ["eventual", "strong"],
] as const)("a key that was written as %s is not the one that is read as %s", async (written, read) => {
  const lab = await started();
  await lab.call("data.put", { ...write, consistency: written });
  await lab.pass(1_000);
  await lab.call("data.get", { node, key: "seat", consistency: read });
  expect(answerOf(lab, "request")).toContain("Strong and eventual keys are separate");
});

it("a failure just after a heal names the false belief, and the cut that caused it", async () => {
  const lab = await started();
  await lab.call("partition.make", { kind: "isolate", node: "node-3" });
  await lab.pass(40_000);
  await lab.call("partition.heal", {});
  await Promise.allSettled([lab.call("data.put", { ...write, w: 3 })]);
  expect(answerOf(lab, "request")).toMatch(
    /^node-3 had been cut off\. node-1 wrongly believed that node-3 was dead\./,
  );
});

it("a crash names the disk, and the next leader names the crash", async () => {
  const lab = await started();
  await lab.call("data.put", { ...write, consistency: "strong" });
  await lab.call("disk.fault", { node, fault: { kind: "full" } });
  await lab.pass(30_000);
  for (const kind of ["fault", "leader"] as const)
    expect(answerOf(lab, kind)).toMatch(/^node-1 crashed because its disk was full\./);
});

it("a repair names the fault for which the write was missed", async () => {
  const lab = await started();
  await lab.call("node.kill", { node: "node-3" });
  await lab.call("data.put", write);
  await lab.call("node.restart", { node: "node-3" });
  await lab.pass(30_000);
  expect(answerOf(lab, "repair")).toMatch(/^node-3 had been killed\./);
});

it("a conflict that a failed read has found is explained as a conflict", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, replication: { hints: false, antiEntropyInterval: 0 } });
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  for (const node of ["node-1", "node-2"])
    await lab.call("data.put", { node, key: "seat", value: node, w: 1 });
  await lab.call("node.kill", { node: "node-3" });
  await lab.call("partition.heal", { all: true });
  await expect(lab.call("data.get", { node: "node-1", key: "seat", r: 3 })).rejects.toThrow();
  await lab.pass(2_000);
  const inquiry = inquiryOf(lab.recorded());
  const row = outlineOf(inquiry.eventLog).rows.find(({ title }) => title === "Conflict in seat")!;
  const { request } = inquiry.eventLog.event(row.events[0]!)!;
  const reply = inquiry.eventLog.all.find((event) => event.name === "reply" && event.request === request);
  expect(reply).toMatchObject({ op: "get", detail: { ok: false } });
  expect(explainRow(inquiry, row)?.question).toContain("conflict");
});

it("a part of a session links only to events that it has", async () => {
  const { events } = await improvise(8);
  const { rows } = outlineOf(recorded(events).eventLog);
  for (const part of [events.slice(events.length / 2), events.slice(0, events.length / 2)]) {
    const inquiry = inquiryOf(part);
    const ids = rows.flatMap((row) => eventsIn(explainRow(inquiry, row)?.sentences ?? []));
    expect(new Set(ids.map((id) => inquiry.eventLog.event(id) !== undefined))).toEqual(new Set([true]));
  }
});

/** Among five nodes, its owners are nodes 3, 2 and 4. */
const order = { node: "node-2", key: "order:2026:10492", value: "paid" };
const strong = { ...write, consistency: "strong" } as const;

it("a strict write gives up early, counts no hint, and is read all the same", async () => {
  const lab = await started(5);
  await lab.call("node.kill", { node: "node-4" });
  await Promise.allSettled([lab.call("data.put", { ...order, w: 3, sloppy: false })]);
  await lab.pass(3_000);
  expect(answerOf(lab, "request")).toContain(
    "W 3 could no longer be reached, so node-2 gave up without waiting for node-3. The hint on node-1 does not count in a strict quorum.",
  );
  expect(outlineOf(recorded(lab.recorded()).eventLog).rows.at(-1)?.title).toContain("W 3, strict");
  await lab.call("data.get", { node, key: order.key });
  expect(answerOf(lab, "request")).toContain("This write had failed");
});

it("a hint that was made after the time-out is not among the reasons", async () => {
  const lab = await started(5);
  await lab.call("node.pause", { node: "node-4" });
  await Promise.allSettled([lab.call("data.put", { ...order, w: 3, sloppy: false })]);
  await lab.pass(3_000);
  expect(lab.recorded().map(({ name }) => name)).toContain("hint-kept");
  expect(answerOf(lab, "request")).toContain("in time");
  expect(answerOf(lab, "request")).not.toContain("strict");
});

it.each([node, "node-4"])(
  "of two equal sides, a failure at %s names the one in the cut's row",
  async (asked) => {
    const lab = await started(4);
    await lab.call("partition.make", {
      kind: "custom",
      groups: [
        [node, "node-2"],
        ["node-3", "node-4"],
      ],
    });
    await Promise.allSettled([lab.call("data.put", { ...write, node: asked, w: 3 })]);
    expect(outlineOf(recorded(lab.recorded()).eventLog).rows[0]!.title).toBe("Nodes 3, 4 cut off");
    expect(answerOf(lab, "request")).toMatch(/^node-3 and node-4 were cut off/);
  },
);

it("a write that was forwarded across a fresh cut names the owner in reach", async () => {
  const lab = await started(5);
  await lab.call("partition.make", {
    kind: "custom",
    groups: [
      [node, "node-2", "node-3"],
      ["node-4", "node-5"],
    ],
  });
  await Promise.allSettled([lab.call("data.put", { ...order, node: "node-5" })]);
  expect(answerOf(lab, "request")).toMatch(
    /node-5 is not an owner.* did not yet believe that node-3 was dead, and could have reached the owner node-4/,
  );
});

it("a failed compare names both values, and its entry says that it changed nothing", async () => {
  const lab = await started();
  await lab.call("data.put", strong);
  await Promise.allSettled([lab.call("data.put", { ...strong, value: "mine", if: { value: "free" } })]);
  expect(answerOf(lab, "request")).toBe(
    "The client expected “free”, but the key had “sold”, so nothing changed.",
  );
  const { eventLog } = recorded(lab.recorded());
  expect(markedEntries(eventLog, outlineOf(eventLog).rows.at(-1)!.subject, null)[0]?.text).toMatch(
    /mine if it is .?free.*nothing changed/,
  );
});

it("a strong write says when a new leader has overwritten its entry", async () => {
  const lab = await started();
  await lab.call("data.put", strong);
  await lab.call("partition.make", { kind: "isolate", node });
  await Promise.allSettled([lab.call("data.put", strong)]);
  await lab.pass(30_000);
  expect(answerOf(lab, "request")).not.toContain("overwrote");
  await lab.call("partition.heal", {});
  await lab.pass(20_000);
  expect(answerOf(lab, "request")).toContain("A new leader later overwrote its entry on node-1");
});

it("a load divides its failures by outcome", async () => {
  const lab = await started(2);
  await lab.call("node.kill", { node });
  await lab.call("load.set", { running: true, opsPerSecond: 2 });
  await lab.pass(5_000);
  expect(answerOf(lab, "load")).toMatch(/^\d+ failed: \d+ with “no quorum”.* Choose one/);
});

it("a repair names the client's own N, if that kept the write from an owner", async () => {
  const lab = await started();
  await lab.call("data.put", { ...write, n: 2 });
  await lab.call("data.get", { node, key: write.key, r: 3 });
  await lab.pass(5_000);
  const repaired = lab.recorded().findLast(({ name }) => name === "stored")!.node;
  expect(stepsOf(lab, "repair")).toContain(
    `The client asked for N 2, so the write was not sent to ${repaired}.`,
  );
});

it("a wipe says what did not come back, and which write it has destroyed", async () => {
  const lab = await started();
  await lab.call("data.put", { ...write, key: "cart", w: 3 });
  await lab.call("partition.make", { kind: "isolate", node });
  await lab.call("data.put", { ...write, w: 1 });
  await lab.pass(3_000);
  for (const command of ["node.kill", "node.wipe"] as const) await lab.call(command, { node });
  expect(answerOf(lab, "fault")).toBe(
    "node-1 lost its replica of 2 keys: cart and seat. A node resyncs only when it starts again. The disk had the last replica of 1 acknowledged write of seat.",
  );
  await lab.call("partition.heal", { all: true });
  await lab.call("node.restart", { node });
  await lab.pass(20_000);
  const inquiry = inquiryOf(lab.recorded());
  const row = outlineOf(inquiry.eventLog).rows.find(({ title }) => title.endsWith("wiped"))!;
  expect(explainRow(inquiry, row)!.answer).toMatch(
    /got back 1 key by a key transfer from .* no replica of seat\./,
  );
});

it("a resumed session says so, and what its nodes found", () => {
  const trace = new TraceBuilder();
  trace.lab("cluster", { nodes: [node], resumed: true });
  trace.local(node, "recovered", { detail: { held: [["cart", "node-1:1"]], more: 2 } });
  const inquiry = inquiryOf(trace.events);
  const [row] = outlineOf(inquiry.eventLog).rows;
  expect(row!.title).toBe("Resumed from an earlier recording");
  expect(explainRow(inquiry, row!)!.answer).toContain("3 at node-1");
});
