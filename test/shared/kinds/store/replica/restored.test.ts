/** Nodes that start from a backup. Whole replicas, virtual time. */
import { describe, expect, it } from "vitest";
import { noRarePaths } from "../../../../../shared/buggify.ts";
import { asKey, asNodeId, asRequestId, type Key } from "../../../../../shared/ids.ts";
import type { MessageBody, Restored } from "../../../../../shared/kinds/store/replica/types.ts";
import { valuesShown } from "../../../../../shared/kinds/store/replication/shown.ts";
import type { Envelope } from "../../../../../shared/node/types.ts";
import { Cluster } from "./cluster.ts";

const keysOf = (prefix: string): Key[] => Array.from({ length: 12 }, (_, i) => asKey(`${prefix}${i}`));
const kept = keysOf("kept");
const deleted = keysOf("deleted");
const single = { n: 1, r: 1, w: 1 };

function filled(nodes: number, quorum = { n: 3, r: 2, w: 2 }, zones: Cluster["zones"] = {}): Cluster {
  const cluster = new Cluster(quorum, "lab", noRarePaths, {
    tombstoneLifetime: 3_000,
    hintLifetime: 2_000,
    antiEntropyInterval: 1_000,
  });
  cluster.zones = zones;
  cluster.startAll(nodes);
  for (const key of [...kept, ...deleted]) cluster.ask("node-1", { op: "put", key, value: "v" });
  return cluster;
}

function purge(cluster: Cluster): void {
  for (const key of deleted) cluster.ask("node-1", { op: "delete", key });
  const isPurged = (node: string): boolean => deleted.every((key) => !cluster.replica(node).keys.has(key));
  cluster.runUntil(() => cluster.up.every(isPurged), 30_000);
  cluster.run(10);
}

const machine = (cluster: Cluster, node: string) => cluster.machines.get(asNodeId(node))!;
const backUp = (cluster: Cluster, node: string): Restored => machine(cluster, node).disk;

function restore(cluster: Cluster, node: string, backup: Restored): void {
  cluster.kill(node);
  cluster.run(1);
  machine(cluster, node).disk = {
    ...backup,
    refill: { cause: "restore", lastPurge: backup.purges?.last ?? 0 },
  };
  cluster.start(node);
}

function leave(cluster: Cluster, node: string): void {
  cluster.leave(node);
  cluster.runUntil(() => !cluster.up.includes(asNodeId(node)), 20_000);
  cluster.run(100);
}

function expectValues(cluster: Cluster, keys: readonly Key[], values: readonly string[]): void {
  for (const key of keys) {
    const outcome = cluster.ask(cluster.up[0]!, { op: "get", key });
    expect(outcome.ok ? valuesShown(outcome.result) : outcome.error, key).toEqual(values);
  }
}

function expectUnharmed(cluster: Cluster): void {
  cluster.settle(cluster.up.length);
  expectValues(cluster, kept, ["v"]);
  cluster.run(5_000);
  expectValues(cluster, deleted, []);
  for (const node of cluster.up) expect(backUp(cluster, node).refill).toBeUndefined();
}

describe("a restored node", () => {
  it("merges if it has missed no purge", () => {
    const cluster = filled(3);
    purge(cluster);
    restore(cluster, "node-3", backUp(cluster, "node-3"));
    expectUnharmed(cluster);
    expect(cluster.replica("node-3").startReport).toEqual({
      isResynced: true,
      reasons: ["restore"],
      needsNewName: true,
      needsRefill: true,
      oldKeys: "kept",
    });
  });

  it.each([1, 2, 3, 4, 5, 6, 8])("brings no purged key back, with a crash after %i ms", (ms) => {
    const cluster = filled(3);
    const backup = backUp(cluster, "node-3");
    purge(cluster);
    restore(cluster, "node-3", backup);
    cluster.run(ms);
    cluster.kill("node-3");
    cluster.start("node-3");
    expectUnharmed(cluster);
  });

  it("keeps the last copy of a write that is newer than all that was purged", () => {
    const cluster = filled(3);
    const key = asKey("last");
    const before = backUp(cluster, "node-3");
    purge(cluster);
    for (const other of ["node-1", "node-2"]) cluster.cut("node-3", other);
    cluster.ask("node-3", { op: "put", key, value: "v", quorum: { w: 1 } });
    const now = backUp(cluster, "node-3");
    restore(cluster, "node-3", { ...before, keys: new Map([...before.keys, ...now.keys]) });
    cluster.heal();
    expectUnharmed(cluster);
    expectValues(cluster, [key], ["v"]);
  });

  it.each(["0.10.7", "0.9.0"])("hears of purges during a rollback to 0.8.0 from %s", (release) => {
    const cluster = filled(3);
    const backup = backUp(cluster, "node-3");
    purge(cluster);
    // The history of 0.10.7 covers the purged writes, so only its checksum shows the purge.
    const { writes } = backUp(cluster, "node-1").purges!;
    const purges = {
      last: 1,
      lastUnlisted: 0,
      ...(release === "0.9.0" ? { writes: {} } : { writes, checksum: 0 }),
    };
    for (const node of cluster.up) cluster.kill(node);
    for (const node of ["node-1", "node-2"]) {
      machine(cluster, node).disk = { ...backUp(cluster, node), purges };
      cluster.start(node);
      expect(cluster.replica(node).keys.size).toBe(kept.length);
    }
    restore(cluster, "node-3", { ...backup, purges });
    expectUnharmed(cluster);
  });

  it("hears of no further purge when a peer has only restarted", () => {
    const cluster = filled(3);
    purge(cluster);
    const { purges } = backUp(cluster, "node-1");
    cluster.kill("node-1");
    cluster.start("node-1");
    expect(backUp(cluster, "node-1").purges).toEqual(purges);
  });

  it("hears of purges from before an upgrade", () => {
    const cluster = filled(3);
    const backup = backUp(cluster, "node-3");
    purge(cluster);
    for (const node of cluster.up) cluster.kill(node);
    for (const node of ["node-1", "node-2"]) {
      machine(cluster, node).disk = { ...backUp(cluster, node), ring: undefined, purges: undefined };
      cluster.start(node);
      expect(cluster.replica(node).startReport).toBeNull();
    }
    restore(cluster, "node-3", { ...backup, ring: undefined });
    expectUnharmed(cluster);
  });

  it.each(["node-1", "node-3"])("brings no purged key back after all have left in turn: %s", (restored) => {
    const cluster = filled(3);
    const { up } = cluster;
    const backup = backUp(cluster, restored);
    purge(cluster);
    for (const node of up) leave(cluster, node);
    restore(cluster, restored, backup);
    for (const node of up) if (node !== restored) cluster.start(node);
    expectUnharmed(cluster);
  });

  it.each([1, 3])("keeps the keys of which it is the only owner, among %i", (nodes) => {
    const cluster = filled(nodes, single);
    const backup = backUp(cluster, "node-1");
    purge(cluster);
    restore(cluster, "node-1", backup);
    cluster.settle(nodes);
    expectValues(cluster, kept, ["v"]);
  });

  it("keeps the keys of which it was the only owner before the ring's settings changed", () => {
    const cluster = filled(3, single);
    const backup = backUp(cluster, "node-1");
    purge(cluster);
    for (const node of cluster.up) cluster.kill(node);
    cluster.virtualNodes = 7;
    for (const node of ["node-2", "node-3"]) cluster.start(node);
    restore(cluster, "node-1", backup);
    cluster.settle(3);
    expectValues(cluster, kept, ["v"]);
  });

  it("brings no purged key back while the ring's settings change", () => {
    const cluster = filled(5);
    const others = cluster.up.slice(1);
    const backup = backUp(cluster, "node-1");
    purge(cluster);
    for (const node of cluster.up) cluster.kill(node);
    cluster.virtualNodes = 7;
    for (const node of others) cluster.start(node);
    restore(cluster, "node-1", backup);
    expectUnharmed(cluster);
  });

  it("does not outrank its eviction by restarts", () => {
    const cluster = filled(4);
    cluster.kill("node-4");
    cluster.evict("node-1", "node-4");
    cluster.settle(3);
    purge(cluster);
    for (const node of cluster.up) cluster.cut("node-4", node);
    restore(cluster, "node-4", backUp(cluster, "node-4"));
    for (let restarts = 0; restarts < 4; restarts++) {
      cluster.kill("node-4");
      cluster.run(1);
      cluster.start("node-4");
    }
    expect(cluster.replica("node-4").topology.epoch).toBeLessThan(cluster.replica("node-1").topology.epoch);
    cluster.heal();
    expectUnharmed(cluster);
  });

  it("does not wait for a node with which it shares no key", () => {
    const cluster = filled(3, single);
    const backup = backUp(cluster, "node-1");
    const own = kept.filter((key) => cluster.replica("node-1").keys.has(key));
    purge(cluster);
    cluster.kill("node-3");
    restore(cluster, "node-1", backup);
    cluster.run(15_000);
    expectValues(cluster, own, ["v"]);
  });

  it("serves once its lost peers are evicted", () => {
    const cluster = filled(3, { n: 3, r: 1, w: 3 });
    for (const node of cluster.up) cluster.kill(node);
    restore(cluster, "node-3", backUp(cluster, "node-3"));
    cluster.run(40_000);
    expect(cluster.replica("node-3").waitsFor.join()).toContain("asked node-1 and node-2 about deletions");
    for (const node of ["node-1", "node-2"]) cluster.evict("node-3", node);
    cluster.settle(1);
    expectValues(cluster, kept, ["v"]);
  });
});

describe("restored nodes with zones", () => {
  const layout = { "node-1": "a", "node-2": "b", "node-3": "a", "node-4": "b" };
  const pairs = { n: 2, r: 1, w: 2 };

  it.each([
    { change: "zones were adopted", before: {}, virtualNodes: 150, restored: ["node-1", "node-3"] },
    { change: "a ring with zones changed", before: layout, virtualNodes: 7, restored: ["node-1", "node-2"] },
  ])("keep the keys that only they owned before $change", ({ before, virtualNodes, restored }) => {
    const cluster = filled(4, pairs, before);
    // The zones decide about few of the keys of these two nodes.
    const keys = ["a", "b", "c", "d"].flatMap(keysOf);
    for (const key of keys) cluster.ask("node-1", { op: "put", key, value: "v" });
    const backups = new Map(restored.map((node) => [node, backUp(cluster, node)]));
    purge(cluster);
    for (const node of cluster.up) cluster.kill(node);
    cluster.zones = layout;
    cluster.virtualNodes = virtualNodes;
    for (const node of cluster.machines.keys()) if (!backups.has(node)) cluster.start(node);
    for (const [node, backup] of backups) restore(cluster, node, backup);
    cluster.settle(4);
    expectValues(cluster, keys, ["v"]);
  });

  /** A cluster that has adopted zones, and a backup of node-1 from before that. */
  function adopted(): { cluster: Cluster; backup: Restored } {
    const cluster = filled(4, pairs);
    const backup = backUp(cluster, "node-1");
    for (const node of cluster.up) cluster.kill(node);
    cluster.zones = { ...layout };
    for (const node of cluster.machines.keys()) cluster.start(node);
    cluster.settle(4);
    return { cluster, backup };
  }

  it("resync from a backup that is older than the zones", () => {
    const { cluster, backup } = adopted();
    const later = keysOf("later");
    for (const key of later) cluster.ask("node-1", { op: "put", key, value: "v" });
    purge(cluster);
    restore(cluster, "node-1", backup);
    expectUnharmed(cluster);
    expectValues(cluster, later, ["v"]);
  });

  it.each(["older", "newer"])(
    "are refused in another zone, with a backup that is %s than the zones",
    (age) => {
      const { cluster, backup } = adopted();
      cluster.zones["node-1"] = "b";
      restore(cluster, "node-1", age === "older" ? backup : backUp(cluster, "node-1"));
      cluster.run(3_000);
      expect(cluster.replica("node-1").zoneRefusal).toContain("node-1 is a member in zone a");
      expect(cluster.replica("node-2").ring.zones).toEqual(layout);
    },
  );
});

/** Its backup has all keys, like that of a former owner, and hints of them. One cut link keeps it asking. */
function asking(): Cluster {
  const cluster = filled(6);
  const keys = new Map(cluster.up.flatMap((node) => [...backUp(cluster, node).keys]));
  const target = asNodeId("node-1");
  const hints = [...keys].map(([key, state]) => ({ target, key, state, expires: cluster.now + 60_000 }));
  const backup = { ...backUp(cluster, "node-6"), keys, hints };
  purge(cluster);
  cluster.cut("node-5", "node-6");
  restore(cluster, "node-6", backup);
  cluster.run(10_000);
  expect(cluster.replica("node-6").startReport).toMatchObject({ oldKeys: "held back" });
  return cluster;
}

describe("a restored node that is still asking about purges", () => {
  it("sends no keys by hinted handoff or anti-entropy", () => {
    const cluster = asking();
    for (const node of cluster.up.filter((each) => each !== "node-6"))
      expect(deleted.filter((key) => cluster.replica(node).keys.has(key))).toEqual([]);
    cluster.heal();
    expectUnharmed(cluster);
  });

  it("names a living node that does not answer", () => {
    expect(asking().replica("node-6").waitsFor.join()).toMatch(/node-5.*link/);
  });

  it("stands in for no owner", () => {
    const cluster = asking();
    for (const node of cluster.up) if (node !== "node-6") cluster.kill(node);
    cluster.run(1);
    restore(cluster, "node-6", backUp(cluster, "node-6"));
    cluster.run(15_000);
    for (const key of deleted)
      expect(cluster.ask("node-6", { op: "get", key, sloppy: true, quorum: { r: 1 } }).ok, key).toBe(false);
  });

  it("coordinates no write for a node with a newer ring", () => {
    const cluster = asking();
    const forwards = deleted
      .map((key) => ({ kind: "data", op: "put", key, value: "new" }) as const)
      .flatMap(
        (request) =>
          cluster.input("node-1", { kind: "request", id: asRequestId(request.key), request }).messages,
      )
      .filter(({ envelope }) => envelope.body.kind === "FORWARD");
    const sent = forwards.flatMap(({ envelope }) => {
      const ahead = { ...envelope, body: { ...envelope.body, epoch: 1_000 } } as Envelope<MessageBody>;
      const { messages } = cluster.input("node-6", { kind: "message", envelope: ahead });
      return messages.map((message) => message.envelope.body.kind);
    });
    expect(sent).toContain("FORWARD_REPLY");
    expect(sent).not.toContain("REPLICATE");
  });
});

describe.each(["stay", "leave"])("six nodes that %s for their backups", (way) => {
  function backUpInTurn(cluster: Cluster, node: string): Restored {
    if (way === "leave") leave(cluster, node);
    else cluster.kill(node);
    const backup = backUp(cluster, node);
    cluster.start(node);
    cluster.run(100);
    cluster.settle(6);
    return backup;
  }

  it("keep their data when they are restored together, with a purge between the backups", () => {
    const cluster = filled(6);
    const backups = cluster.up.map((node) => {
      if (node === "node-6") purge(cluster);
      return [node, backUpInTurn(cluster, node)] as const;
    });
    for (const node of cluster.up) cluster.kill(node);
    for (const [node, backup] of backups) restore(cluster, node, backup);
    cluster.settle(6);
    expectValues(cluster, kept, ["v"]);
  });

  it("keep their data and their deletions when they are restored in turn", () => {
    const cluster = filled(6);
    const backups = cluster.up.map((node) => [node, backUpInTurn(cluster, node)] as const);
    purge(cluster);
    for (const [node, backup] of backups) {
      restore(cluster, node, backup);
      cluster.settle(6);
    }
    expectUnharmed(cluster);
  });
});
