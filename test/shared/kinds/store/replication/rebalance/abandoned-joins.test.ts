import { describe, expect, it } from "vitest";
import { asKey } from "../../../../../../shared/ids.ts";
import type { Quorum } from "../../../../../../shared/kinds/store/replication/types.ts";
import { createRandom } from "../../../../../../shared/random.ts";
import { sweepSeeds } from "../../../../../sweep.ts";
import { Cluster } from "../../replica/cluster.ts";
import { Traffic } from "./traffic.ts";

const quorums: readonly Quorum[] = [
  { n: 3, r: 2, w: 2 },
  { n: 3, r: 1, w: 3 },
  { n: 3, r: 3, w: 1 },
  { n: 3, r: 2, w: 3 },
  { n: 2, r: 1, w: 2 },
  { n: 1, r: 1, w: 1 },
];
const owners = ["node-1", "node-2", "node-3", "node-4"];
const joiner = "node-5";
/** Enough to declare a node dead and to give its join up. */
const detectionMs = 6_000;

const phaseAt = (cluster: Cluster, viewer: string) =>
  cluster.replica(viewer).topology.nodes.find(({ node }) => node === joiner)?.phase;
const phases = (cluster: Cluster) => [...new Set(cluster.up.map((node) => phaseAt(cluster, node)))];

/** A cluster in which the first owner has just heard of the join. */
function beginJoin(quorum: Quorum): Cluster {
  const cluster = new Cluster(quorum);
  cluster.startAll(owners.length);
  cluster.start(joiner, ["node-1"]);
  cluster.runUntil(() => owners.some((node) => phaseAt(cluster, node) === "joining"), 1_000);
  return cluster;
}

/** Cuts the joiner and a random part of the owners off from the other owners. */
function split(cluster: Cluster, random: () => number): void {
  const share = random();
  const far = owners.filter(() => random() < share);
  cluster.heal();
  for (const near of [joiner, ...owners].filter((node) => !far.includes(node))) {
    for (const other of far) {
      cluster.cut(near, other);
      cluster.cut(other, near);
    }
  }
}

const failedWrites = (cluster: Cluster): number =>
  Array.from({ length: 20 }, (_, i) =>
    cluster.ask("node-2", { op: "put", key: asKey(`k${i}`), value: "v" }),
  ).filter(({ ok }) => !ok).length;

describe.each(quorums)("N = $n, R = $r, W = $w", (quorum) => {
  it.each(sweepSeeds(12, 1))(
    "reads are fresh while two partitions cut through a join, which ends after the heal: seed %i",
    (seed) => {
      const random = createRandom(seed * 10 + quorums.indexOf(quorum));
      const cluster = beginJoin(quorum);
      const traffic = new Traffic(cluster, seed, 16);
      traffic.run(seed % 4);
      for (let round = 0; round < 2; round++) {
        split(cluster, random);
        cluster.run(detectionMs);
        traffic.run(60, 2);
      }
      cluster.heal();
      cluster.settle(5);
      traffic.rest();
      expect(phases(cluster)).toEqual(["serving"]);
      traffic.checkAll();
    },
  );

  it("no request fails during a join without faults", () => {
    const cluster = beginJoin(quorum);
    const traffic = new Traffic(cluster, 1, 64);
    traffic.run(15, 10);
    traffic.rest();
    expect(phases(cluster)).toEqual(["serving"]);
    expect(traffic.failed).toEqual({ put: 0, get: 0 });
  });

  it("a dead joiner alone is given up, and all writes succeed", () => {
    const cluster = beginJoin(quorum);
    cluster.kill(joiner);
    cluster.run(detectionMs);
    expect(phases(cluster)).toEqual(["left"]);
    expect(failedWrites(cluster)).toBe(0);
  });
});

function loseBoth(quorum: Quorum = quorums[0]!): Cluster {
  const cluster = beginJoin(quorum);
  cluster.kill(joiner);
  cluster.kill("node-4");
  cluster.run(detectionMs);
  return cluster;
}

describe("a dead joiner and a silent owner", () => {
  it("block some writes, and every node says why, also after a restart", () => {
    const cluster = loseBoth();
    cluster.kill("node-1");
    cluster.start("node-1");
    cluster.run(detectionMs);
    expect(failedWrites(cluster)).toSatisfy((count: number) => count > 0 && count < 20);
    for (const node of cluster.up) {
      expect(cluster.replica(node).waitsFor).toEqual([
        'The join of node-5 cannot be abandoned without node-4, which may have let node-5 enter the ring. Writes of the keys that node-5 would own may fail until then. Start each missing node, or evict it with "lightcone cluster evict node-4" if it is gone for good.',
      ]);
    }
  });

  it.each<[string, string, (cluster: Cluster) => void]>([
    ["the owner returns", "left", (cluster) => cluster.start("node-4")],
    ["the owner is evicted", "left", (cluster) => cluster.evict("node-1", "node-4")],
    ["the joiner returns", "serving", (cluster) => cluster.start(joiner)],
    [
      "the owner returns after the proposer was lost",
      "left",
      (cluster) => {
        cluster.kill("node-1");
        cluster.evict("node-2", "node-1");
        cluster.start("node-4");
      },
    ],
  ])("block nothing once %s", (_, phase, mend) => {
    const cluster = loseBoth();
    mend(cluster);
    cluster.run(detectionMs);
    expect(phases(cluster)).toEqual([phase]);
    expect(failedWrites(cluster)).toBe(0);
    expect(cluster.replica("node-2").waitsFor).toEqual([]);
  });

  it("do not hold up another join", () => {
    const cluster = loseBoth();
    cluster.start("node-6", ["node-1"]);
    cluster.run(detectionMs);
    expect(cluster.replica("node-1").topology.nodes.at(-1)).toMatchObject({
      node: "node-6",
      phase: "serving",
    });
  });

  it("need no vote if R + W ≤ N", () => {
    expect(phases(loseBoth({ n: 3, r: 1, w: 2 }))).toEqual(["left"]);
  });
});
