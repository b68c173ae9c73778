/**
 * What a start promises beside its modes: older snapshots, torn tails, replay without effects, schema versions, progress,
 * owners.
 */
import { describe, expect, it } from "vitest";
import type { Disk } from "../../../../main/storage/disk/disk.ts";
import { MemoryDisk } from "../disk/memory-disk.ts";
import { FileLogSource } from "../../../../main/storage/log/file-log-source.ts";
import { MemoryLogSource } from "../../../../main/storage/log/memory-log.ts";
import { recover, recovery } from "../../../../main/storage/recovery/recover.ts";
import { RecoveryError } from "../../../../main/storage/recovery/recovery-error.ts";
import type { RecoveryProgress } from "../../../../main/storage/recovery/recovered.ts";
import { MemorySnapshotStore } from "../../../../main/storage/snapshots/memory-snapshot-store.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import type { Module } from "../../../../shared/node/tables/module.ts";
import { Schema } from "../../../../shared/node/tables/schema.ts";
import { flip, flipInTransaction, removeFile, tearLastAppend } from "./damages.ts";
import {
  isToRebuild,
  refill,
  dataDir,
  filesOf,
  optionsOn,
  owner,
  schema,
  start,
  transaction,
  write,
  written,
} from "./place.ts";

const killedThere = (): never => {
  throw new Error("killed");
};
const noCalls = (): never => {
  throw new Error("called during a replay");
};
const moduleOf = (version: number, migrations: Module["migrations"] = []): Module => ({
  name: "things",
  version,
  tables: ["items"],
  reducers: { make: { takes: [], run: noCalls } },
  queries: { all: { takes: [], run: noCalls } },
  migrations,
});

function writeThings(disk: Disk, version: number): void {
  const { log, tables } = start(disk, "strict", { schema: new Schema([moduleOf(version)]) });
  const mutations = [{ module: "things", table: "items", key: `of ${version}`, row: { version } }];
  log.append([{ clock: { "node-1": log.last + 1 }, at: 1, mutations }], "synced");
  tables.applyAll({ mutations });
  log.close();
}

describe("a replay", () => {
  it("calls no reducer and no query, and brings older rows up to date", () => {
    const disk = new MemoryDisk();
    writeThings(disk, 1);
    const upgrade = {
      to: 2,
      about: "things have a colour",
      migrate: ({ row, ...rest }: { row: unknown }) => [
        { ...rest, row: { ...(row as object), colour: "grey" } },
      ],
    } as unknown as Module["migrations"][number];
    const newer = new Schema([moduleOf(2, [upgrade])]);
    const node = start(disk, "strict", { schema: newer });
    expect(node.tables.row("things", "items", "of 1")).toEqual({ version: 1, colour: "grey" });
    expect(node.lines).toEqual([
      "Replayed 1 transaction from the log; 1 row of older versions brought up to date.",
    ]);
    expect([node.versions, node.log.versions]).toEqual([{ things: 2 }, { things: 2 }]);
    node.log.close();
    const again = start(disk, "strict", { schema: newer });
    expect(again.tables.digest()).toBe(node.tables.digest());
  });

  it("is refused for rows of a newer version, with nothing changed, in every mode", () => {
    const disk = new MemoryDisk();
    writeThings(disk, 1);
    writeThings(disk, 1);
    const newer = new MemoryDisk();
    writeThings(newer, 2);
    const files = filesOf(newer);
    for (const mode of ["strict", "truncate", "salvage", "rebuild"] as const) {
      expect(() => start(newer, mode, { schema: new Schema([moduleOf(1)]) })).toThrow(/version 2.* up to 1/);
    }
    expect(filesOf(newer)).toEqual(files);
  });

  it("can be watched, and comes to the same", () => {
    const source = new MemoryLogSource(owner);
    const snapshots = new MemorySnapshotStore(owner);
    const options = { ...optionsOn(new MemoryDisk(), "strict"), source, snapshots };
    const node = recover(options);
    const writeAtOnce = (count: number) => {
      const all = Array.from({ length: count }, (_, n) => transaction(node.log.last + 1 + n));
      node.log.append(all, "written");
      for (const each of all) node.tables.applyAll(each);
    };
    writeAtOnce(12_000);
    const writer = snapshots.begin({
      position: 12_000,
      clock: {},
      at: 0,
      versions: schema.versions,
      index: 12_000,
    });
    writer.add([...node.tables.rowsBeside([])]);
    writer.finish();
    writeAtOnce(50);
    const steps = recovery(options);
    const seen: RecoveryProgress[] = [];
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) seen.push(step.value);
    expect(seen).toEqual([
      { position: 12_000, rows: 4, transactions: 0 },
      { position: 12_020, rows: 4, transactions: 20 },
      { position: 12_040, rows: 4, transactions: 40 },
    ]);
    expect(step.value.tables.digest()).toBe(node.tables.digest());
  });
});

describe("what lay before", () => {
  it("does not come back from what was set aside", () => {
    const disk = written(12, [4]);
    flipInTransaction(disk, 6);
    const node = start(disk, "truncate");
    write(node, 3);
    node.log.close();
    // The snapshot that took the log's place is lost too: what is before it is known to be missing, not taken for whole.
    flip(disk, "snapshots/000000000012.snapshot", 300);
    expect(() => start(disk, "strict")).toThrow(RecoveryError);
    const salvaged = start(disk, "salvage");
    expect(salvaged.damage).toMatchObject([{ after: 4, before: 13 }]);
    expect(salvaged.position).toBe(15);
  });

  it("is set aside by the next start when this one is killed before it got to that", () => {
    const disk = written(12);
    flipInTransaction(disk, 6);
    const options = optionsOn(disk, "truncate");
    const { source } = options;
    const killed = {
      kind: source.kind,
      owner,
      scan: (after: number) => source.scan(after),
      scanThrough: (after: number) => source.scanThrough(after),
      open: (after: number) => source.open(after),
      setAside: killedThere,
    };
    expect(() => recover({ ...options, source: killed })).toThrow("killed");
    const node = start(disk, "strict");
    expect(node.lines[0]).toBe(
      "An earlier start was interrupted while it set a damaged log aside; this start finished that.",
    );
    expect([node.log.first, node.log.last]).toEqual([13, 12]);
    expect(node.tables.index).toBe(12);
  });

  it("keeps the clock and the numbers of a snapshot that is damaged, though nothing else has them", () => {
    const disk = written(12, [4, 12]);
    for (const name of disk.list(`${dataDir}/log`).slice(1)) removeFile(disk, `log/${name}`);
    flip(disk, "snapshots/000000000012.snapshot", 300);
    const node = start(disk, "truncate");
    expect(node.clock).toEqual({ "node-1": 12 });
    expect(node.tables.index).toBe(12);
  });

  it.each([1, 0])(
    "is not taken for all there was where only a damaged snapshot knows of more",
    (segments) => {
      const disk = written(12, [1, 12]);
      for (const name of disk.list(`${dataDir}/log`).slice(segments)) removeFile(disk, `log/${name}`);
      flip(disk, "snapshots/000000000012.snapshot", 300);
      expect(() => start(disk, "strict")).toThrow(/000000000012\.snapshot was taken at 12.* to 12 are lost/);
      const node = start(disk, "salvage");
      expect(node.damage).toMatchObject([{ kind: "gap", before: 13 }]);
      expect(node.position, "a number stands for one transaction for ever").toBeGreaterThan(12);
      node.log.close();
      expect(start(disk).position).toBe(node.position);
    },
  );

  it("keeps its clock and its numbers, though it is given up", () => {
    const disk = written(12);
    flipInTransaction(disk, 3);
    const node = start(disk, "truncate");
    expect(node.clock).toEqual({ "node-1": 12 });
    expect(node.tables.index).toBe(12);
    expect(node.position).toBe(12);
    node.log.close();
    expect(start(disk).tables.index).toBe(12);
  });

  it("is refused when it is another node's, with nothing changed", () => {
    const disk = written(5);
    const files = filesOf(disk);
    const other = { node: asNodeId("node-2"), cluster: "demo" };
    const source = new FileLogSource({ disk, dataDir, owner: other, segmentBytes: 8_192 });
    expect(() => recover({ ...optionsOn(disk, "salvage"), source })).toThrow(/node-1/);
    expect(filesOf(disk)).toEqual(files);
    expect(owner.node).toBe("node-1");
  });
});

describe("a node to be rebuilt", () => {
  it("stays one through restarts until its core has told the others", () => {
    const disk = written(12);
    removeFile(disk, "log/00000002.log");
    const node = start(disk, "rebuild");
    expect(isToRebuild(node)).toBe(true);
    expect([...node.tables.rowsBeside(["node"])]).toEqual([]);
    node.log.close();
    for (const mode of ["strict", "rebuild"] as const) {
      const again = start(disk, mode);
      expect(isToRebuild(again)).toBe(true);
      again.log.close();
    }
    const told = start(disk);
    const mutations = [{ module: "node", table: "self", key: "rebuild", row: undefined }];
    told.log.append([{ clock: { "node-1": 13 }, at: 1, mutations }], "synced");
    told.log.close();
    expect(isToRebuild(start(disk))).toBe(false);
  });

  it("asks with what is left of its tables whether there is anybody", () => {
    const disk = written(12);
    flipInTransaction(disk, 6);
    const asked: unknown[] = [];
    const hasPeers = (tables: { row(...of: [string, string, string]): unknown }) => {
      asked.push(tables.row("node", "self", "incarnation"));
      return false;
    };
    expect(() => start(disk, "rebuild", { refill: { ...refill, hasPeers } })).toThrow(
      "no other node is known",
    );
    expect(asked).toEqual([6]);
  });

  it("is refused when nodes of its kind cannot refill each other", () => {
    const disk = written(12);
    flipInTransaction(disk, 6);
    expect(() => start(disk, "rebuild", { refill: undefined })).toThrow("cannot resync from other nodes");
    expect(start(disk, "truncate", { refill: undefined }).tables.row("node", "self", "incarnation")).toBe(2);
  });
});

describe("data that lacks a transaction", () => {
  it("is marked with the last purge before the damage", () => {
    for (const cause of ["truncate", "salvage"] as const) {
      const disk = new MemoryDisk();
      const { log } = start(disk);
      for (let last = 1; last <= 5; last++) {
        const mutations = [
          ...transaction(last).mutations,
          { module: "node", table: "self", key: "purges", row: { last } },
        ];
        log.append([{ ...transaction(last), mutations }], "synced");
      }
      log.close();
      flipInTransaction(disk, 3);
      start(disk, cause).log.close();
      expect(start(disk).tables.row("node", "self", "refill")).toEqual({ cause, lastPurge: 2 });
    }
  });
});

describe("the facts of a start", () => {
  it("have the snapshot, and the transactions after it", () => {
    expect(start(written(10, [4])).recovery).toEqual({
      replay: {
        log: "file",
        transactions: 6,
        first: 5,
        last: 10,
        snapshot: { position: 4, rows: expect.any(Number) },
      },
    });
  });

  it("have a torn last append, which is no damage", () => {
    const disk = written(10);
    tearLastAppend(disk);
    const { recovery: facts, position } = start(disk);
    expect(facts).toEqual({
      replay: {
        log: "file",
        transactions: position,
        first: 1,
        last: position,
        tornBytes: expect.any(Number),
      },
    });
  });

  it.each([
    ["truncate", { transactions: 5, last: 5 }, 4],
    ["salvage", { transactions: 9, last: 10 }, 0],
  ] as const)("have the lost transaction, and what %s has kept", (mode, kept, discarded) => {
    const disk = written(10);
    flipInTransaction(disk, 6);
    expect(start(disk, mode).recovery).toEqual({
      replay: { log: "file", first: 1, ...kept },
      damage: { mode, lost: [{ first: 6, last: 6 }], discarded },
    });
  });
});
