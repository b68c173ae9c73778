/** What a start leaves for later ones: the marks in node.db, and the copy of all intact rows. */
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { describe, expect, it, onTestFinished } from "vitest";
import { disposable } from "../../../main/files/with-file.ts";
import { readLog } from "../../../main/kinds/store/library/log.ts";
import { openNodeDatabaseForReading } from "../../../main/storage/node-database.ts";
import { NodeStore, type NodeStoreOptions } from "../../../main/storage/node-store.ts";
import { entry } from "./entries.ts";
import { batchOf, restoredOf, storeOptions, withSeed } from "./store-options.ts";

function folder(): string {
  const dir = mkdtempSync(join(tmpdir(), "lightcone-marks-"));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

/** The directory as a SIGKILL would leave it now. */
function killed(dir: string): string {
  const copy = folder();
  cpSync(dir, copy, { recursive: true });
  return copy;
}

const formatOf = (dir: string) => {
  using database = disposable(openNodeDatabaseForReading(dir)!);
  return database.pragma("user_version", { simple: true });
};

function setFormat(dir: string, format: number): void {
  const database = new Database(join(dir, "node.db"));
  database.pragma(`user_version = ${format}`);
  database.close();
}

const put = (store: NodeStore, key: string) =>
  store.commit(batchOf({ kind: "entry", entry: entry(store.tables.index + 1, key, `value of ${key}`) }));

describe.each(["sqlite", "file"] as const)("with stores of kind %s", (kind) => {
  function open(dir: string, given: Partial<NodeStoreOptions> = {}): NodeStore {
    const store = new NodeStore(
      storeOptions(dir, { log: kind, snapshots: kind, segmentBytes: 16_384, ...withSeed, ...given }),
    );
    onTestFinished(() => store.close());
    return store;
  }
  const isUnflushed = (dir: string) => restoredOf(open(killed(dir))).isUnflushed === true;

  async function damaged(): Promise<string> {
    const dir = folder();
    const store = open(dir);
    put(store, "in the snapshot");
    await store.snapshot();
    for (const key of ["before", "damaged"]) put(store, key);
    store.commit(batchOf({ kind: "purges", purges: { last: 1, lastUnlisted: 0, writes: {} } }));
    put(store, "after");
    store.close();
    const [file] = globSync(join(dir, kind === "file" ? "log/*.log" : "node.db"));
    writeFileSync(
      file!,
      readFileSync(file!, "latin1").replaceAll("value of damaged", "VALUE of damaged"),
      "latin1",
    );
    return dir;
  }

  it.each([4, 5])("raises format %i when it opens, and keeps the rows", (format) => {
    const dir = folder();
    const store = open(dir);
    put(store, "a");
    store.close();
    expect(formatOf(dir)).toBe(6);
    setFormat(dir, format);
    expect(open(dir).tables.size("kv", "keys")).toBe(1);
    expect(formatOf(killed(dir))).toBe(6);
  });

  it("takes a flipped bit of the format for damage, and not for a newer format", () => {
    const dir = folder();
    const store = open(dir);
    put(store, "a");
    store.close();
    setFormat(dir, 7);
    expect(() => open(dir, { recovery: "strict" })).toThrow("wrong format number");
    expect(open(dir, { recovery: "salvage" }).tables.size("kv", "keys")).toBe(1);
    expect(formatOf(killed(dir))).toBe(6);
  });

  it("keeps its format when the start is refused", async () => {
    const dir = await damaged();
    setFormat(dir, 4);
    expect(() => open(dir, { recovery: "strict" })).toThrow("--recovery=strict refuses");
    expect(formatOf(dir)).toBe(4);
  });

  it("is marked as unflushed from before the first write until the final flush", () => {
    const dir = folder();
    const store = open(dir, { sync: "off" });
    store.beginLife(1);
    expect(isUnflushed(dir)).toBe(true);
    put(store, "a");
    expect(isUnflushed(dir)).toBe(true);
    store.close();
    expect(isUnflushed(dir)).toBe(false);
  });

  it("stays marked as unflushed until the node has taken its new name", () => {
    const first = folder();
    open(first, { sync: "off" }).beginLife(1);
    const dir = killed(first);
    {
      using store = disposable(open(dir));
      store.beginLife(2);
    }
    const store = open(dir);
    store.beginLife(3);
    expect(isUnflushed(dir)).toBe(true);
    put(store, "a");
    expect(isUnflushed(dir)).toBe(false);
  });

  it("counts the purges after the damage as missed by the held rows", async () => {
    const { held } = restoredOf(open(await damaged()));
    expect(held).toMatchObject(["in the snapshot", "before", "after"].map((key) => ({ key, lastPurge: 0 })));
  });

  describe.each(["rebuild", "truncate", "salvage"] as const)("after %s", (recovery) => {
    it("has set all intact rows aside, also those of the snapshot", async () => {
      const dir = await damaged();
      const [copy] = /(?<=intact rows is in )[^:]+/.exec(open(dir, { recovery }).lines.join())!;
      const rows = (await readLog(join(dir, copy))).flatMap(({ mutations }) => mutations);
      expect(rows.map(({ key }) => key)).toEqual(["in the snapshot", "before", "purges", "after"]);
    });
  });
});
