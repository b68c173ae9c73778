/** What a node says fills it. A real core makes the rows. */
import { expect, it } from "vitest";
import { fullNodes, nearlyFullNodes } from "../../../../../main/kinds/store/cli/cluster/room.ts";
import { DataLimit } from "../../../../../main/kinds/store/worker/data-limit.ts";
import { asKey } from "../../../../../shared/ids.ts";
import { mutationOf } from "../../../../../shared/kinds/store/replica/durable.ts";
import { raftRow } from "../../../../../shared/kinds/store/strong/rows.ts";
import { Tables } from "../../../../../shared/node/tables/tables.ts";
import type { Mutation, Row } from "../../../../../shared/node/tables/types.ts";
import { Cluster } from "../../../../shared/kinds/store/replica/cluster.ts";

function filledBy(op: "put" | "delete", absent?: string): DataLimit {
  const cluster = new Cluster();
  cluster.startAll(3);
  if (absent !== undefined) cluster.kill(absent);
  for (let key = 0; key < 10; key++)
    cluster.ask("node-1", { op, key: asKey(`k${key}`), value: "x".repeat(5_000) });
  const replica = cluster.replica("node-1");
  const limit = new DataLimit(10_000, replica, new Tables(), () => {});
  limit.add(
    [...replica.keys].map(([key, row]) => ({ module: "kv", table: "keys", key, row: row as unknown as Row })),
  );
  limit.add(replica.allHints().map((hint) => mutationOf({ kind: "hint", hint })));
  return limit;
}

it("a node without a live key is not told to delete data", () => {
  const { contents, advice } = filledBy("delete").check()!;
  expect(contents).toBe("It holds 12 kB of tombstones, and its limit is 10 kB.");
  expect(advice).toMatch(/^Tombstones are purged after 24 h .* tombstoneLifetime/);
  expect(advice).not.toContain("Delete");
});

it("hints are named with the node that they wait for", () => {
  const { use, advice } = filledBy("put", "node-3");
  expect(use.parts.live + use.parts.hints).toBe(use.bytes);
  expect(advice).toContain("The hints are for node-3, and expire after 3 h.");
});

it("the ages of tombstones take no room from the data", () => {
  const limit = filledBy("delete");
  const { bytes } = limit;
  limit.add([mutationOf({ kind: "ages", ages: [[1, 60_000]] })]);
  expect(limit.bytes).toBe(bytes);
});

it("overwrites that wait for the disk are in flight, and only their last value is data", () => {
  const cluster = new Cluster();
  cluster.startAll(3);
  const [tables, notices] = [new Tables(), [] as string[]];
  const limit = new DataLimit(12_000, cluster.replica("node-1"), tables, (line) => notices.push(line));
  const write = (key: string): Mutation => {
    const mutation = { module: "bank", table: "notes", key, row: "x".repeat(3_000) };
    limit.addUnsaved([mutation]);
    return mutation;
  };
  const first = [write("k")];
  const { bytes } = limit.use;
  for (let count = 0; count < 9; count++) first.push(write("k"));
  limit.unsaved.turnBegan();
  for (let count = 0; count < 10; count++) write("k");
  expect([limit.check(), limit.use.bytes, limit.unsavedBytes]).toEqual([null, bytes, 20 * bytes]);

  tables.apply(first.at(-1)!);
  for (const replaced of first.slice(0, -1)) limit.remove(replaced);
  limit.unsaved.committed();
  expect([limit.use.bytes, limit.dataBytes, limit.unsavedBytes]).toEqual([bytes, bytes, 10 * bytes]);
  expect(notices).toEqual([]);

  for (const key of "abc") write(key);
  expect(limit.check()).toMatchObject({ level: "no-writes", advice: expect.stringMatching(/^Delete data/) });
});

it("Raft entries that wait for slow followers are in flight, and no reason to delete data", () => {
  const cluster = new Cluster();
  cluster.startAll(3);
  const put = { op: "put", key: asKey("k"), value: "x", consistency: "strong" } as const;
  cluster.ask("node-1", put);
  const leader = cluster.up.find((node) => cluster.replica(node).strong.groups[0]?.raft.role === "leader")!;
  const limit = new DataLimit(50_000, cluster.replica(leader), new Tables(), () => {});
  for (const node of cluster.up) if (node !== leader) cluster.cut(leader, node);
  for (let count = 0; count < 10; count++) cluster.request(leader, { ...put, value: "x".repeat(20_000) });
  cluster.run(50);
  const { log } = cluster.replica(leader).strong.groups[0]!.raft;
  const entries = log.between(log.base.index, log.lastIndex);
  limit.add(entries.map((entry, index) => raftRow("log", `0 ${index}`, entry)));
  expect(limit.check()).toBeNull();
  expect(limit.replicatingBytes).toBeGreaterThan(190_000);
});

it("replaced rows are in flight while a snapshot still holds them", () => {
  const limit = filledBy("put");
  const row = { module: "bank", table: "notes", key: "k", row: "x".repeat(3_000) };
  const before = limit.replicatingBytes;
  limit.add([row]);
  limit.isSnapshotting = () => true;
  limit.remove(row);
  expect(limit.replicatingBytes).toBeGreaterThan(before + 3_000);
  limit.isSnapshotting = () => false;
  expect(limit.replicatingBytes).toBe(before);
});

it("the core is told only what is new", () => {
  const limit = filledBy("put");
  expect(limit.check()).toMatchObject({ level: "no-keys", advice: expect.stringMatching(/^Delete data/) });
  expect(limit.check()).toBeNull();
});

it.each([
  [79, 0, 0],
  [80, 1, 0],
  [99, 1, 0],
  [100, 0, 1],
])("at %i percent, status has %i warnings and %i problems", (bytes, warnings, problems) => {
  const parts = { live: bytes, tombstones: 0, hints: 0, awaiting_cleanup: 0, metadata: 0 };
  const members = [{ node_id: "a", memory: { bytes, limit_bytes: 100, parts }, keys_awaiting_cleanup: 0 }];
  expect([nearlyFullNodes(members).length, fullNodes(members).length]).toEqual([warnings, problems]);
});
