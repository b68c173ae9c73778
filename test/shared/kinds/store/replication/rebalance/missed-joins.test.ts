/** Reads stay fresh when a part of the cluster has missed a step of a join. */
import { expect, it } from "vitest";
import { noRarePaths } from "../../../../../../shared/buggify.ts";
import { asKey, type Key } from "../../../../../../shared/ids.ts";
import { valuesShown } from "../../../../../../shared/kinds/store/replication/shown.ts";
import type { Quorum } from "../../../../../../shared/kinds/store/replication/types.ts";
import { Cluster } from "../../replica/cluster.ts";

const [a, b, c, d, e, joiner] = ["node-1", "node-2", "node-3", "node-4", "node-5", "node-6"] as const;
const keys = Array.from({ length: 20 }, (_, i) => asKey(`k${i}`));

function started(quorum: Quorum): Cluster {
  const cluster = new Cluster(quorum, "lan", noRarePaths, { hints: false, antiEntropyInterval: 0 });
  cluster.startAll(quorum.n);
  return cluster;
}

function partition(cluster: Cluster, side: readonly string[]): void {
  cluster.heal();
  for (const far of [a, b, c, d, e, joiner].filter((node) => !side.includes(node))) {
    for (const near of side) {
      cluster.cut(near, far);
      cluster.cut(far, near);
    }
  }
}

function runUntilPhase(cluster: Cluster, viewer: string, wanted: string): void {
  const records = () => cluster.replica(viewer).topology.nodes;
  cluster.runUntil(() => records().some(({ node, phase }) => node === joiner && phase === wanted), 20_000);
}

/** The keys whose writes were acknowledged. */
function write(cluster: Cluster, node: string): Key[] {
  const ids = keys.map((key) => cluster.request(node, { op: "put", key, value: "v" }));
  cluster.run(20);
  return keys.filter((_, i) => cluster.outcomes.get(ids[i]!)?.ok === true);
}

function expectFresh(cluster: Cluster, node: string, written: readonly Key[]): void {
  const ids = written.map((key) => cluster.request(node, { op: "get", key }));
  cluster.run(20);
  const stale = written.filter((_, i) => {
    const outcome = cluster.outcomes.get(ids[i]!);
    return outcome?.ok === true && valuesShown(outcome.result).length === 0;
  });
  expect(stale).toEqual([]);
}

it.each([
  { phase: "joining", restarts: 1 },
  { phase: "joining", restarts: 2 },
  { phase: "serving", restarts: 4 },
])("$restarts restarts hide from a coordinator's epoch that a node is $phase", ({ phase, restarts }) => {
  const cluster = started({ n: 5, r: 3, w: 3 });
  partition(cluster, [a, b]);
  for (let i = 0; i < restarts; i++) {
    cluster.kill(b);
    cluster.start(b);
    cluster.run(50);
  }
  cluster.start(joiner, [c]);
  runUntilPhase(cluster, e, phase);
  cluster.run(50);
  partition(cluster, [a, b, e]);
  const written = write(cluster, a);
  expect(written).not.toEqual([]);
  partition(cluster, [a, b]);
  runUntilPhase(cluster, c, "serving");
  partition(cluster, [c, d, joiner]);
  expectFresh(cluster, c, written);
});

it("a node loses its data while it enters, which only one owner hears", () => {
  const cluster = started({ n: 3, r: 2, w: 2 });
  cluster.start(joiner, [a]);
  runUntilPhase(cluster, joiner, "entering");
  cluster.kill(joiner);
  partition(cluster, [a, joiner]);
  cluster.damage(joiner);
  cluster.start(joiner);
  runUntilPhase(cluster, a, "rebuilding");
  const written = write(cluster, a);
  expectFresh(cluster, b, written);
  cluster.heal();
  cluster.settle(4);
});
