/**
 * The kinds of store in which a node keeps its log and its snapshots. node.db says which kinds are in force, so that a
 * node that is started with other kinds finds its data and moves it (./kind-change).
 *
 * Snapshots of kind "memory" are gone with the process. But a log on disk still needs the snapshot that it begins
 * after, wherever that lies: this is its `base`. A log in memory has no base on disk.
 */
import { join } from "node:path";
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { LogKind, SnapshotKind } from "../../shared/contract/storage.ts";
import type { TimeMs } from "../../shared/ids.ts";
import type { Position } from "../../shared/node/tables/types.ts";
import type { Disk } from "./disk/disk.ts";
import { FileLogSource } from "./log/file-log-source.ts";
import { logFolder, segmentNumbers } from "./log/segment-files.ts";
import { MemoryLogSource } from "./log/memory-log.ts";
import { SqliteLogSource } from "./log/sqlite-log-source.ts";
import type { NodeSql } from "./node-sql.ts";
import type { NodeMeta } from "./node-meta.ts";
import type { LogOwner, LogSource } from "./log/transaction-log.ts";
import { FileSnapshotStore } from "./snapshots/file-snapshot-store.ts";
import { MemorySnapshotStore } from "./snapshots/memory-snapshot-store.ts";
import type { SnapshotStore } from "./snapshots/snapshot-store.ts";
import { SqliteSnapshotStore } from "./snapshots/sqlite-snapshot-store.ts";

/** The kinds in force at a start: the kind of the log, and the kind of the snapshots that the log begins after. */
export interface StartKinds {
  readonly log: LogKind;
  readonly base: SnapshotKind;
}

export interface Stores {
  readonly source: LogSource;
  readonly snapshots: SnapshotStore;
}

export interface StoreContext {
  readonly sql: NodeSql;
  readonly disk: Disk;
  readonly dataDir: string;
  readonly owner: LogOwner;
  readonly now: () => TimeMs;
  /** How far the log in files is known to have reached. */
  readonly reached?: Position;
  /** How far the log in node.db is known to have reached (./reached-file). */
  readonly reachedInDatabase?: Position;
  /**
   * Called when node.db has lost its newest commits, its clock among them. `known` holds the timestamps that the node
   * is known to have used.
   */
  readonly onShort?: (known: VectorClock) => void;
  /** Copies node.db's write-ahead log, parts of which SQLite skipped. Returns a sentence for each copy. */
  readonly keepWal?: () => readonly string[];
  /** Full size of a segment of a log in files. */
  readonly segmentBytes?: number | undefined;
  /** Called when nothing in the database may be acknowledged any more. */
  readonly onBroken: (error: unknown) => void;
}

export function storesOf(kinds: StartKinds, context: StoreContext): Stores {
  const snapshots = snapshotsOf(kinds.base, context);
  const onShort = () => context.onShort?.(snapshots.list()[0]?.clock ?? {});
  return { source: logSourceOf(kinds.log, context, onShort), snapshots };
}

function logSourceOf(kind: LogKind, context: StoreContext, onShort: () => void): LogSource {
  const { sql, disk, dataDir, owner, now, segmentBytes, reached, reachedInDatabase, keepWal } = context;
  switch (kind) {
    case "sqlite":
      return new SqliteLogSource({
        database: sql.database,
        disk: sql,
        owner,
        reached: reachedInDatabase,
        onShort,
        keepWal,
      });
    case "file":
      return new FileLogSource({ disk, dataDir, owner, now, segmentBytes, reached });
    case "memory":
      return new MemoryLogSource(owner);
  }
}

export function snapshotsOf(kind: SnapshotKind, context: StoreContext): SnapshotStore {
  const { sql, disk, dataDir, owner, now, onBroken } = context;
  switch (kind) {
    case "sqlite":
      return new SqliteSnapshotStore({ database: sql.database, disk: sql, owner, onBroken });
    case "file":
      return new FileSnapshotStore({ disk, dataDir, owner, now });
    case "memory":
      return new MemorySnapshotStore(owner);
  }
}

/** The kinds in force at the next start, for a node that is to use these kinds and has started with `before` now. */
export function startKindsFor(log: LogKind, snapshots: SnapshotKind, before: StartKinds | null): StartKinds {
  if (log === "memory") return { log, base: "memory" };
  if (snapshots !== "memory") return { log, base: snapshots };
  return { log, base: before === null || before.base === "memory" ? log : before.base };
}

export const isSame = (a: StartKinds, b: StartKinds) => a.log === b.log && a.base === b.base;

/**
 * Finds a log that lies there although node.db does not say so, as after node.db was lost. Null when there is none; an
 * empty folder does not count.
 */
export function foundKinds({ disk, dataDir }: Pick<StoreContext, "disk" | "dataDir">): StartKinds | null {
  const isThere = segmentNumbers(disk, join(dataDir, logFolder)).length > 0;
  return isThere ? { log: "file", base: "file" } : null;
}

const kindsName = "kinds";

/** Returns null when the node has not used any kinds yet. */
export function readKinds(meta: NodeMeta): StartKinds | null {
  const text = meta.get(kindsName);
  return text === undefined ? null : (JSON.parse(text) as StartKinds);
}

/** Runs within the caller's transaction. */
export const writeKinds = (meta: NodeMeta, kinds: StartKinds) => meta.put(kindsName, JSON.stringify(kinds));
