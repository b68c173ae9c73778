import { describe, expect, it } from "vitest";
import { asNodeId } from "../../../../../shared/ids.ts";
import type { Row } from "../../../../../shared/node/tables/types.ts";
import type { Charter } from "../../../../../shared/kinds/store/strong/charter.ts";
import type { Versioned } from "../../../../../shared/kinds/store/strong/operations.ts";
import { planRecovery } from "../../../../../shared/kinds/store/strong/recovery-plan.ts";
import { copyOf } from "../../../../../shared/kinds/store/strong/copy.ts";
import { refusal, StrongCluster, strongPut } from "./cluster.ts";

const recover = { kind: "recover" } as const;
const refusedWith = (text: string) => ({
  error: { code: "refused", message: expect.stringContaining(text) },
});
const charterOf = (cluster: StrongCluster, node: string): Charter => cluster.replica(node).strong.charter!;

function versionOf(cluster: StrongCluster, node: string, key: string): number {
  const outcome = cluster.order(node, { kind: "get", key });
  return outcome.ok ? (outcome.result as Versioned).version : NaN;
}

function pin(cluster: StrongCluster, group: number, ...nodes: string[]): void {
  const order = { kind: "voters", group, nodes: nodes.map(asNodeId) } as const;
  expect(cluster.order(nodes[0]!, order).ok).toBe(true);
  cluster.run(1_000);
}

/** Changes a row of `raft.state` on the disk of a node. Undefined deletes it. */
function rewrite(cluster: StrongCluster, node: string, key: string, row: unknown): void {
  const machine = cluster.machine(node);
  const others = [...machine.disk.tables!].filter((each) => each.module !== "raft" || each.key !== key);
  const added = row === undefined ? [] : [{ module: "raft", table: "state", key, row: row as Row }];
  machine.disk = { ...machine.disk, tables: [...others, ...added] };
}

/** Restarts the node with its charter as version 0.1.0 stored it. */
function asOldRelease(cluster: StrongCluster, node: string): void {
  const { replaces: _, ...old } = charterOf(cluster, node);
  cluster.kill(node);
  rewrite(cluster, node, "charter", old);
  rewrite(cluster, node, "kept-under", undefined);
  cluster.restart(node);
}

/** node-1 is a deposed leader with the longest log. Of the two that remain, only node-2 has the acknowledged write. */
function withDeposedLeader(): StrongCluster {
  const cluster = StrongCluster.founded(5);
  cluster.isolate("node-1");
  for (let i = 0; i < 30; i++) cluster.request("node-1", strongPut(`never-${i}`, "x"));
  cluster.run(1_500);
  expect(cluster.put("node-2", "balance", "100").ok).toBe(true);
  for (const node of ["node-3", "node-4", "node-5"]) cluster.kill(node);
  cluster.run(1_000);
  cluster.heal();
  expect(cluster.raft("node-1").log.lastIndex).toBeGreaterThan(cluster.raft("node-2").log.lastIndex);
  return cluster;
}

describe("a recovery", () => {
  it("says in a dry run what it would do, and then takes the copy with the last term", () => {
    const cluster = withDeposedLeader();
    const plan = cluster.order("node-1", { ...recover, isDryRun: true });
    expect(plan).toMatchObject({
      result: expect.stringMatching(
        /replica on node-2 .* no response from node-3, node-4 and node-5\. .* lost/,
      ),
    });
    expect(cluster.get("node-2", "balance")).toBe("quorum_not_met");
    expect(cluster.order("node-1", recover)).toEqual(plan);
    expect([cluster.get("node-1", "balance"), cluster.get("node-1", "never-1")]).toEqual(["100", null]);
  });

  it("reaches the best copy although the news of it was lost", () => {
    const cluster = withDeposedLeader();
    const outcome = cluster.begin("node-1", recover);
    cluster.run(500);
    cluster.isolate("node-2");
    expect(outcome().ok).toBe(true);
    cluster.run(10);
    cluster.heal();
    cluster.run(1_000);
    expect(cluster.get("node-1", "balance")).toBe("100");
  });

  it("leaves a quorum alone that has not elected a leader yet", () => {
    const cluster = StrongCluster.founded(3, { electionTimeout: 5_000 });
    for (const node of cluster.up) cluster.restart(node);
    cluster.kill("node-1");
    expect(cluster.order("node-2", recover)).toMatchObject(
      refusedWith("nothing to recover. There is no response from node-1."),
    );
    expect(cluster.raft("node-2").leader).toBeNull();
  });

  it("keeps the leader and the log of a healthy group, also for a node that was away", () => {
    const cluster = StrongCluster.founded(5, { splits: ["m"] });
    pin(cluster, 0, "node-1", "node-2", "node-3");
    pin(cluster, 1, "node-3", "node-4", "node-5");
    for (const node of ["node-2", "node-3"]) cluster.kill(node);
    cluster.run(1_500);
    cluster.put("node-4", "x", "2");
    const healthy = cluster.raft("node-4", 1);
    expect(cluster.order("node-4", recover).ok).toBe(true);
    expect(cluster.raft("node-4", 1)).toBe(healthy);
    cluster.restart("node-3");
    cluster.run(2_000);
    cluster.kill("node-5");
    cluster.restart("node-4");
    cluster.run(2_000);
    expect(["k", "x"].map((key) => cluster.get("node-3", key))).toEqual(["1", "2"]);
    expect(cluster.seen("raft-amnesia")).toEqual([]);

    // Version 0.1.0 adopts such a charter without the mark, and forgets the votes of the kept group.
    const { self } = cluster.raft("node-1");
    cluster.kill("node-1");
    rewrite(cluster, "node-1", "kept-under", undefined);
    cluster.restart("node-1");
    expect(cluster.raft("node-1").self).not.toBe(self);
  });

  it("gives no version twice, even when an earlier recovery is lost with its node", () => {
    const cluster = StrongCluster.founded(3);
    cluster.kill("node-3");
    for (let i = 0; i < 5; i++) cluster.put("node-1", "k", "lost");
    const versions = [versionOf(cluster, "node-1", "k")];
    for (const node of ["node-1", "node-2"]) cluster.kill(node);
    for (const node of ["node-3", "node-2"]) {
      cluster.start(node);
      cluster.order(node, recover);
      cluster.put(node, "k", node);
      versions.push(versionOf(cluster, node, "k"));
      cluster.kill(node);
    }
    expect(versions[1]).toBeGreaterThan(versions[0]!);
    expect(versions[2]! - versions[1]!).toBeGreaterThan(1_000);
  });

  it("does not add the wall clock to versions that a restore has raised to it", () => {
    const cluster = StrongCluster.founded(3);
    const { charter, groups } = cluster.replica("node-1").strong;
    const wall = 1.8e12;
    const copy = { ...copyOf(groups[0]!), leader: null, versionOffset: wall * 1_000 };
    const answers = [{ node: asNodeId("node-1"), charter, hasData: true, copies: [copy] }];
    const { next } = planRecovery({ charter: charter!, answers, silent: [], wall });
    expect(next!.groups[0]!.index).toBeLessThan(2e9);
  });

  it("takes the newest keys when every node was restored from a backup", () => {
    const cluster = StrongCluster.founded(3);
    cluster.kill("node-3");
    cluster.put("node-1", "k", "2");
    cluster.run(500);
    for (const node of cluster.up) cluster.kill(node);
    for (const node of cluster.machines.keys()) {
      rewrite(cluster, node, "member", undefined);
      cluster.restart(node);
    }
    expect(cluster.order("node-3", recover).ok).toBe(true);
    expect(cluster.get("node-3", "k")).toBe("2");
  });

  it("happens once when two nodes are asked", () => {
    const cluster = withDeposedLeader();
    const first = cluster.begin("node-1", recover);
    cluster.run(100);
    expect(cluster.order("node-2", recover)).toMatchObject(refusedWith("another recovery"));
    expect([first().ok, cluster.get("node-1", "balance")]).toEqual([true, "100"]);
  });
});

/** node-1 has k. "other" belongs to another cluster, which was recovered once. */
function meeting(prepare: (cluster: StrongCluster) => void): StrongCluster {
  const cluster = new StrongCluster(1, {}, 1);
  cluster.put("node-1", "k", "precious");
  cluster.start("other");
  cluster.start("other-2", ["other"]);
  cluster.run(2_000);
  cluster.get("other", "k");
  cluster.run(500);
  cluster.kill("other-2");
  cluster.run(1_000);
  expect(cluster.order("other", recover).ok).toBe(true);
  prepare(cluster);
  cluster.input("other", { kind: "command", command: { kind: "join", addresses: ["node-1:1"] } });
  cluster.run(2_000);
  for (const node of cluster.up) expect(cluster.put(node, "k", "v")).toMatchObject(refusal("unavailable"));
  return cluster;
}

describe("a recovered charter", () => {
  it.each(["this release", "0.1.0"])(
    "of %s is a rival of another cluster, which loses nothing",
    (release) => {
      const cluster = meeting((apart) => {
        apart.put("other", "theirs", "v");
        if (release === "0.1.0") asOldRelease(apart, "other");
      });
      expect(cluster.replica("node-1").waitsFor).toContainEqual(expect.stringContaining("formed separately"));
      expect(cluster.order("node-1", recover)).toMatchObject({
        result: expect.stringContaining(
          "other were formed separately, and their data is deleted (keys and rows: 1)",
        ),
      });
      cluster.run(1_000);
      expect([cluster.get("other", "k"), cluster.get("other", "theirs")]).toEqual(["precious", null]);
    },
  );

  it("without keys cannot be chosen over a side that has some", () => {
    const cluster = meeting(() => undefined);
    expect(cluster.order("other", recover)).toMatchObject(refusedWith("Recover at node-1"));
    expect(cluster.saved("node-1", "strong", "keys")).toEqual(["k"]);
  });

  it("of 0.1.0 is followed by a node that was away", () => {
    const cluster = StrongCluster.founded(3);
    for (const node of ["node-1", "node-2"]) cluster.kill(node);
    cluster.order("node-3", recover);
    cluster.put("node-3", "k", "2");
    asOldRelease(cluster, "node-3");
    cluster.restart("node-1");
    cluster.run(2_000);
    expect([cluster.get("node-1", "k"), cluster.seen("raft-rival")]).toEqual(["2", []]);
  });

  it("brings a node back into a group that it had given up only as a new member", () => {
    const cluster = StrongCluster.founded(5, { splits: ["m"] });
    pin(cluster, 0, "node-1", "node-2", "node-3");
    pin(cluster, 1, "node-3", "node-4", "node-5");
    const { self } = cluster.raft("node-3");
    cluster.isolate("node-3");
    cluster.kill("node-2");
    cluster.run(1_500);
    for (const node of ["node-3", "node-4"]) expect(cluster.order(node, recover).ok).toBe(true);
    cluster.put("node-4", "x", "2");
    cluster.heal();
    cluster.run(2_000);
    expect(cluster.get("node-3", "x")).toBe("unavailable");
    expect(cluster.order("node-4", recover).ok).toBe(true);
    cluster.run(6_000);
    expect(cluster.raft("node-3").self).not.toBe(self);
    expect(["k", "x"].map((key) => cluster.get("node-3", key))).toEqual(["1", "2"]);
  });
});
