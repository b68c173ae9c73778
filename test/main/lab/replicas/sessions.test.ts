/** What only real nodes can do to their data: a resume, a restore, an old disk, and a power cut without flushes. */
import { expect, it, onTestFinished } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { clockFlaws } from "../../../shared/improvised/clocks/check.ts";
import { keySentence } from "../../../shared/improvised/replicas/compare.ts";
import { compared, sentFalsehoods } from "../../../shared/improvised/replicas/trees.ts";
import { eventually, RunningLab } from "../running-lab.ts";
import { lastingFalsehoods, takeRealStep } from "./real-session.ts";
import { builtRanges } from "./real-trees.ts";

const node = "node-1";

async function labWithData(sync?: "off"): Promise<RunningLab> {
  const lab = RunningLab.withoutCluster();
  onTestFinished(() => lab.close());
  const replication = { hints: false, antiEntropyInterval: 0 };
  await lab.call("cluster.new", { nodes: 3, preset: "lan", replication, ...(sync && { storage: { sync } }) });
  await lab.untilAlive(["node-1", "node-2", "node-3"]);
  for (const key of ["cart", "seat"]) await lab.call("data.put", { node, key, value: "milk", w: 3 });
  await lab.call("data.delete", { node, key: "seat", w: 3 });
  // The first election may take longer than a request waits.
  await eventually(() => lab.call("data.put", { node, key: "lock", value: "bob", consistency: "strong" }));
  return lab;
}

it("a resumed session begins with the values, tombstones and strong keys that survived", async () => {
  const lab = await labWithData();
  await lab.call("partition.make", { kind: "isolate", node: "node-3" });
  await lab.call("data.put", { node: "node-2", key: "cart", value: "eggs" });
  expect(clockFlaws({ seed: 1, events: await lab.recorded() })).toEqual([]);
  expect(await takeRealStep(lab, drawFrom(1), "cluster.resume")).toBeNull();
  expect(await lastingFalsehoods(lab)).toEqual([]);
  const eventLog = EventLog.of(await lab.recorded());
  expect(keySentence(eventLog, "cart")).toBe("Its newest version is “eggs”. node-3 does not have it.");
  expect(keySentence(eventLog, "seat")).toBe("Its replicas agree on a deletion.");
  expect(keySentence(eventLog, "cart", eventLog.first)).toBe(
    "The recording does not show what node-1, node-2 and node-3 hold.",
  );
  // A node saves what it has applied a little later. So the write may be only in the logs until a leader is elected.
  const applied = "A strong key: Raft orders its writes. The newest is “bob”.";
  expect(keySentence(eventLog, "lock")).toBeOneOf([
    applied,
    "A strong key: Raft orders its writes. “bob” is in a log, and the recording does not show yet whether it is committed.",
  ]);
  await eventually(async () => expect(keySentence(EventLog.of(await lab.recorded()), "lock")).toBe(applied));

  await lab.untilAlive(["node-1", "node-2", "node-3"]);
  await lab.call("merkle.compare", { from: node, to: "node-3" });
  await eventually(async () =>
    expect((await lab.recorded()).map(({ name }) => name)).toContain("exchange-ended"),
  );
  const before = compared.sent;
  expect(sentFalsehoods(EventLog.of(await lab.recorded()))).toEqual([]);
  expect(compared.sent - before).toBeGreaterThan(4);
});

it("a node with a damaged log keeps its strong keys, and a wiped one has none", async () => {
  const lab = await labWithData();
  expect(await lastingFalsehoods(lab)).toEqual([]);
  // Without a majority, no leader replaces what they have.
  for (const each of ["node-1", "node-2", "node-3"]) await lab.call("node.kill", { node: each });
  const { file } = (await lab.call("node.storage", { node })).log.segments.at(-1)!;
  const { records } = await lab.call("node.records", { node, file, limit: 1_000 });
  const { offset } = records.find(({ key }) => key === "seat")!;
  await lab.call("disk.damage", { node, damage: { kind: "record", file, offset } });
  await lab.call("node.wipe", { node: "node-2" });
  for (const each of [node, "node-2"]) await lab.call("node.restart", { node: each });
  expect(await lastingFalsehoods(lab)).toEqual([]);
});

it("a node that has lost its charter keeps its strong keys too", async () => {
  const lab = await labWithData();
  for (const each of [node, "node-2"])
    await eventually(async () =>
      expect(await lab.call("data.get", { node: each, key: "lock", consistency: "strong" })).toMatchObject({
        values: [{ value: "bob" }],
      }),
    );
  // A write is flushed together with all that the node has applied before it.
  await lab.call("data.put", { node, key: "cart", value: "eggs", w: 3 });
  for (const each of ["node-1", "node-2", "node-3"]) await lab.call("node.kill", { node: each });
  const { file } = (await lab.call("node.storage", { node })).log.segments.at(-1)!;
  const { records } = await lab.call("node.records", { node, file, limit: 1_000 });
  const { offset } = records.find(({ key }) => key === "charter")!;
  await lab.call("disk.damage", { node, damage: { kind: "record", file, offset } });
  for (const each of [node, "node-2"]) await lab.call("node.restart", { node: each });
  const { life } = await lab.node(node);
  await eventually(async () =>
    expect(await lab.recorded()).toContainEqual(expect.objectContaining({ node, life, name: "raft-log" })),
  );
  expect(await lastingFalsehoods(lab)).toEqual([]);
});

it("the views follow a restore, an old disk and a power cut", async () => {
  const lab = await labWithData("off");
  const draw = drawFrom(1);
  for (const name of ["disk.putBack", "snapshot.restore"] as const) {
    expect(await takeRealStep(lab, draw, name), name).toBeNull();
    await lab.untilAlive(["node-1", "node-2", "node-3"]);
    expect(await lastingFalsehoods(lab), name).toEqual([]);
  }
  // Between its last report and its next start, the trees of a node with another disk are not known.
  const events = await lab.recorded();
  const putBack = events.find(({ name }) => name === "old-disk")!;
  const before = EventLog.of(events.slice(0, putBack.id));
  expect(builtRanges(before, putBack.detail!["node"] as string)).toBe("disk");
  await lab.call("disk.fault", { node, fault: { kind: "power-cut" } });
  await lab.call("node.restart", { node });
  expect(await lastingFalsehoods(lab)).toEqual([]);
});
