/** Starts with another zone. The scenarios in test/promises/scenarios/zones cover the adoption itself. */
import { describe, expect, it } from "vitest";
import { asKey, asNodeId } from "../../../../../../shared/ids.ts";
import { Records } from "../../../../../../shared/kinds/store/replication/rebalance/records.ts";
import { Cluster } from "../../replica/cluster.ts";

const layout = { "node-1": "a", "node-2": "b", "node-3": "c", "node-4": "a" };
const nodes = Object.keys(layout);
const keys = Array.from({ length: 12 }, (_, index) => asKey(`k${index}`));

function filled(zones: Cluster["zones"]): Cluster {
  const cluster = new Cluster(undefined, "lab", undefined, { antiEntropyInterval: 0, readRepair: "off" });
  cluster.zones = { ...zones };
  cluster.virtualNodes = 8;
  cluster.startAll(nodes.length);
  for (const key of keys) expect(cluster.ask("node-1", { op: "put", key, value: "v" }).ok).toBe(true);
  return cluster;
}

function stoppedForAdoption(): Cluster {
  const cluster = filled({});
  for (const node of nodes) cluster.kill(node);
  cluster.zones = { ...layout };
  return cluster;
}

function restart(cluster: Cluster, node: string, zone: string | undefined): void {
  cluster.kill(node);
  cluster.zones[node] = zone;
  cluster.start(node, ["node-1"]);
}

/** All nodes have the ring of their zones, and each owner has its keys. */
function expectPlaced(cluster: Cluster): void {
  cluster.settle(cluster.up.length);
  const zones = Object.fromEntries(cluster.up.map((node) => [node, cluster.zones[node]]));
  for (const node of cluster.up) {
    const replica = cluster.replica(node);
    expect(replica.ring.zones).toEqual(zones);
    expect(keys.filter((key) => replica.owners(key).includes(node) && !replica.keys.has(key))).toEqual([]);
  }
}

it.each([
  ["b", "with --zone=b"],
  [undefined, "without --zone"],
])("a member's disk refuses the zone %s, and stays as it is", (zone, words) => {
  const cluster = filled(layout);
  const { topology, ring, incarnation } = cluster.machines.get(asNodeId("node-4"))!.disk;
  restart(cluster, "node-4", zone);
  cluster.run(1_000);
  expect(cluster.replica("node-4").failure).toBe(
    `node-4 is a member in zone a, but was started ${words}. Start it with --zone=a. To move it to another zone, first run "lightcone cluster decommission" on it.`,
  );
  expect(cluster.machines.get(asNodeId("node-4"))!.disk).toMatchObject({ topology, ring, incarnation });
  restart(cluster, "node-4", "a");
  expectPlaced(cluster);
});

it.each(["node-1", "node-4"])("the peers refuse %s on an empty disk in another zone", (node) => {
  const cluster = filled(layout);
  cluster.kill(node);
  cluster.wipe(node);
  cluster.zones[node] = "b";
  cluster.start(node, ["node-2"]);
  cluster.run(3_000);
  expect(cluster.replica(node).zoneRefusal).toContain(`${node} is a member in zone a`);
  expect(cluster.replica("node-2").ring.zones).toEqual(layout);
  cluster.kill(node);
  cluster.zones[node] = "a";
  cluster.start(node, ["node-2"]);
  expectPlaced(cluster);
});

it.each([false, true])("a node that has left may join in another zone, with an empty disk: %s", (isWiped) => {
  const cluster = filled(layout);
  cluster.leave("node-4");
  cluster.runUntil(() => cluster.up.length === 3, 10_000);
  if (isWiped) cluster.wipe("node-4");
  restart(cluster, "node-4", "b");
  expectPlaced(cluster);
});

/** Starts node-4, and returns the parts of its refusal that `advice` matches. */
function advisedIn(cluster: Cluster, zone: string, advice: RegExp): string[] {
  restart(cluster, "node-4", zone);
  cluster.run(3_000);
  const refusal = cluster.replica("node-4").zoneRefusal;
  cluster.kill("node-4");
  expect(refusal).toMatch(advice);
  return advice.exec(refusal!)!.slice(1);
}

function evictAsAdvised(cluster: Cluster, zone: string): void {
  const [node] = advisedIn(cluster, zone, /"lightcone cluster evict (.+?)"/);
  cluster.evict("node-1", node!);
  cluster.settle(3);
  restart(cluster, "node-4", zone);
  expectPlaced(cluster);
}

it("a node whose new disk is in another zone joins after the eviction that its refusal names", () => {
  const cluster = filled(layout);
  cluster.kill("node-4");
  cluster.wipe("node-4");
  evictAsAdvised(cluster, "b");
});

describe.each(["backup", "copy"])("a %s from before a move", (kind) => {
  function putBack(): Cluster {
    const cluster = filled(layout);
    const machine = cluster.machines.get(asNodeId("node-4"))!;
    const old = machine.disk;
    cluster.leave("node-4");
    cluster.runUntil(() => cluster.up.length === 3, 10_000);
    restart(cluster, "node-4", "b");
    expectPlaced(cluster);
    cluster.kill("node-4");
    cluster.run(1);
    machine.disk = kind === "copy" ? old : { ...old, refill: { cause: "restore", lastPurge: 0 } };
    return cluster;
  }

  it("gives way to an empty directory", () => {
    const cluster = putBack();
    const empty = /on an empty directory, with --zone=(\w+)/;
    if (kind === "backup") expect(advisedIn(cluster, "b", empty)).toEqual(["b"]);
    const [former] = advisedIn(cluster, "b", /Start it with --zone=(\w+)/);
    const [present] = advisedIn(cluster, former!, empty);
    cluster.wipe("node-4");
    restart(cluster, "node-4", present);
    expectPlaced(cluster);
    expect(cluster.replica("node-1").ring.zones).toEqual({ ...layout, "node-4": "b" });
  });

  it("joins in its own zone after an eviction", () => evictAsAdvised(putBack(), "a"));
});

it("the only node of a cluster may change its zone", () => {
  const cluster = new Cluster({ n: 1, r: 1, w: 1 });
  for (const zone of ["a", "b", undefined]) {
    cluster.zones = { "node-1": zone };
    cluster.start("node-1");
    cluster.runUntil(() => cluster.replica("node-1").phase === "ready", 1_000);
    expect(cluster.replica("node-1").ring.zones).toEqual(zone && { "node-1": zone });
  }
});

it("nobody is ready while a zone is unknown, until that member is evicted", () => {
  const cluster = stoppedForAdoption();
  for (const node of nodes.slice(0, 3)) cluster.start(node);
  cluster.run(10_000);
  for (const node of cluster.up) {
    expect(cluster.replica(node).obstacles).toContainEqual({
      reason: "This node does not know the zones of all members yet.",
      detail: `${node} cannot place keys before it knows the zone of node-4. Start each missing node with --zone, or evict it if it is gone for good.`,
    });
  }
  cluster.evict("node-1", "node-4");
  expectPlaced(cluster);
  for (const node of cluster.up) expect(cluster.replica(node).phase).toBe("ready");
});

it("a zone may be corrected until the node has resynced, even if the others serve already", () => {
  const cluster = stoppedForAdoption();
  cluster.lose("HANDOVER_DONE", "node-4");
  for (const node of nodes) cluster.start(node);
  cluster.runUntil(() => nodes.slice(0, 3).every((node) => cluster.replica(node).phase === "ready"), 10_000);
  cluster.lose();
  restart(cluster, "node-4", "b");
  expectPlaced(cluster);
});

it("a disk without the settings of its ring adopts zones too", () => {
  const cluster = stoppedForAdoption();
  for (const [node, machine] of cluster.machines) {
    machine.disk = { ...machine.disk, ring: undefined };
    cluster.start(node);
    expect(cluster.replica(node).startReport?.reasons).toEqual(["changed ring"]);
  }
  expectPlaced(cluster);
});

it("a node that was joining or resyncing announces its zone", () => {
  const cluster = filled({});
  cluster.lose("HANDOVER_DONE", "node-5");
  cluster.start("node-5", ["node-1"]);
  cluster.kill("node-4");
  cluster.damage("node-4");
  cluster.run(200);
  for (const node of cluster.up) cluster.kill(node);
  cluster.lose();
  cluster.zones = { ...layout, "node-5": "b" };
  for (const node of cluster.machines.keys()) cluster.start(node);
  expectPlaced(cluster);
});

it("agrees on one zone for a node that two sides of a partition admitted in different zones", () => {
  const node = asNodeId("node-1");
  const admitted = ["a", "b"].map(
    (zone) => ({ node, address: "node-1:7000", phase: "serving", version: 3, by: node, zone }) as const,
  );
  const [one, other] = [admitted, admitted.toReversed()].map((records) => new Records(records));
  expect(one!.all).toEqual(other!.all);
  expect(admitted.filter((record) => one!.winsTie([record]))).toHaveLength(1);
});
