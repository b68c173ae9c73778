/** The files of a node's store follow its data down, and lose nothing on the way. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as turn } from "node:timers/promises";
import Database from "better-sqlite3";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { wasKilled } from "../../../killed.ts";
import { noise } from "../../../noise.ts";
import { FaultyDisk } from "../../../../main/storage/disk/faulty-disk.ts";
import { RealDisk } from "../../../../main/storage/disk/real-disk.ts";
import { leastBytes } from "../../../../main/storage/heap/least-bytes.ts";
import { NodeSql } from "../../../../main/storage/node-sql.ts";
import { NodeStore, type NodeStoreOptions } from "../../../../main/storage/node-store.ts";
import { node } from "../entries.ts";
import { storeOptions } from "../store-options.ts";

const keys = Array.from({ length: 12 }, (_, n) => `key ${n}`);
const smallBytes = 7e6;
const patiently = { timeout: 60_000 };
let root: string;
let dir: string;
let lines: string[];
const opened: NodeStore[] = [];

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "lightcone-shrinking-"));
  dir = join(root, "data");
  lines = [];
});
afterEach(() => {
  for (const store of opened.splice(0)) store.close();
  rmSync(root, { recursive: true, maxRetries: 5 });
});

const report = (line: string) => void lines.push(line);

function open(given: Partial<NodeStoreOptions> = {}): NodeStore {
  const usual = { report, recovery: "strict", snapshotLogBytesMin: Infinity, segmentBytes: 2 ** 20 } as const;
  opened.push(new NodeStore(storeOptions(dir, { ...usual, ...given })));
  return opened.at(-1)!;
}

const batch = (key: string, row?: string) => ({
  transactions: [{ clock: { [node]: 1 }, at: 1, mutations: [{ module: "kv", table: "keys", key, row }] }],
  events: [],
  operations: [],
  clock: null,
});

async function fill(store: NodeStore): Promise<NodeStore> {
  const value = noise(750_000).toString("base64");
  store.commit(batch("kept", "value"));
  for (const key of keys) store.commit(batch(key, value));
  await store.snapshot();
  return store;
}

function empty(store: NodeStore, rest?: string): NodeStore {
  for (const key of keys) store.commit(batch(key, rest));
  return store;
}

function watch(store: NodeStore): NodeStore {
  store.shrinkWith(() => store.tables.rowsBeside([]).reduce((sum, row) => sum + leastBytes(row), 0), 1);
  return store;
}

const folderBytes = () =>
  readdirSync(dir, { recursive: true, encoding: "utf8" }).reduce(
    (sum, name) => sum + statSync(join(dir, name)).size,
    0,
  );
const shrunk = () => expect.poll(folderBytes, patiently).toBeLessThan(smallBytes);

function expectToGoOn(store: NodeStore, given: Partial<NodeStoreOptions> = {}): void {
  store.commit(batch("later", "value"));
  store.close();
  const next = open(given);
  expect([next.tables.digest(), next.isUnusual]).toEqual([store.tables.digest(), false]);
}

/** Adds free pages, as deletes under an earlier release left them. */
function bloat(): void {
  const database = new Database(join(dir, "node.db"));
  database.exec("CREATE TABLE filler AS SELECT zeroblob(20000000); DROP TABLE filler");
  database.close();
}

it.each([
  ["sqlite", undefined],
  ["sqlite", "tombstone"],
  ["file", undefined],
] as const)(
  "an idle node with %s shrinks when its rows become %s, and keeps two snapshots",
  async (kind, rest) => {
    const kinds = { log: kind, snapshots: kind };
    const store = empty(await fill(watch(open(kinds))), rest);
    await shrunk();
    expect([store.snapshots.list().length, lines]).toEqual([2, []]);
    expectToGoOn(store, kinds);
  },
);

it("shrinks between commits that wait for the disk", async () => {
  const store = empty(await fill(watch(open())));
  for (let n = 0; folderBytes() > smallBytes; n++) await store.commitAsync(batch("busy", `${n}`));
  expect(lines).toEqual([]);
  expectToGoOn(store);
});

it("waits for a commit that waits for the disk", async () => {
  const store = empty(await fill(watch(open())));
  const { promise, resolve } = Promise.withResolvers<void>();
  const flush = vi.spyOn(NodeSql.prototype, "flush").mockReturnValue(promise);
  const committed = store.commitAsync(batch("slow", "value"));
  flush.mockRestore();
  await expect.poll(() => lines.length > 0 || store.snapshots.list()[0]!.rows === 1, patiently).toBe(true);
  resolve();
  await committed;
  await shrunk();
  expectToGoOn(store);
});

it.each([0, 1])(
  "shrinks in the next life, if this one has ended after %i of the new snapshots",
  async (count) => {
    const store = empty(await fill(open()));
    if (count > 0) await store.snapshot();
    store.close();
    watch(open());
    await shrunk();
  },
);

/** Keys whose deletes take more of the log than a renewal keeps anyway. */
const longKeys = Array.from({ length: 400 }, (_, n) => `${n} ${noise(1_500).toString("hex")}`);

/** Returns the position before the deletes. */
function fillLongKeys(store: NodeStore): number {
  const value = noise(45_000).toString("base64");
  for (const key of longKeys) store.commit(batch(key, value));
  return store.last;
}

async function expectToResume(store: NodeStore, after: number): Promise<void> {
  await expect.poll(() => store.snapshots.list().map(({ rows }) => rows), patiently).toEqual([0, 0]);
  await expect.poll(() => store.log.bytes, patiently).toBeLessThan(2e6);
  expect([...store.read(after)].flatMap(({ mutations }) => mutations).length).toBe(longKeys.length);
}

it.each(["sqlite", "file", "memory"] as const)(
  "keeps the deletes in a log of kind %s, in two waves too",
  async (kind) => {
    const store = watch(open({ log: kind, snapshots: kind, sync: "off", segmentBytes: 2 ** 18 }));
    fillLongKeys(store);
    const before = fillLongKeys(store);
    for (const key of longKeys.slice(0, 220)) store.commit(batch(key));
    await expect.poll(() => store.first, patiently).toBeGreaterThan(1);
    for (const key of longKeys.slice(220)) store.commit(batch(key));
    await expectToResume(store, before);
  },
);

it("keeps the deletes of the life before", async () => {
  const store = watch(open({ sync: "off" }));
  const before = fillLongKeys(store);
  for (const key of longKeys) store.commit(batch(key));
  store.close();
  await expectToResume(watch(open()), before);
  await shrunk();
});

it("does not keep what was written between two rounds of deletes", async () => {
  const store = watch(open({ sync: "off" }));
  const before = fillLongKeys(store);
  for (const key of longKeys) store.commit(batch(key));
  await expectToResume(store, before);
  const { first } = store;
  for (const key of keys) store.commit(batch(key, noise(600_000).toString("base64")));
  const { last } = empty(store);
  await expect.poll(() => store.snapshots.list()[1]!.position, patiently).toBe(last);
  await expect.poll(() => store.first).toBeGreaterThan(first + longKeys.length + keys.length);
});

const walMegabytes = (folder: string) => Math.round(statSync(join(folder, "node.db-wal")).size / 1e6);

it("shortens a write-ahead log that a reader has made grow, at a start and while it runs", async () => {
  const store = watch(open());
  const usual = walMegabytes(dir);
  const reader = new Database(join(dir, "node.db"), { readonly: true });
  reader.exec("BEGIN; SELECT * FROM meta");
  await fill(store);
  expect(walMegabytes(dir)).toBeGreaterThan(4 * usual);
  const dataDir = join(root, "killed");
  cpSync(dir, dataDir, { recursive: true, filter: (name) => !name.endsWith("-shm") });
  reader.close();
  expect([open({ dataDir }).tables.digest(), walMegabytes(dataDir)]).toEqual([store.tables.digest(), usual]);
  await expect.poll(() => walMegabytes(dir), patiently).toBe(usual);
  expect(lines).toEqual([]);
  expectToGoOn(store);
});

it("keeps the log that is to be retained", async () => {
  const store = empty(await fill(watch(open({ retainedBytes: Infinity }))));
  await expect.poll(() => store.snapshots.list().map(({ rows }) => rows), patiently).toEqual([1, 1]);
  expect(store.first).toBe(1);
});

it("keeps the operations that a start loads, and no older ones", async () => {
  const store = watch(open({ operationsMax: 2 }));
  const operations = ["x".repeat(smallBytes), "older", "newer"];
  for (const operation of operations) store.commit({ ...batch("kept", "value"), operations: [operation] });
  empty(await fill(store));
  await shrunk();
  expect(store.found().operations).toEqual(operations.slice(1));
});

it("gives free pages back at a start", () => {
  open().close();
  bloat();
  const store = open();
  expect(folderBytes()).toBeLessThan(smallBytes);
  expectToGoOn(store);
});

it.each(["during", "after", "after the checkpoint of"])("loses nothing to SIGKILL %s a VACUUM", (moment) => {
  const first = open();
  // More than the write-ahead log has room for, so that the VACUUM makes it grow.
  const value = noise(600_000).toString("base64");
  for (const key of keys) first.commit(batch(key, value));
  first.close();
  bloat();
  const size = () => statSync(join(dir, "node.db")).size;
  const before = size();
  const script = join(import.meta.dirname, "dies-in-vacuum.ts");
  const { status, signal, stderr } = spawnSync(process.execPath, [script, dir, moment], { encoding: "utf8" });
  expect([wasKilled({ code: status, signal }), stderr]).toEqual([true, ""]);
  const next = open();
  expect([next.tables.digest(), next.isUnusual, lines]).toEqual([first.tables.digest(), false, []]);
  expect(size()).toBeLessThan(before / 2);
  expectToGoOn(next);
});

it("goes on when a reader delays the shortening of the file", () => {
  open().close();
  bloat();
  const reader = new Database(join(dir, "node.db"), { readonly: true });
  reader.exec("BEGIN; SELECT * FROM meta");
  const store = open();
  reader.close();
  const size = () => statSync(join(dir, "node.db")).size;
  expect(size()).toBeGreaterThan(smallBytes);
  for (const key of keys.slice(0, 5)) store.commit(batch(key, "x".repeat(1e6)));
  expect(size()).toBeLessThan(smallBytes);
  expectToGoOn(store);
});

it("starts when the disk is too full to rewrite the file", () => {
  open().close();
  bloat();
  const disk = new FaultyDisk(new RealDisk());
  disk.gate = () => {
    disk.gate = () => undefined;
    throw Object.assign(new Error("made to fail"), { code: "ENOSPC" });
  };
  expectToGoOn(open({ disk }));
  expect(lines).toEqual([expect.stringContaining("could not be made smaller")]);
});

it("loses nothing when the power goes at any turn of the event loop", async () => {
  const first = empty(await fill(open()));
  first.close();
  const before = dir;
  let turns = 0;
  for (let isDone = false; !isDone; turns += 1) {
    dir = join(root, `cut ${turns}`);
    cpSync(before, dir, { recursive: true });
    const disk = new FaultyDisk(new RealDisk());
    const store = watch(open({ disk }));
    while (store.snapshotting === null) await turn();
    for (let n = 0; n < turns; n += 1) await turn();
    isDone = folderBytes() < smallBytes;
    if (isDone) store.commit(batch("acknowledged", "value"));
    disk.powerCut();
    const dataDir = `${dir} after`;
    cpSync(dir, dataDir, { recursive: true, filter: (name) => !name.endsWith("-shm") });
    expect(() => store.commit(batch("lost", "value"))).toThrow();
    const next = open({ dataDir });
    expect([next.tables.digest(), next.isUnusual]).toEqual([store.tables.digest(), false]);
  }
  expect(turns).toBeGreaterThan(3);
});
