/**
 * Opens node.db and reads everything that a start needs from it, so that damage is found now and not later. If SQLite
 * cannot read the file, or must not write to it any more, a new database takes its place (./rescue), and that one is
 * opened.
 */
import { basename, join } from "node:path";
import Database from "better-sqlite3";
import type { TimeMs } from "../../shared/ids.ts";
import { merge, type VectorClock } from "../../shared/clock/vector-clock.ts";
import { raised } from "./clocks/raised.ts";
import { SqliteClockStore } from "./clocks/sqlite-clock-store.ts";
import { checkHeader, checkNoted, checkOldFormat, databaseDamage } from "./database-damage.ts";
import { finishSwap } from "./database-swap.ts";
import { KeptFiles } from "./kept-files.ts";
import { type DirectoryLock, lockDirectory } from "./directory-lock.ts";
import type { Disk } from "./disk/disk.ts";
import { readWhole, replaceWhole } from "./disk/whole-file.ts";
import { type LogPlaceOptions, type PlacedLog, placeLog } from "./log-directory.ts";
import {
  closeUntouched,
  databasePath,
  explain,
  firstFormatWithLog,
  growLog,
  makeDataDirectory,
  type OpenedDatabase,
  openNodeDatabase,
  openNodeDatabaseForReading,
  type Owner,
  removeDatabase,
} from "./node-database.ts";
import { type Memory, type MemoryOptions, openingMemory } from "./node-memory.ts";
import { NodeMeta } from "./node-meta.ts";
import { NodeSql } from "./node-sql.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { NodeTrace, type TraceLimits } from "./node-trace.ts";
import { ReachedFile } from "./reached-file.ts";
import type { RecoveryProgress } from "./recovery/recovered.ts";
import { canResync, noRoom, roomFor } from "./recovery/room.ts";
import { isCausedByFullDisk, isFull } from "./refused-access.ts";
import { rescue } from "./rescue.ts";
import { setAsideDirectory } from "./set-aside.ts";
import { copiedBytesMax, vacuum } from "./shrinking/vacuum.ts";
import { assertRestored } from "./unfinished-restore.ts";
import { readKinds } from "./node-kinds.ts";

export interface OpeningOptions extends MemoryOptions, TraceLimits, Pick<LogPlaceOptions, "logDir"> {
  /** Full size of one segment when the log is kept in files. */
  readonly segmentBytes?: number | undefined;
  /** Receives a sentence about each problem that the store survived. */
  readonly report: (line: string) => void;
}

export interface OpenedNode {
  readonly lock: DirectoryLock;
  readonly sql: NodeSql;
  readonly meta: NodeMeta;
  readonly clocks: SqliteClockStore;
  readonly trace: NodeTrace;
  readonly memory: Memory;
  readonly reached: ReachedFile;
  /** Null when the log is in memory, where nobody can remove it. */
  readonly kept: KeptFiles | null;
  /** `report` is called when nothing in the database may be acknowledged any more. */
  readonly broken: { report(error: unknown): void };
}

/**
 * Works in steps, so that the host can answer requests in between. When it throws NodeStoreError, LogError,
 * SnapshotError, SchemaError or RecoveryError, the directory is unlocked and no file of the node was changed.
 */
export function* opening(options: OpeningOptions): Generator<RecoveryProgress, OpenedNode> {
  const { disk, dataDir, now } = options;
  makeDataDirectory(dataDir);
  const locks = [lockDirectory(dataDir)];
  const lock = { release: () => locks.forEach((each) => each.release()) };
  let placed: PlacedLog | undefined;
  try {
    assertRestored(dataDir);
    const swapped = finishSwap(disk, dataDir, now());
    placed = placeLog(options);
    if (placed.lock !== null) locks.push(placed.lock);
    const before = [...swapped, ...placed.lines];
    try {
      return withLines(before, yield* open(options, lock));
    } catch (error) {
      const damage = databaseDamage(error);
      if (damage === null) throw error;
      const done = rescue(options, damage);
      return withLines([...before, ...done], asRescued(yield* open(options, lock)));
    }
  } catch (error) {
    placed?.undo?.();
    lock.release();
    throw error;
  }
}

function withLines(before: readonly string[], opened: OpenedNode): OpenedNode {
  if (before.length === 0) return opened;
  const { memory } = opened;
  return { ...opened, memory: { ...memory, lines: [...before, ...memory.lines], isUnusual: true } };
}

function asRescued(opened: OpenedNode): OpenedNode {
  const { memory } = opened;
  const replay = { ...memory.recovery.replay, isDatabaseDamaged: true } as const;
  return { ...opened, memory: { ...memory, recovery: { ...memory.recovery, replay } } };
}

function* open(options: OpeningOptions, lock: DirectoryLock): Generator<RecoveryProgress, OpenedNode> {
  const reached = new ReachedFile(options.dataDir);
  // Somebody moved the database away so that the node begins anew.
  if (!options.disk.exists(databasePath(options.dataDir))) reached.forget();
  checkHeader(options.dataDir);
  const { database, format, isNew } = openOrReplaceUnused(options);
  let sql: NodeSql | undefined;
  let memory: Memory | undefined;
  try {
    checkNoted(options.dataDir, database);
    const writing = new NodeSql(database, options.disk);
    sql = writing;
    const { node, cluster, dataDir, disk, now, segmentBytes, recovery } = options;
    const broken: OpenedNode["broken"] = { report: () => undefined };
    const onBroken = (error: unknown) => broken.report(error);
    const meta = new NodeMeta(database);
    meta.get("life");
    checkOldFormat(format, meta);
    const clocks = new SqliteClockStore(database, recovery === "strict" ? "leave" : "set-aside");
    clocks.has(node);
    const trace = new NodeTrace(database, node, options);
    trace.operations();
    const onShort = (known: VectorClock) => {
      const clock = merge(merge(clocks.load(node) ?? {}, trace.newestClock() ?? {}), known);
      writing.transact(true, () => clocks.save(node, raised(clock, node)));
    };
    const keepWal = () => copyOfWal(disk, dataDir, now());
    const owner = { node, cluster };
    const context = { sql, disk, dataDir, owner, now, segmentBytes, onBroken, onShort, keepWal };
    memory = yield* openingMemory(options, sql, format, context, reached);
    growLog(database);
    const shortened = vacuum(sql, copiedBytesMax.starting, options.report);
    const kept = memory.source.kind === "memory" ? null : new KeptFiles(dataDir, database, disk.kept);
    if (shortened !== null) kept?.shortened(shortened);
    return { lock, sql, meta, clocks, trace, memory, reached, kept, broken };
  } catch (error) {
    // A database that this start has made names it as the owner, and would keep the rightful one out.
    const isUnused = isNew && holdsNoData(database);
    if (sql === undefined) closeUntouched(database);
    else sql.close(closeUntouched);
    if (isUnused) removeDatabase(database.name);
    const { refill } = options;
    if (memory !== undefined && refill?.mustAskPeers(memory.tables) === true && isCausedByFullDisk(error))
      throw noRoom(error, roomFor(memory.tables), canResync(refill, memory.tables));
    if (error instanceof Error && isFull(error.cause)) throw explain(error.cause, options.dataDir);
    throw error instanceof Database.SqliteError ? explain(error, database.name) : error;
  }
}

/** A start that was killed before its refusal has left a database that names the wrong owner, and holds no data. */
function openOrReplaceUnused(owner: Owner): OpenedDatabase {
  try {
    return openNodeDatabase(owner);
  } catch (error) {
    if (!(error instanceof NodeStoreError && error.kind.startsWith("other_"))) throw error;
    const found = openNodeDatabaseForReading(owner.dataDir)!;
    const isUnused = holdsNoData(found);
    found.close();
    if (!isUnused) throw error;
    removeDatabase(found.name);
    return openNodeDatabase(owner);
  }
}

/**
 * Data counts only from the commit that names the kinds of store (./kind-change). Older formats have no such commit,
 * and a database that has seen a life can lack it only through damage.
 */
function holdsNoData(database: Database.Database): boolean {
  try {
    const meta = new NodeMeta(database);
    const isCurrent = (database.pragma("user_version", { simple: true }) as number) >= firstFormatWithLog;
    return isCurrent && readKinds(meta) === null && meta.get("life") === undefined;
  } catch {
    return false;
  }
}

/**
 * Copies the write-ahead log. SQLite skips everything from the first frame with a wrong checksum, and the next commit
 * writes over it.
 */
function copyOfWal(disk: Disk, dataDir: string, at: TimeMs): readonly string[] {
  const wal = `${databasePath(dataDir)}-wal`;
  if (!disk.exists(wal)) return [];
  const folder = setAsideDirectory(disk, dataDir, "write-ahead-log", at);
  const name = `${folder}/${basename(wal)}`;
  replaceWhole(disk, join(dataDir, name), readWhole(disk, wal));
  return [`A copy of the write-ahead log of node.db, as it was found, was kept as ${name}.`];
}
