/**
 * Loads a node's data from the disk. Files of old formats are upgraded, then damage is dealt with, then kinds of store
 * are changed. Each step reports in a sentence what it did.
 */
import type { LogKind, RecoveryMode, SnapshotKind, SyncPolicy } from "../../shared/contract/storage.ts";
import type { NodeId, TimeMs } from "../../shared/ids.ts";
import type { Tables } from "../../shared/node/tables/tables.ts";
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { DataLayout } from "./data-layout.ts";
import { assertWhole } from "./database-damage.ts";
import type { FaultyDisk } from "./disk/faulty-disk.ts";
import { type HeapRoom, LoadMeter } from "./heap/load-meter.ts";
import type { LogSource, TransactionLog } from "./log/transaction-log.ts";
import { forgetReached, readReached } from "./log-witness.ts";
import { firstFormatWithLog, nodeFormatVersion, raiseFormat } from "./node-database.ts";
import { changeKinds } from "./kind-change.ts";
import {
  foundKinds,
  isSame,
  readKinds,
  snapshotsOf,
  startKindsFor,
  type StartKinds,
  type StoreContext,
  type Stores,
  storesOf,
  writeKinds,
} from "./node-kinds.ts";
import { NodeMeta } from "./node-meta.ts";
import type { NodeSql } from "./node-sql.ts";
import type { ReachedFile } from "./reached-file.ts";
import { copyIntact } from "./recovery/intact-copy.ts";
import { recovery } from "./recovery/recover.ts";
import type { LogRecovery, Recovered, RecoveryProgress } from "./recovery/recovered.ts";
import type { SnapshotStore } from "./snapshots/snapshot-store.ts";
import type { Copied } from "./set-aside-log.ts";

export interface MemoryOptions extends DataLayout {
  readonly dataDir: string;
  readonly node: NodeId;
  readonly cluster: string;
  readonly log: LogKind;
  readonly snapshots: SnapshotKind;
  readonly sync: SyncPolicy;
  readonly recovery: RecoveryMode;
  readonly disk: FaultyDisk;
  readonly now: () => TimeMs;
  /** Without it, everything is loaded whatever its size. */
  readonly heap?: HeapRoom;
}

export interface Memory {
  readonly log: TransactionLog;
  readonly source: LogSource;
  /** Where new snapshots go. */
  readonly snapshots: SnapshotStore;
  readonly tables: Tables;
  /** The highest estimated size that the rows have had since the snapshot that was read. */
  readonly peakBytes: number;
  /** All that the node had seen when its last life ended, as far as the log says. */
  readonly clock: VectorClock;
  /** Nothing may be dropped from the log, because no snapshot on the disk replaces it. */
  readonly isLogKept: boolean;
  /** The snapshots that a start reads. They differ from `snapshots` when the log is kept. */
  readonly startSnapshots: SnapshotStore;
  /** What was done on the way, one sentence for each step. */
  readonly lines: readonly string[];
  /** True when a person should know about some of it. */
  readonly isUnusual: boolean;
  readonly recovery: LogRecovery;
}

const goneSentence =
  "The log was kept in memory, so this node lost its data when its process ended; the other nodes send back the copies that they have.";

/** Throws NodeStoreError, LogError, SnapshotError, SchemaError or RecoveryError. */
export function* openingMemory(
  options: MemoryOptions,
  sql: NodeSql,
  format: number,
  given: StoreContext,
  reachedFile: ReachedFile,
): Generator<RecoveryProgress, Memory> {
  const meta = new NodeMeta(sql.database);
  const isCurrent = format >= firstFormatWithLog && (readKinds(meta)?.log ?? "sqlite") === "sqlite";
  const reachedInDatabase = isCurrent ? reachedFile.read() : 0;
  const context = { ...given, reached: readReached(meta), reachedInDatabase };
  const put = (kinds: StartKinds) => () => {
    const isOther = kinds.log !== readKinds(meta)?.log;
    if (isOther) reachedFile.forget();
    sql.transact(true, () => {
      if (isOther) forgetReached(meta);
      writeKinds(meta, kinds);
    });
  };
  const lines: string[] = [];
  if (format < firstFormatWithLog) lines.push(upgradeOld(options, sql, meta, context, format));
  const stored = readKinds(meta);
  const from = stored ?? foundKinds(context);
  const to = startKindsFor(options.log, options.snapshots, from);
  const old = storesOf(from ?? to, context);
  const { recovery: mode, schema, refill, now } = options;
  const assertWritable = () => assertWhole(sql.database);
  const beforeLoss = (intact: Iterable<Copied>): string => copyIntact(options, old.source.kind, intact);
  const meter = new LoadMeter({ ...old, schema }, options.heap, options.rowBytes);
  const recovered = yield* recovery({ ...old, mode, schema, refill, now, assertWritable, beforeLoss }, meter);
  raiseFormat(sql);
  const found = { ...recovered, peakBytes: meter.peakBytes };
  if (from?.log === "memory" && meta.get("life") !== undefined) lines.push(goneSentence);
  if (from === null || isSame(from, to)) {
    if (stored === null) put(to)();
    return memoryOf(options, context, to, { ...found, ...old }, lines);
  }
  const change = changeKinds({ ...found, from, to, context, old, settle: put(to) });
  const done = [...lines, ...change.lines];
  return memoryOf(options, context, to, { ...found, ...change, lines: found.lines }, done);
}

function memoryOf(
  options: MemoryOptions,
  context: StoreContext,
  kinds: StartKinds,
  found: Recovered & Stores & Pick<Memory, "peakBytes">,
  before: readonly string[],
): Memory {
  const isApart = options.snapshots === "memory" && kinds.base !== "memory";
  return {
    ...found,
    snapshots: isApart ? snapshotsOf("memory", context) : found.snapshots,
    isLogKept: isApart,
    startSnapshots: found.snapshots,
    lines: [...before, ...found.lines],
    // One line is usual: it says what was read.
    isUnusual: before.length > 0 || found.lines.length > 1,
  };
}

/**
 * After this the log and snapshots are of kind "sqlite", whatever was asked for: changing the kind is a step of its
 * own.
 */
function upgradeOld(
  { upgrade, kind }: MemoryOptions,
  sql: NodeSql,
  meta: NodeMeta,
  context: StoreContext,
  format: number,
): string {
  if (upgrade === undefined) throw new Error(`node.db has format ${format}, which no ${kind} has written`);
  const snapshots = snapshotsOf("sqlite", context);
  const line = upgrade(sql, format, snapshots, () => {
    sql.database.exec(`PRAGMA user_version = ${nodeFormatVersion}`);
    writeKinds(meta, { log: "sqlite", base: "sqlite" });
  });
  snapshots.close();
  return line;
}
