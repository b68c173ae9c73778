/** A log in a directory of its own: no start loses it, whichever directory it is given. */
import { cpSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { deleteOuterLog } from "../../../main/lab/disks/outer-log.ts";
import { FaultyDisk } from "../../../main/storage/disk/faulty-disk.ts";
import { RealDisk } from "../../../main/storage/disk/real-disk.ts";
import { NodeStore, type NodeStoreOptions } from "../../../main/storage/node-store.ts";
import { storeLayout } from "../../../main/kinds/store/storage/layout.ts";
import { asNodeId } from "../../../shared/ids.ts";
import { temporaryDir } from "../lab/temporary.ts";

let root: string;
beforeEach(() => void (root = temporaryDir()));
const at = (...names: string[]) => join(root, ...names);

const open = (logDir: string | undefined, more: Partial<NodeStoreOptions> = {}) =>
  new NodeStore({
    ...storeLayout(asNodeId("A"), []),
    dataDir: at("data"),
    node: asNodeId("A"),
    cluster: "c",
    log: "file",
    snapshots: "file",
    sync: "commit",
    recovery: "truncate",
    segmentBytes: 16_384,
    logDir: logDir && at(logDir),
    disk: new FaultyDisk(new RealDisk()),
    now: Date.now,
    report: () => undefined,
    ...more,
  });

/** Starts, adds a row that fills half of a segment, and stops. Returns the number of rows that the start found. */
function live(logDir?: string, more: Partial<NodeStoreOptions> = {}): number {
  const store = open(logDir, more);
  const found = [...store.tables.rows("counter", "counters")].length;
  const mutations = [{ module: "counter", table: "counters", key: String(found).repeat(8_000), row: 1 }];
  store.commit({
    transactions: [{ clock: { A: found + 1 }, at: 1, mutations }],
    events: [],
    operations: [],
    clock: null,
  });
  store.close();
  return found;
}

const segmentsIn = (dir: string) => readdirSync(at(dir)).filter((name) => name.endsWith(".log"));

it("follows the flag, stays where it is without one, and is found after a move by hand", () => {
  expect([live(), live(), live("one"), live(), live("two")]).toEqual([0, 1, 2, 3, 4]);
  expect(segmentsIn("one")).toEqual([]);
  expect(segmentsIn("two").length).toBeGreaterThan(2);
  renameSync(at("two"), at("three"));
  expect(live("three")).toBe(5);
  expect([live(undefined, { log: "sqlite" }), live(), live("three")]).toEqual([6, 7, 8]);
});

it.each([undefined, "one", "other"])("is not begun anew when it is gone, with the directory %s", (logDir) => {
  live("one");
  renameSync(at("one"), at("unmounted"));
  expect(() => open(logDir)).toThrow(/^The log of .* is not there any more/);
  mkdirSync(at("one"));
  expect(() => open(logDir)).toThrow(/^The log of .* is not there any more/);
  expect([readdirSync(at("one")), existsSync(at("other"))]).toEqual([[], false]);
  rmSync(at("one"), { recursive: true });
  renameSync(at("unmounted"), at("one"));
  expect(live(logDir)).toBe(1);
});

it("counts as damage when it is gone and its link was deleted", () => {
  live("one");
  rmSync(at("one"), { recursive: true });
  rmSync(at("data", "log"));
  expect(() => open("one", { recovery: "strict" })).toThrow(/damaged/);
  expect(live("one")).toBe(0);
});

it("is not taken over by another data directory, node or process, nor exchanged for an old copy", () => {
  live("one");
  cpSync(at("one"), at("old"), { recursive: true });
  live("one");
  expect(() => open("old")).toThrow(/holds a log of A that does not belong to/);
  expect(() => open("one", { dataDir: at("new") })).toThrow(/holds a log of A that does not belong to/);
  expect(() => open("one", { dataDir: at("b"), node: asNodeId("B") })).toThrow(/belongs to the log of A/);
  expect(() => open("data")).toThrow(/a directory of its own/);
  const running = open("one");
  expect(() => open("one", { dataDir: at("new") })).toThrow(/^The log directory .* is in use/);
  running.close();
  expect(live("one")).toBe(2);
});

it("belongs to the original of a copied data directory, and follows one that is moved", () => {
  live("logs/c/A", { dataDir: at("lab/c/A") });
  cpSync(at("lab"), at("copy"), { recursive: true });
  for (const logDir of [undefined, "two"])
    expect(() => open(logDir, { dataDir: at("copy/c/A") })).toThrow(/is a copy of .*, and shares its log/);
  deleteOuterLog(at("copy/c/A"));
  renameSync(at("lab"), at("moved"));
  expect(live(undefined, { dataDir: at("moved/c/A") })).toBe(1);
  expect(() => open(undefined, { dataDir: at("copy/c/A") })).toThrow(/is a copy of .*moved/);
  deleteOuterLog(at("moved/c/A"));
  expect(readdirSync(at("logs"))).toEqual([]);
});

it.each(["write", "sync", "rename"] as const)("is whole after a move in which any %s fails", (operation) => {
  for (let nth = 1; nth <= 5; nth += 1) {
    root = temporaryDir();
    expect([live("one"), live("one"), live("one")]).toEqual([0, 1, 2]);
    const disk = new FaultyDisk(new RealDisk());
    disk.arm({ kind: "fail", operation, nth, lasts: "once" });
    try {
      open("two", { disk }).close();
    } catch {
      // The next start must find everything.
    }
    expect(live(nth % 2 === 0 ? "two" : undefined)).toBe(3);
  }
});
