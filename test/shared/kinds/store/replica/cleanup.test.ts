/** Cleanup on command: whole replicas, virtual time. Its races are in test/promises/scenarios/cleanup. */
import { expect, it } from "vitest";
import { asKey, asNodeId } from "../../../../../shared/ids.ts";
import type { LogDurability } from "../../../../../shared/kinds/store/replication/types.ts";
import { Cluster } from "./cluster.ts";

const old = ["node-1", "node-2", "node-3"];
const added = ["node-4", "node-5", "node-6"];
const keysUpTo = (count: number) => Array.from({ length: count }, (_, index) => asKey(`k${index}`));

const command = (cluster: Cluster, node: string, kind: "cleanup" | "cancel-cleanup") =>
  cluster.input(node, { kind: "command", command: { kind } });

function cleanUp(cluster: Cluster, node: string) {
  command(cluster, node, "cleanup");
  cluster.runUntil(() => cluster.replica(node).cleanup.status === "idle", 10_000);
  return cluster.replica(node).cleanup;
}

/** One node with all keys, and a second that has taken its share. */
function grownToTwo(keys: number, first: LogDurability = "synced", second = first): Cluster {
  const cluster = new Cluster({ n: 1, r: 1, w: 1 });
  cluster.durability = first;
  cluster.startAll(1);
  for (const key of keysUpTo(keys)) cluster.ask("node-1", { op: "put", key, value: "v" });
  cluster.durability = second;
  cluster.start("node-2", ["node-1"]);
  cluster.settle(2);
  return cluster;
}

it.each([false, true])(
  "deleted keys come back from former owners only before their cleanup: %s",
  (isCleaned) => {
    const keys = keysUpTo(60);
    const cluster = new Cluster();
    cluster.startAll(3);
    for (const key of keys) cluster.ask("node-1", { op: "put", key, value: "v" });
    for (const node of added) cluster.start(node, ["node-1"]);
    cluster.settle(6);
    for (const key of keys) cluster.ask("node-1", { op: "delete", key, quorum: { w: 3 } });
    if (isCleaned) for (const node of old) cleanUp(cluster, node);
    for (const node of added) cluster.kill(node);
    for (const node of added) cluster.evict("node-1", node);
    cluster.settle(3);
    for (const key of keys) cluster.ask("node-1", { op: "get", key, quorum: { r: 3 } });
    const back = keys.filter((key) => Object.values(cluster.values(key)).flat().includes("v"));
    expect(back.length === 0).toBe(isCleaned);
  },
);

it("waits for its command, can be cancelled, and goes on with what is left", () => {
  const cluster = grownToTwo(1_100);
  cluster.run(10_000);
  const replica = cluster.replica("node-1");
  const moved = cluster.replica("node-2").keys.size;
  expect(replica.cleanup).toMatchObject({ status: "idle", unowned: { keys: moved }, dropped: 0 });
  command(cluster, "node-1", "cleanup");
  cluster.runUntil(() => replica.cleanup.dropped > 0, 1_000);
  command(cluster, "node-1", "cancel-cleanup");
  cluster.run(1_000);
  expect(replica.cleanup).toMatchObject({ status: "idle", unowned: { keys: moved - 100 }, dropped: 100 });
  expect(cleanUp(cluster, "node-1")).toMatchObject({ unowned: { keys: 0 }, dropped: moved });
  expect(replica.keys.size).toBe(1_100 - moved);
});

it("names an owner that does not answer, and keeps its keys", () => {
  const cluster = grownToTwo(10);
  cluster.lose("WANTED", "node-1");
  expect([...cleanUp(cluster, "node-1").obstacles]).toEqual([["node-2", "no_answer"]]);
  expect(cluster.replica("node-1").keys.size).toBe(10);
});

it("takes no response of anti-entropy for a confirmation", () => {
  const cluster = grownToTwo(10);
  const owner = cluster.replica("node-2");
  const step = owner.step.bind(owner);
  // Without the field, the owner responds as it does in anti-entropy.
  owner.step = (input, now) => {
    if (input.kind === "message") Reflect.deleteProperty(input.envelope.body, "cleanup");
    return step(input, now);
  };
  const { obstacles } = cleanUp(cluster, "node-1");
  expect(cluster.replica("node-1").keys.size).toBe(10);
  expect([...obstacles]).toEqual([["node-2", "no_answer"]]);
});

it.each([
  ["synced", "memory"],
  ["synced", "written"],
  ["written", "memory"],
] as const)("keeps the keys of an owner with a less durable log: %s, %s", (own, owner) => {
  const { dropped, obstacles } = cleanUp(grownToTwo(10, own, owner), "node-1");
  expect([dropped, ...obstacles]).toEqual([0, ["node-2", "not_durable"]]);
});

it.each([
  ["memory", "memory"],
  ["written", "written"],
  ["memory", "synced"],
] as const)("drops the keys of an owner whose log is at least as durable: %s, %s", (own, owner) => {
  const cluster = grownToTwo(10, own, owner);
  expect(cleanUp(cluster, "node-1").dropped).toBe(cluster.replica("node-2").keys.size);
});

it("drops the copies of a read with a higher n, and counts those of a write", () => {
  const cluster = grownToTwo(0);
  const nodes = ["node-1", "node-2"];
  const copies = () => nodes.reduce((sum, node) => sum + cluster.replica(node).keys.size, 0);
  for (const [index, key] of keysUpTo(10).entries()) {
    cluster.ask("node-1", { op: "put", key, value: "v", quorum: index < 3 ? { n: 2, w: 2 } : {} });
    cluster.ask("node-1", { op: "get", key, quorum: { n: 2, r: 2 } });
  }
  cluster.run(100);
  expect(copies()).toBe(20);
  const extra = nodes.reduce((sum, node) => sum + cleanUp(cluster, node).extraCopies, 0);
  expect([copies(), extra]).toEqual([13, 3]);
});

it("keeps the keys of an owner that knows a member in another zone", () => {
  const cluster = new Cluster({ n: 3, r: 1, w: 1 }, "lab", undefined, { antiEntropyInterval: 0 });
  cluster.zones = { "node-1": "a", "node-2": "b", "node-3": "c", "node-4": "d" };
  cluster.startAll(3);
  for (const key of keysUpTo(40)) cluster.ask("node-1", { op: "put", key, value: "v" });
  cluster.start("node-4", ["node-1"]);
  cluster.settle(4);

  // With R + W ≤ N, each half admits node-5 without the other, so its two records get the same version.
  const halves = { a: ["node-1", "node-2"], b: ["node-3", "node-4"] };
  for (const node of cluster.up) cluster.kill(node);
  for (const [zone, half] of Object.entries(halves)) {
    for (const node of half) cluster.start(node);
    cluster.zones["node-5"] = zone;
    cluster.start("node-5", half);
    cluster.runUntil(
      () =>
        cluster.up.every(
          (node) => cluster.replica(node).ring.nodes.length === 5 && cluster.replica(node).isSettled,
        ),
      60_000,
    );
    for (const node of cluster.up) cluster.kill(node);
    cluster.wipe("node-5");
  }
  // The halves meet, but the record of node-5 has not travelled yet.
  const faithful = cluster.rewrite;
  cluster.rewrite = (body) =>
    "records" in body && Array.isArray(body.records)
      ? { ...body, records: body.records.filter(({ node }) => node !== "node-5") }
      : body;
  const zonesOfFifth = () => cluster.up.map((node) => cluster.replica(node).ring.zones?.[asNodeId("node-5")]);
  for (const node of Object.values(halves).flat()) cluster.start(node);
  cluster.settle(4);
  cluster.run(3_000);
  expect(zonesOfFifth()).toEqual(["a", "a", "b", "b"]);
  expect(new Set(cluster.up.map((node) => cluster.replica(node).topology.epoch)).size).toBe(1);

  const { dropped, obstacles } = cleanUp(cluster, "node-1");
  expect(dropped).toBe(0);
  expect([...obstacles.values()]).toContain("other_ring");

  cluster.rewrite = faithful;
  cluster.kill("node-3");
  cluster.start("node-3");
  cluster.run(3_000);
  expect(zonesOfFifth()).toEqual(["b", "b", "b", "b"]);
});
