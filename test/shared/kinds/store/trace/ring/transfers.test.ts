/** The preview of a join or leave, compared with what the nodes of a simulated cluster then send and store. */
import { expect, it, vi } from "vitest";
import { type Draw, drawFrom } from "../../../../../../shared/draw.ts";
import { detailOf } from "../../../../../../shared/events/typed.ts";
import { asNodeId } from "../../../../../../shared/ids.ts";
import { Handover } from "../../../../../../shared/kinds/store/replication/handover.ts";
import { changedRing, type MemberChange } from "../../../../../../shared/kinds/store/ring/change.ts";
import { ringIn } from "../../../../../../shared/kinds/store/trace/owners.ts";
import {
  type NodeTransfers,
  transfersOf,
} from "../../../../../../shared/kinds/store/trace/ring/transfers.ts";
import { describeReplicaChange } from "../../../../../../shared/kinds/store/trace/ring/words.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../../../shared/trace/state/model.ts";
import { sweepSeeds } from "../../../../../sweep.ts";
import { DrivenLab } from "../../../../simulation/lab/driven-lab.ts";

const settleMs = 4_000;

function previewOf(lab: DrivenLab, change: MemberChange, virtualNodes?: number) {
  const eventLog = EventLog.of(lab.recorded());
  const model = modelAt(eventLog, null);
  const changed = changedRing(change, ringIn(model, virtualNodes), model.replication!.n)!;
  return {
    ...transfersOf(eventLog, model, model.replication!, changed),
    headline: describeReplicaChange(changed, true),
  };
}

/** Makes the change. Counts the keys in the messages that arrive, and those that the nodes store from them. */
async function moved(lab: DrivenLab, { kind, node, zone }: MemberChange) {
  const [begin, sent, received] = [lab.recorded().length, new Set<string>(), new Set<string>()];
  using receive = vi.spyOn(Handover.prototype, "receive");
  if (kind === "leave") await lab.call("node.remove", { node });
  else expect(await lab.call("node.add", { zone })).toEqual({ node });
  await lab.pass(settleMs);
  for (const [index, [, from, message]] of receive.mock.calls.entries()) {
    const receiver = receive.mock.contexts.indexOf(receive.mock.contexts[index]);
    if (message.kind === "HANDOVER")
      for (const [key] of message.items) sent.add(`${from} ${receiver} ${key}`);
  }
  for (const event of lab.recorded().slice(begin))
    for (const key of detailOf(event, "handover").keys ?? []) received.add(`${event.node} ${key}`);
  return { sends: countsOf(sent), receives: countsOf(received) };
}

const countsOf = (lines: Iterable<string>): Record<string, number> =>
  Object.fromEntries(
    Array.from(
      Map.groupBy(lines, (line) => line.split(" ")[0]!),
      ([node, own]) => [node, own.length],
    ),
  );

const column = (nodes: readonly NodeTransfers[], name: Exclude<keyof NodeTransfers, "node">) =>
  Object.fromEntries(nodes.filter((row) => row[name] > 0).map((row) => [row.node, row[name]]));

async function write(lab: DrivenLab, count: number): Promise<string[]> {
  const keys = Array.from({ length: count }, (_, index) => `key-${index}`);
  for (const key of keys) await lab.call("data.put", { node: "node-1", key, value: "tea" });
  await lab.pass(200);
  return keys;
}

/** "node key" for each replica, as the coordinators name them. */
async function replicasOf(lab: DrivenLab, keys: readonly string[]): Promise<string[]> {
  const [begin, node] = [lab.recorded().length, lab.state().nodes[0]!.id];
  await Promise.all(keys.map((key) => lab.call("data.get", { node, key, r: 1 })));
  return lab
    .recorded()
    .slice(begin)
    .flatMap((event) => (detailOf(event, "request").replicas ?? []).map((each) => `${each} ${event.key}`));
}

function changeIn(lab: DrivenLab, draw: Draw): MemberChange {
  const { nodes, cluster, nextNode } = lab.state();
  return nodes.length > 1 && draw.chance(0.5)
    ? { kind: "leave", node: asNodeId(draw.one(nodes).id) }
    : {
        kind: "join",
        node: asNodeId(nextNode!),
        zone: cluster.zoneAware ? draw.one(cluster.zones!) : undefined,
      };
}

it.each(sweepSeeds(100, 3))(
  "seed %d: the preview of each of three changes equals what moves",
  async (seed) => {
    const [draw, lab] = [drawFrom(seed), new DrivenLab("real", seed)];
    const nodes = draw.between(2, 6);
    const n = draw.between(1, Math.min(4, nodes));
    const zones = ["a", "b", "c"].slice(0, Math.min(nodes, draw.between(2, 3)));
    await lab.call("cluster.new", {
      nodes,
      n,
      r: 1,
      w: draw.between(1, Math.min(2, n)),
      preset: "lab",
      ...(seed % 2 === 0 && { zones, zoneAware: seed % 8 !== 0 }),
    });
    const keys = await write(lab, draw.between(10, 30));
    await lab.call("data.delete", { node: "node-1", key: keys[0]! });
    await lab.pass(200);
    for (let round = 0; round < 3; round++) {
      const before = await replicasOf(lab, keys);
      const change = changeIn(lab, draw);
      const preview = previewOf(lab, change);
      expect({
        doubt: preview.doubt,
        sends: column(preview.nodes, "sends"),
        receives: column(preview.nodes, "receives"),
      }).toEqual({ doubt: null, ...(await moved(lab, change)) });
      const after = await replicasOf(lab, keys);
      expect(column(preview.nodes, "givesUp")).toEqual(
        countsOf(before.filter((each) => !after.includes(each))),
      );
    }
  },
);

it("names the node of the same zone, which gets all replicas of one that leaves", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 6, zones: ["a", "b", "c"], preset: "lab" });
  await write(lab, 10);
  const change = { kind: "leave", node: asNodeId("node-3") } as const;
  const { headline, nodes } = previewOf(lab, change);
  expect(headline).toBe("The replicas of node-3 would go to node-6 only");
  expect((await moved(lab, change)).receives).toEqual({ "node-6": column(nodes, "givesUp")["node-3"] });
});

it("says why it is an estimate", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await write(lab, 10);
  const change = { kind: "join", node: asNodeId("node-4") } as const;
  const doubt = () => previewOf(lab, change).doubt;
  expect(doubt()).toBeNull();
  expect(previewOf(lab, change, 1).doubt).toContain("virtual nodes");
  await lab.call("partition.make", { kind: "isolate", node: "node-2" });
  expect(doubt()).toContain("a fault");
  await write(lab, 10);
  await lab.call("partition.heal", {});
  expect(doubt()).toContain("some replicas differ");
  await lab.call("load.set", { running: true, opsPerSecond: 5 });
  expect(doubt()).toContain("the load");
  await lab.call("node.kill", { node: "node-3" });
  expect(doubt()).toBe("node-3 is not running");
  expect(column(previewOf(lab, change).nodes, "sends")).not.toHaveProperty("node-3");
});
