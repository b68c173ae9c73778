/**
 * Starts a node whose node.db SQLite cannot read completely: the file is set aside as a whole, and a new one is begun.
 *
 * What goes into the new one depends on the recovery mode, as with a damaged log (./recovery):
 *
 * - `strict` refuses.
 * - `truncate` and `salvage` keep what can still be read: the newest whole snapshot, and the transactions of the log
 *   that pass their checksums.
 * - `rebuild` keeps the same as `salvage`, but out of use until the others have refilled the node.
 *
 * When all rows can still be read, because only the trace or something similar is damaged, every mode but `strict`
 * keeps them all. A log in files stays where it is.
 *
 * Nothing says whether a clock that can be read is the newest one. So the node continues from the highest timestamps
 * that it is known to have used, with its own counter a million higher. The positions of the log and of its entries
 * skip numbers in the same way when nobody knows how far they went.
 */
import { statSync } from "node:fs";
import { merge, type VectorClock } from "../../shared/clock/vector-clock.ts";
import { Tables } from "../../shared/node/tables/tables.ts";
import type { Position } from "../../shared/node/tables/types.ts";
import { finish } from "../../shared/work.ts";
import { raised, skippedNumbers } from "./clocks/raised.ts";
import { SqliteClockStore } from "./clocks/sqlite-clock-store.ts";
import { DamagedDatabase } from "./damaged-database.ts";
import { decideSwap, finishSwap, unfinishedPath } from "./database-swap.ts";
import { FileLogSource } from "./log/file-log-source.ts";
import { SqliteLogSource } from "./log/sqlite-log-source.ts";
import { scanTables } from "./log/sqlite-scan.ts";
import { hasLogTables, logTable } from "./log/sqlite-tables.ts";
import { LogError, type LogScan } from "./log/transaction-log.ts";
import { databasePath, openNodeDatabase } from "./node-database.ts";
import { foundKinds, type StartKinds, writeKinds } from "./node-kinds.ts";
import type { MemoryOptions } from "./node-memory.ts";
import { NodeMeta } from "./node-meta.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { ReachedFile } from "./reached-file.ts";
import { type Base, readBase } from "./recovery/base.ts";
import { isLoss } from "./recovery/describe.ts";
import { copyIntact, intactTransactions } from "./recovery/intact-copy.ts";
import { damageBehind, isGivenUp } from "./recovery/recover.ts";
import { RecoveryError } from "./recovery/recovery-error.ts";
import { canResync, noRoom, roomFor, roomForUnread } from "./recovery/room.ts";
import { isCausedByFullDisk } from "./refused-access.ts";
import { decide, freePosition, writeSnapshot } from "./recovery/settle.ts";
import { FileSnapshotStore } from "./snapshots/file-snapshot-store.ts";
import { MemorySnapshotStore } from "./snapshots/memory-snapshot-store.ts";
import { SnapshotError, type SnapshotStore } from "./snapshots/snapshot-store.ts";
import { SqliteSnapshotStore } from "./snapshots/sqlite-snapshot-store.ts";
import { unflushedName } from "./start-marks.ts";
import { damageIn } from "./log/damage.ts";

/** The contents with which the new node.db begins. */
interface Beginning {
  readonly kinds: StartKinds;
  /** Further rows of table `meta`, besides the owner and `kinds`. */
  readonly meta: readonly (readonly [string, string])[];
  readonly clock: VectorClock;
  /** Null when log and snapshots lie in files or in memory, and stay there. */
  readonly memory: {
    readonly tables: Tables;
    readonly position: Position;
    readonly index: number;
    readonly at: number;
  } | null;
  readonly lines: readonly string[];
}

/**
 * Returns what was done, one sentence for each step. When it throws RecoveryError, NodeStoreError, LogError,
 * SnapshotError or SchemaError, nothing was changed.
 */
export function rescue(options: MemoryOptions, reason: string): string[] {
  const { dataDir, disk, now } = options;
  const damaged = `The error is: ${reason}.`;
  const { clock, lines } = prepare(options, damaged);
  decideSwap(disk, dataDir);
  const own = clock[options.node];
  const counted =
    own === undefined
      ? "Its vector clock cannot be read: the node learns from its peers how far it had counted."
      : `The vector clock goes on from the newest timestamps that are known, with the node's own counter raised to ${own}.`;
  return [`node.db is damaged. ${damaged}`, ...lines, counted, ...finishSwap(disk, dataDir, now())];
}

/** Leaves the new database under another name. */
function prepare(options: MemoryOptions, damaged: string): Beginning {
  const { dataDir, node, recovery, refill } = options;
  let old: DamagedDatabase | undefined;
  const needs: Needs = {
    roomBytes: roomForUnread(statSync(databasePath(dataDir)).size),
    mayResync: canResync(refill, new Tables(0)),
  };
  try {
    old = new DamagedDatabase(options, recovery !== "strict");
    const found = beginningOf(options, old, damaged, needs);
    const beginning = { ...found, clock: raised(found.clock, node) };
    make(options, beginning);
    return beginning;
  } catch (error) {
    if (!isCausedByFullDisk(error)) throw error;
    unfinishedPath(dataDir);
    throw noRoom(error, needs.roomBytes, needs.mayResync);
  } finally {
    old?.close();
  }
}

/** What to say if the disk is full. It is corrected when the rows have been read. */
interface Needs {
  roomBytes: number;
  mayResync: boolean;
}

function beginningOf(options: MemoryOptions, old: DamagedDatabase, damaged: string, needs: Needs): Beginning {
  if (options.recovery === "strict") throw refusal("strict", damaged);
  if (old.isOld) {
    throw new NodeStoreError(
      "damaged",
      `${databasePath(options.dataDir)} is damaged and has an older format, from which no data can be rescued; put a copy back, or move it away and let the node start empty. ${damaged} Nothing was changed.`,
    );
  }
  const kinds = old.kinds ?? foundKinds(options) ?? { log: "sqlite", base: "sqlite" };
  const isElsewhere = kinds.log === "memory" || (kinds.log === "file" && kinds.base === "file");
  return isElsewhere ? beside(options, old, kinds) : inside(options, old, kinds, damaged, needs);
}

const refusal = (why: "strict", damaged: string) =>
  new RecoveryError("node.db", why, [], [{ name: "node.db", message: damaged }]);

/** The log and the snapshots lie elsewhere: only the notes and the clock in node.db are lost. */
function beside(options: MemoryOptions, old: DamagedDatabase, kinds: StartKinds): Beginning {
  const own = new Set(["node", "cluster", "kinds"]);
  const meta = [...old.meta].filter(([name]) => !own.has(name));
  const logged = kinds.log === "file" ? clockOfFiles(options) : {};
  return { kinds, meta, clock: merge(old.clock, logged), memory: null, lines: [] };
}

/** Throws SchemaError for rows of another kind of node, before a new node.db names this one as their owner. */
function clockOfFiles({ disk, dataDir, node, cluster, now, schema }: MemoryOptions): VectorClock {
  const owner = { node, cluster };
  const snapshots = new FileSnapshotStore({ disk, dataDir, owner, now });
  const infos = snapshots.list();
  finish(readBase(snapshots, schema));
  snapshots.close();
  let clock = infos.reduce((all, info) => merge(all, info.clock), {});
  const source = new FileLogSource({ disk, dataDir, owner, now });
  for (const transaction of source.scan(infos[0]?.position ?? 0).sound()) {
    for (const mutation of transaction.mutations) schema.read(mutation, transaction.versions);
    clock = merge(clock, transaction.clock);
  }
  return clock;
}

/** The log or the snapshots lie in node.db: whatever is to be kept becomes a snapshot in the new one. */
function inside(
  options: MemoryOptions,
  old: DamagedDatabase,
  kinds: StartKinds,
  damaged: string,
  needs: Needs,
): Beginning {
  const { schema, recovery: mode } = options;
  const snapshots = snapshotsIn(options, old, kinds);
  const base = finish(readBase(snapshots, schema));
  const reached = kinds.log === "sqlite" ? new ReachedFile(options.dataDir).read() : 0;
  const scan = scanOf(options, old, kinds, base, reached);
  const damage = damageBehind(base, scan);
  const asked = { mode, what: "node.db", refill: options.refill };
  const broken = [{ name: "node.db", message: damaged }, ...base.broken];
  const kept = finish(decide(asked, { ...base, broken }, scan, damage));
  const repairedBytes = old.database === null ? 0 : statSync(old.database.name).size;
  needs.roomBytes = repairedBytes + roomFor(kept.tables, intactTransactions(snapshots, base, scan));
  needs.mayResync = canResync(options.refill, kept.tables);
  // If the end cannot be read, nobody knows how far the numbers went.
  const isEndLost = damage.some(({ before }) => before === null || before === reached + 1);
  const leap = isEndLost ? skippedNumbers : 0;
  const position = Math.max(freePosition(base, scan, damage), reached) + leap;
  const isEmpty = intactTransactions(snapshots, base, scan).take(1).toArray().length === 0;
  const copied =
    damage.some(isLoss) && !isEmpty
      ? [copyIntact(options, kinds.log, intactTransactions(snapshots, base, scan))]
      : [];
  snapshots.close();
  const { tables, clock, index, lines } = kept;
  return {
    kinds: { log: "sqlite", base: "sqlite" },
    meta: [...old.meta].filter(([name]) => name === "life" || name === unflushedName),
    clock: merge(old.clock, clock),
    memory: { tables, position, index: index + leap, at: kept.at ?? options.now() },
    lines: [
      ...base.broken.map(({ message }) => `${message} It is not used.`),
      ...lines,
      ...copied,
      `The log goes on after ${position}.`,
    ],
  };
}

function snapshotsIn(
  { disk, dataDir, node, cluster, now }: MemoryOptions,
  { database }: DamagedDatabase,
  { base }: StartKinds,
): SnapshotStore {
  const owner = { node, cluster };
  if (base === "file") return new FileSnapshotStore({ disk, dataDir, owner, now });
  if (base === "memory" || database === null) return new MemorySnapshotStore(owner);
  try {
    return new SqliteSnapshotStore({ database, owner, readOnly: true });
  } catch (error) {
    if (error instanceof SnapshotError && error.kind !== "damaged") throw error;
    return new MemorySnapshotStore(owner);
  }
}

function scanOf(
  { disk, dataDir, node, cluster, now }: MemoryOptions,
  { database }: DamagedDatabase,
  { log }: StartKinds,
  base: Base,
  reached: Position,
): LogScan {
  const owner = { node, cluster };
  const after = base.position;
  if (log === "file") return new FileLogSource({ disk, dataDir, owner, now }).scan(after);
  if (database === null) return lostLog(after);
  try {
    if (!hasLogTables(database)) return lostLog(after);
    const scan = scanTables(database, owner, after, reached);
    if (!isGivenUp(base, scan)) return scan;
    // Otherwise a later log existed, and is lost.
    return reached <= after ? { ...lostLog(after), damage: [] } : lostLog(after);
  } catch (error) {
    if (error instanceof LogError && error.kind !== "io") throw error;
    return lostLog(after);
  }
}

function lostLog(after: Position): LogScan {
  const damage = damageIn(logTable, "bad-header", after, `The table ${logTable} cannot be read at all.`);
  return { segments: [], damage: [damage], first: after + 1, last: after, sound: () => [] };
}

/** Makes the new database, complete and flushed, under another name. */
function make(options: MemoryOptions, { kinds, meta, clock, memory }: Beginning): void {
  const { dataDir, disk, node, cluster, schema } = options;
  const owner = { node, cluster };
  const { database } = openNodeDatabase(options, unfinishedPath(dataDir));
  try {
    database.pragma("synchronous = FULL");
    disk.gate("write", database.name);
    if (memory !== null) {
      const { tables, position, index, at } = memory;
      const snapshots = new SqliteSnapshotStore({ database, disk, owner });
      writeSnapshot(snapshots, tables, { position, clock, at, versions: schema.versions, index });
      snapshots.close();
      new SqliteLogSource({ database, disk, owner }).open(position).log.close();
    }
    const clocks = new SqliteClockStore(database);
    const notes = new NodeMeta(database);
    database.transaction(() => {
      for (const [name, value] of meta) notes.put(name, value);
      writeKinds(notes, kinds);
      if (clock[node] !== undefined) clocks.save(node, clock);
    })();
    disk.gate("sync", database.name);
    database.pragma("wal_checkpoint(TRUNCATE)");
  } finally {
    database.close();
  }
}
