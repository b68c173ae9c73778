/** `lightcone inspect` on data that was set aside. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { disposable } from "../../../../main/files/with-file.ts";
import { RealDisk } from "../../../../main/storage/disk/real-disk.ts";
import { SqliteLogSource } from "../../../../main/storage/log/sqlite-log-source.ts";
import type { LogSource } from "../../../../main/storage/log/transaction-log.ts";
import { NodeStore } from "../../../../main/storage/node-store.ts";
import { FileSnapshotStore } from "../../../../main/storage/snapshots/file-snapshot-store.ts";
import type { SnapshotStore } from "../../../../main/storage/snapshots/snapshot-store.ts";
import { SqliteSnapshotStore } from "../../../../main/storage/snapshots/sqlite-snapshot-store.ts";
import type { RecordView } from "../../../../shared/contract/storage.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";
import { type Ended, inProcess } from "../../../command/in-process.ts";
import { storeOptions } from "../../storage/store-options.ts";
import { hashOf, logSource, owner } from "../data-directory.ts";

type Kind = "file" | "sqlite";

let dataDir: string;
beforeEach(() => void (dataDir = mkdtempSync(join(tmpdir(), "lightcone-set-aside-"))));
afterEach(() => rmSync(dataDir, { recursive: true, force: true }));

/** A day after the time that `logSource` has. */
const now = (): number => Date.parse("2023-11-15T09:00:00Z");
const table = "set_aside_20231115T090000Z_transaction_log";

/** Rows are written as `key=value`. */
function mutationOf(pair: string): Mutation {
  const [key = "", row] = pair.split("=");
  return { module: "kv", table: "keys", key, row };
}

function folder(what: string): string {
  const path = join(dataDir, "set-aside", `2023-11-16T09-00-00Z-${what}`);
  mkdirSync(path, { recursive: true });
  return path;
}

function withStores(kind: Kind, dir: string, use: (log: LogSource, snapshots: SnapshotStore) => void): void {
  if (kind === "file")
    return use(logSource(dir), new FileSnapshotStore({ disk: new RealDisk(), dataDir: dir, owner, now }));
  using database = disposable(new Database(join(dir, "node.db")));
  use(new SqliteLogSource({ database, owner, now }), new SqliteSnapshotStore({ database, owner }));
}

function append(source: LogSource, after: number, ...pairs: string[]): void {
  using log = disposable(source.open(after).log);
  log.setVersions({ kv: 1 });
  for (const pair of pairs) log.append([{ clock: {}, at: 1, mutations: [mutationOf(pair)] }], "synced");
}

function snapshot(store: SnapshotStore, position: number, ...pairs: string[]): string {
  const writer = store.begin({ position, clock: {}, at: 1, versions: { kv: 1 }, index: 0 });
  writer.add(pairs.map(mutationOf));
  return writer.finish().name;
}

const setLogAside = (kind: Kind, dir: string, ...pairs: string[]): void =>
  withStores(kind, dir, (log) => {
    append(log, 0, ...pairs);
    log.setAside(0).log.close();
  });

const sql = (statement: string): void => {
  using database = disposable(new Database(join(dataDir, "node.db")));
  database.exec(statement);
};

const inspect = (...args: string[]): Ended => inProcess(["inspect", ...args]);

function records(...args: string[]): RecordView[] {
  const { status, stdout, stderr } = inspect(...args, "--module=kv", "--records", "--json");
  expect({ status, stderr }).toMatchObject({ status: 0 });
  return stdout
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line) as RecordView);
}

const rows = (...args: string[]): string[] =>
  records(...args).map(({ key, row }) => `${key}=${JSON.parse(row) as string}`);

describe("inspect --set-aside", () => {
  it("reads folders and tables oldest first, says where each record is, and changes nothing", () => {
    setLogAside("file", dataDir, "a=1");
    setLogAside("sqlite", dataDir, "a=2");
    setLogAside("sqlite", dataDir, "a=3");
    append(logSource(folder("quarantine")), 0, "a=4");
    withStores("sqlite", dataDir, (log) => append(log, 0, "a=current"));
    const before = hashOf(dataDir);
    const all = records(dataDir, "--set-aside");
    expect(all.map(({ file }) => file)).toEqual([
      "set-aside/2023-11-14T22-13-20Z-log/00000001.log",
      `node.db/${table}`,
      "node.db/set_aside_20231115T090000Z_2_transaction_log",
      "set-aside/2023-11-16T09-00-00Z-quarantine/log/00000001.log",
    ]);
    expect(records(join(dataDir, "set-aside"))).toEqual(all);
    expect(records(join(dataDir, "node.db"), "--set-aside")).toEqual(all);
    expect(rows(dataDir, "--set-aside", "--limit=3")).toEqual(["a=1", "a=2", "a=3"]);
    expect(JSON.parse(inspect(dataDir, "--set-aside", "--json").stdout)).toMatchObject({
      items: all.map(({ file }) => ({ transactions: 1, segments: [{ file }] })),
    });
    expect(hashOf(dataDir)).toBe(before);
  });

  it("reads a table with a damaged row and a damaged head", () => {
    setLogAside("sqlite", dataDir, "a=1", "b=2");
    sql(
      `UPDATE ${table} SET records = x'00' WHERE position = 1; UPDATE ${table}_head SET head = zeroblob(length(head))`,
    );
    expect(rows(dataDir, "--set-aside")).toEqual(["b=2"]);
  });

  it("reads the set-aside tables of a database that was set aside", () => {
    setLogAside("sqlite", folder("node.db"), "a=1");
    expect(rows(dataDir, "--set-aside")).toEqual(["a=1"]);
  });

  it("names an unreadable item, and reads the others", () => {
    const broken = join(folder("node.db"), "node.db");
    writeFileSync(broken, "not a database");
    expect(inspect(dataDir, "--set-aside").status).toBe(2);
    append(logSource(folder("rows")), 0, "a=1");
    expect(rows(dataDir, "--set-aside")).toEqual(["a=1"]);
    expect(inspect(dataDir, "--set-aside").stderr).toContain(`Cannot read ${broken}`);
  });
});

describe.each(["file", "sqlite"] as const)("set-aside data of the %s back end", (kind) => {
  it("is mentioned in a plain summary only if there is some", () => {
    new NodeStore(storeOptions(dataDir, { ...owner, log: kind, snapshots: kind })).close();
    expect(inspect(dataDir).stdout).not.toContain("--set-aside");
    expect(inspect(dataDir, "--set-aside")).toEqual({
      status: 0,
      stdout: "",
      stderr: expect.stringContaining("No log or snapshot is set aside"),
    });
    setLogAside(kind, dataDir, "a=1");
    expect(inspect(dataDir).stdout).toContain("Add --set-aside");
    expect(inspect(dataDir, "--json").stdout).not.toContain("--set-aside");
  });

  it("includes the rows that only snapshots hold, and ends with the newest row of each key", () => {
    const dir = folder("before-restore");
    withStores(kind, dir, (log, snapshots) => {
      snapshot(snapshots, 10, "old=1", "a=1");
      append(log, 10, "a=2", "lost=1");
      snapshot(snapshots, 13, "old=1", "a=2", "lost=2");
    });
    const expected = ["old=1", "a=1", "a=2", "lost=1", "lost=2"];
    expect(rows(dataDir, "--set-aside")).toEqual(expected);
    expect(rows(dir)).toEqual(expected);
  });

  it("includes the rows of a snapshot before and after its damage", () => {
    // Each row fills a frame.
    const pairs = ["a", "b", "c"].map((key) => `${key}=${key.repeat(70_000)}`);
    let name = "";
    withStores(
      kind,
      dataDir,
      (_, snapshots) => void (name = snapshots.setAside(snapshot(snapshots, 5, ...pairs))),
    );
    const { file, offset } = records(dataDir, "--set-aside")[1]!;
    expect(file).toBe(name);
    const path = join(dataDir, name);
    if (kind === "sqlite") sql(`UPDATE snapshot_frames SET frame = x'00' WHERE at IN (0, ${offset})`);
    else
      writeFileSync(
        path,
        readFileSync(path)
          .fill(0, 0, 30)
          .fill(0, offset + 30, offset + 34),
      );
    expect(rows(...(kind === "file" ? [path] : [dataDir, "--set-aside"]))).toEqual([pairs[0], pairs[2]]);
    expect(inspect(dataDir, "--set-aside").stdout).toContain("2 intact rows  damaged");
  });

  it("has whole rows in JSON, and truncated rows in text", () => {
    const long = `a=${"x".repeat(5_000)}`;
    setLogAside(kind, dataDir, long);
    expect(rows(dataDir, "--set-aside")).toEqual([long]);
    expect(inspect(dataDir, "--set-aside", "--records").stdout).toMatch(/"x{1999}…\n/);
  });
});
