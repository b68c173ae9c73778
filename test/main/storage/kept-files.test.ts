/** Whatever becomes of a node's files by somebody else's hand, no commit after it succeeds. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { databasePath } from "../../../main/storage/node-database.ts";
import { NodeStore, type NodeStoreOptions } from "../../../main/storage/node-store.ts";
import { storeOptions, transaction } from "./store-options.ts";
import { skipped } from "../../skipped.ts";

let root: string;
let dir: string;
let store: NodeStore;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "lightcone-kept-"));
  dir = join(root, "node");
});
afterEach(() => {
  rmSync(root, { recursive: true, force: true });
});

function open(given: Partial<NodeStoreOptions> = {}): void {
  store = new NodeStore(storeOptions(dir, given));
  store.beginLife(1);
  commit();
}

function commit(): void {
  const transactions = [transaction({ kind: "incarnation", incarnation: 1 })];
  store.commit({ transactions, events: [], operations: [], clock: null });
}

/** Until SQLite moves its log into the database, which changes that file. */
function commitThroughACheckpoint(): void {
  const { mtimeMs } = stat();
  for (let count = 0; count < 5_000 && stat().mtimeMs === mtimeMs; count++) commit();
  expect(stat().mtimeMs).not.toBe(mtimeMs);
}
const stat = () => statSync(databasePath(dir));

function checkpoint(mode: string): void {
  const other = new Database(databasePath(dir));
  expect(other.pragma(`wal_checkpoint(${mode})`)).toMatchObject([{ busy: 0 }]);
  other.close();
}

const files = { log: "file", snapshots: "file" } as const;

const isKept = skipped(process.platform === "win32", "Windows does not delete files that are open");

describe("a commit fails when", () => {
  it.skipIf(isKept).each(["commit", "group", "off"] as const)(
    "the directory is gone, with sync %s",
    (sync) => {
      for (const kinds of [{}, files]) {
        open({ sync, ...kinds });
        rmSync(dir, { recursive: true });
        expect(commit).toThrow(
          /The data directory .* was removed, moved away or replaced while the node ran/,
        );
        expect(commit, "and every one after it").toThrow(/closed/);
      }
    },
  );

  it.skipIf(isKept)("the directory vanishes while the flush is under way", async () => {
    open();
    const transactions = [transaction({ kind: "incarnation", incarnation: 2 })];
    const flushed = store.commitAsync({ transactions, events: [], operations: [], clock: null });
    rmSync(dir, { recursive: true });
    await expect(flushed).rejects.toThrow(/The data directory .* was removed, moved away or replaced/);
    expect(commit, "and every one after it").toThrow(/closed/);
  });

  it("something was written over node.db while the flush is under way", async () => {
    open();
    const transactions = [transaction({ kind: "incarnation", incarnation: 2 })];
    const flushed = store.commitAsync({ transactions, events: [], operations: [], clock: null });
    writeFileSync(databasePath(dir), "a shopping list");
    await expect(flushed).rejects.toThrow(/node\.db was written over by another program/);
  });

  it("an older copy of node.db was written over it", () => {
    open();
    copyFileSync(databasePath(dir), join(root, "copy"));
    commitThroughACheckpoint();
    copyFileSync(join(root, "copy"), databasePath(dir));
    expect(commit).toThrow(/node\.db was written over by another program/);
  });

  it("an older copy of node.db was written over it, some time after another program's checkpoint", () => {
    open();
    copyFileSync(databasePath(dir), join(root, "copy"));
    for (let count = 0; count < 300; count++) commit();
    checkpoint("PASSIVE");
    commit();
    copyFileSync(join(root, "copy"), databasePath(dir));
    expect(commit).toThrow(/node\.db was written over by another program/);
  });

  it.each([0, 10_000])("the write-ahead log was cut to %i bytes", (bytes) => {
    open();
    for (let count = 0; count < 10; count++) commit();
    truncateSync(`${databasePath(dir)}-wal`, bytes);
    expect(commit).toThrow(/node\.db-wal was written over by another program/);
  });

  it("another program holds the write lock for too long, and that is given as the reason", () => {
    open({ lockWaitMs: 0 });
    const other = new Database(databasePath(dir));
    other.exec("BEGIN IMMEDIATE");
    expect(commit).toThrow(/Another program holds a lock on the database/);
    other.close();
  });

  it("any segment of the log is gone, also one that is not written to any more", () => {
    open({ ...files, segmentBytes: 4_608 });
    for (let count = 0; count < 100; count++) commit();
    const segments = readdirSync(join(dir, "log"));
    expect(segments.length).toBeGreaterThan(2);
    rmSync(join(dir, "log", segments[1]!));
    expect(commit).toThrow(new RegExp(`${segments[1]} was removed`));
  });

  it("a folder was exchanged for a copy that looks just like it", () => {
    open(files);
    renameSync(join(dir, "log"), join(root, "log"));
    cpSync(join(root, "log"), join(dir, "log"), { recursive: true, preserveTimestamps: true });
    expect(commit).toThrow(/\.log was removed, moved away or replaced/);
  });
});

describe("a commit succeeds when", () => {
  afterEach(() => store.close());

  it("the node itself moved its log on, made snapshots and dropped what they make superfluous", async () => {
    open({ ...files, segmentBytes: 4_608, snapshotLogBytesMin: 1 });
    for (let round = 0; round < 5; round++) {
      for (let count = 0; count < 30; count++) commit();
      await store.snapshot();
    }
    expect(readdirSync(join(dir, "log"))).not.toContain("00000001.log");
    commit();
  });

  it("SQLite moved its log into the database", () => {
    open();
    commitThroughACheckpoint();
    commit();
  });

  it("another process wrote to the database as SQLite does", () => {
    open();
    const other = new Database(databasePath(dir));
    other.exec("CREATE TABLE notes (text); INSERT INTO notes VALUES (zeroblob(8000000))");
    other.close();
    commit();
  });

  it.each(["PASSIVE", "FULL", "RESTART", "TRUNCATE"])("another program ran %s checkpoints", (mode) => {
    open();
    for (let round = 0; round < 3; round++) {
      for (let count = 0; count < 100; count++) commit();
      checkpoint(mode);
      if (round === 1) store.assertInPlace();
    }
    commit();
    const { last } = store;
    store.close();
    store = new NodeStore(storeOptions(dir));
    expect([store.last, store.isUnusual]).toEqual([last, false]);
  });

  it("another program emptied the write-ahead log while a flush was under way", async () => {
    open();
    const transactions = [transaction({ kind: "incarnation", incarnation: 2 })];
    const flushed = store.commitAsync({ transactions, events: [], operations: [], clock: null });
    checkpoint("TRUNCATE");
    await expect(flushed).resolves.toBeUndefined();
    commit();
  });

  it("another program held the write lock for a while, and the node says why it waits", async () => {
    const lines: string[] = [];
    const program = `const db = new (require("better-sqlite3"))(process.argv[1]); db.exec("BEGIN IMMEDIATE"); console.log("locked"); setInterval(() => {}, 1000);`;
    open({ report: (line) => void (lines.push(line), other.kill()) });
    const other = spawn(process.execPath, ["-e", program, databasePath(dir)]);
    try {
      await once(other.stdout, "data");
      commit();
    } finally {
      other.kill();
    }
    expect(lines).toEqual([expect.stringContaining("Another program holds a write lock on")]);
  });

  it("only the time of a file was changed, or something else was put beside the data", () => {
    open(files);
    utimesSync(databasePath(dir), 1, 1);
    writeFileSync(join(dir, "notes.txt"), "mine");
    writeFileSync(join(dir, "log", "notes.txt"), "mine");
    commit();
  });
});
