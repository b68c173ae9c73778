/** How a leave ends. The scenarios of test/promises show what clients see meanwhile. */
import { describe, expect, it } from "vitest";
import { asKey, type Key } from "../../../../../shared/ids.ts";
import type { LeaveEnd } from "../../../../../shared/kinds/store/replica/leave.ts";
import type { Quorum } from "../../../../../shared/kinds/store/replication/types.ts";
import { StrongCluster } from "../strong/cluster.ts";
import { Cluster } from "./cluster.ts";

const oneCopy: Quorum = { n: 1, r: 1, w: 1 };
const keys: readonly Key[] = Array.from({ length: 20 }, (_, i) => asKey(`k${i}`));

function filled(nodes: number, quorum?: Quorum): Cluster {
  const cluster = new Cluster(quorum);
  cluster.startAll(nodes);
  for (const key of keys) cluster.ask("node-1", { op: "put", key, value: "v" });
  return cluster;
}

/** The nodes begin to leave at the same moment. The function waits until all have ended. */
function leaving(cluster: Cluster, ...nodes: string[]): (withinMs: number) => LeaveEnd[] {
  const replicas = nodes.map((node) => cluster.replica(node));
  for (const node of nodes) cluster.leave(node);
  return (withinMs) => {
    cluster.runUntil(() => replicas.every(({ hasLeft }) => hasLeft), withinMs);
    return replicas.map(({ leave }) => leave!.end!);
  };
}

const left: LeaveEnd = { outcome: "left", advice: null, voteWarning: null };

describe("a leave fails, and says why,", () => {
  it("when its keys do not arrive", () => {
    const cluster = filled(2, oneCopy);
    const { size } = cluster.replica("node-2").keys;
    cluster.lose("HANDOVER", "node-1");
    const ended = leaving(cluster, "node-2");
    cluster.run(5_000);
    expect(cluster.replica("node-2").waitsFor.join()).toMatch(/node-2 is leaving/);
    const [end] = ended(7_000);
    expect(end!.outcome).toBe("failed");
    expect(end!.advice).toContain(
      `${size} of its ${size} keys were not handed over, and it was waiting for node-1`,
    );
    cluster.run(5_000);
    expect(cluster.replica("node-1").members()[1]!.status).toBe("dead");
    expect(cluster.replica("node-1").ring.nodes).toHaveLength(2);
  });

  it("at once when all others are down", () => {
    const cluster = filled(2, oneCopy);
    cluster.kill("node-1");
    cluster.run(4_000);
    expect(leaving(cluster, "node-2")(0)).toMatchObject([{ outcome: "failed" }]);
  });

  it("when the next owner is a node whose own leave has failed", () => {
    const cluster = filled(3, oneCopy);
    cluster.lose("HANDOVER", "node-1");
    leaving(cluster, "node-3")(15_000);
    cluster.lose();
    cluster.run(3_000);
    expect(leaving(cluster, "node-2")(15_000)).toMatchObject([{ outcome: "failed" }]);
  });

  it("when a node in reach cannot answer it", () => {
    const cluster = filled(4);
    cluster.cut("node-2", "node-4");
    const [end] = leaving(cluster, "node-4")(30_000);
    expect(end!.outcome).toBe("failed");
    expect(end!.advice).toContain("waiting for node-2.");
  });

  it("when nobody has heard that it has left", () => {
    const cluster = filled(2, oneCopy);
    const replica = cluster.replica("node-2");
    const ended = leaving(cluster, "node-2");
    cluster.runUntil(() => replica.topology.nodes[1]!.phase === "left", 100);
    cluster.cut("node-2", "node-1");
    const [end] = ended(15_000);
    expect(end!.outcome).toBe("failed");
    expect(end!.advice).toContain("it has no more keys to send, but node-1 did not confirm its leave.");
  });
});

describe("a leave is complete", () => {
  it("after the receiver was silent for some seconds", () => {
    const cluster = filled(2, oneCopy);
    const ended = leaving(cluster, "node-2");
    cluster.cut("node-1", "node-2");
    cluster.cut("node-2", "node-1");
    cluster.run(4_000);
    cluster.heal();
    expect(ended(10_000)).toEqual([left]);
    expect(cluster.replica("node-1").keys.size).toBe(keys.length);
  });

  it("when the last node has the writes that it had missed", () => {
    const cluster = new Cluster(undefined, "lab", undefined, { hints: false, antiEntropyInterval: 0 });
    cluster.startAll(3);
    cluster.lose("REPLICATE", "node-3");
    cluster.ask("node-1", { op: "put", key: keys[0]!, value: "v" });
    for (const node of ["node-1", "node-2"]) expect(leaving(cluster, node)(1_000)).toEqual([left]);
    expect(cluster.values(keys[0]!)).toEqual({ "node-3": ["v"] });
  });

  it("when the only node that stays was still joining", () => {
    const cluster = filled(1, oneCopy);
    cluster.lose("HANDOVER", "node-2");
    cluster.start("node-2", ["node-1"]);
    cluster.run(500);
    const ended = leaving(cluster, "node-1");
    cluster.lose();
    expect(ended(5_000)).toEqual([left]);
    expect(cluster.replica("node-2").keys.size).toBe(keys.length);
  });
});

it("all nodes stop together without a failure, also when their keys cannot move, and come back with them", () => {
  const cluster = filled(3, oneCopy);
  const nodes = cluster.up;
  cluster.lose("HANDOVER", "node-3");
  const ends = leaving(cluster, ...nodes)(2_100);
  expect(ends.map(({ outcome }) => outcome)).toEqual(nodes.map(() => "stopped"));
  cluster.lose();
  for (const node of nodes) cluster.start(node);
  cluster.settle(3);
  for (const key of keys)
    expect(cluster.ask("node-1", { op: "get", key })).toMatchObject({
      result: { state: { versions: [{ value: "v" }] } },
    });
});

describe("Raft votes", () => {
  it("move to the nodes that stay when all voters leave at once", () => {
    const cluster = StrongCluster.founded(6, { voters: 3 });
    const voters = cluster.voters("node-1");
    const ends = leaving(cluster, ...voters)(10_000);
    expect(ends).toEqual([left, left, left]);
    cluster.run(3_000);
    expect(cluster.get(cluster.up[0]!, "k")).toBe("1");
  });

  it("are named when the quorum needs them and nobody can take them", () => {
    const cluster = StrongCluster.founded(3);
    expect(leaving(cluster, "node-1")(3_000)).toEqual([left]);
    expect(leaving(cluster, "node-2")(3_000)[0]!.voteWarning).toMatch(/without the vote of node-2/);
  });

  it("are named when another voter has a new disk and no vote yet", () => {
    const cluster = StrongCluster.founded(3);
    cluster.kill("node-3");
    cluster.wipe("node-3");
    cluster.lose("SNAPSHOT", "node-3");
    cluster.start("node-3", ["node-1"]);
    cluster.settle(3);
    expect(leaving(cluster, "node-2")(15_000)[0]!.voteWarning).toMatch(/without the vote of node-2/);
  });
});
