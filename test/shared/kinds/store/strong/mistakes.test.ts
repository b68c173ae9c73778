/** Mistakes that other Raft libraries made around their cores. Each test names what it prevents. */
import { expect, it } from "vitest";
import { agreementOf, differences } from "../../../../../shared/kinds/store/replication/agreement.ts";
import type { RaftOptions } from "../../../../../shared/kinds/store/replication/strong-settings.ts";
import { disagreement } from "../../../../../shared/node/agreement.ts";
import { StrongCluster, strongPut } from "./cluster.ts";

const side = (node: string, raft: RaftOptions) => ({
  node,
  agreement: agreementOf({ n: 3, virtualNodes: 150, replication: { raft } }),
});

it("nodes with and without pre-vote do not meet in one group", () => {
  expect(disagreement(side("a", {}), side("b", { preVote: false }), differences)).toContain(
    "run Raft with different settings",
  );
  expect(disagreement(side("a", {}), side("b", { preVote: true }))).toBeNull();
});

it("a restart does not serve the older commit index that its disk has", () => {
  const cluster = StrongCluster.founded(3);
  cluster.put("node-1", "k", "2");
  const { commit } = cluster.raft("node-1").log;
  for (const node of cluster.up) cluster.restart(node);
  expect(cluster.raft("node-1").log.commit).toBeLessThan(commit);
  expect(cluster.get("node-1", "k")).toBe("2");
});

it("a tail that was cut does not come back from the disk beside a newer term", () => {
  const cluster = StrongCluster.founded(3);
  cluster.isolate("node-1");
  for (const value of "abcde") cluster.request("node-1", strongPut("k", value));
  cluster.run(1_500);
  cluster.heal();
  cluster.runUntil(() => cluster.raft("node-1").log.lastTerm === 2, 1_000);
  cluster.restart("node-1");
  expect(cluster.raft("node-1")).toMatchObject({
    term: 2,
    log: { lastIndex: cluster.raft("node-2").log.lastIndex },
  });
});

it("a wall clock that steps back does not lengthen a lease", () => {
  const cluster = StrongCluster.founded(3, { reads: "lease", checkQuorum: false });
  cluster.isolate("node-1");
  cluster.input("node-1", { kind: "wall", offset: -600_000, driftPpm: 0 });
  expect(cluster.get("node-1", "k")).toBe("1");
  expect(cluster.put("node-2", "k", "2").ok).toBe(true);
  expect([cluster.raft("node-1").role, cluster.get("node-1", "k")]).toEqual(["leader", "quorum_not_met"]);
});
