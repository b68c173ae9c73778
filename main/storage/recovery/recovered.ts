/** Options and results of a recovery. */
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import type { RecoveryMode } from "../../../shared/contract/storage.ts";
import type { RecoveryFacts } from "../../../shared/events/names.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import type { Replay } from "../../../shared/node/tables/replay.ts";
import type { Schema } from "../../../shared/node/tables/schema.ts";
import type { Tables } from "../../../shared/node/tables/tables.ts";
import type { Position, SchemaVersions } from "../../../shared/node/tables/types.ts";
import type { RefillRules } from "../data-layout.ts";
import type { Damage, LogSource, OpenedLog, TransactionLog } from "../log/transaction-log.ts";
import type { Copied } from "../set-aside-log.ts";
import type { DamagedSnapshot, SnapshotInfo, SnapshotStore } from "../snapshots/snapshot-store.ts";

export interface RecoverOptions {
  readonly source: LogSource;
  readonly snapshots: SnapshotStore;
  readonly mode: RecoveryMode;
  readonly schema: Schema;
  readonly refill?: RefillRules | undefined;
  readonly now: () => TimeMs;
  /** Called when damage was found, before anything is changed. Throws when the disk may not be written to. */
  readonly assertWritable?: () => void;
  /**
   * Called before the node goes on without some transactions, with all that is intact.
   * Returns a sentence. When it throws, log and snapshots are unchanged.
   */
  readonly beforeLoss?: (intact: Iterable<Copied>) => string;
  /** The damaged thing, as the beginning of a sentence. By default "The transaction log". */
  readonly what?: string;
}

export interface RecoveryProgress {
  readonly position: Position;
  /** Rows read from a snapshot so far; `transactions` counts those replayed from the log. */
  readonly rows: number;
  readonly transactions: number;
}

/** What a start has read and repaired, as the event "recovered" has it. */
export type LogRecovery = Required<Pick<RecoveryFacts, "replay">> & Pick<RecoveryFacts, "damage">;

export interface Recovered {
  readonly tables: Tables;
  /** Position of the last transaction in the tables; the next one gets the number after it. */
  readonly position: Position;
  /** Versions of the rows in the tables, under which the log goes on. */
  readonly versions: SchemaVersions;
  /** Everything that the node has seen, discarded data included, so that it never uses a counter twice. */
  readonly clock: VectorClock;
  readonly log: TransactionLog;
  /** What was found and done, one sentence each. */
  readonly lines: readonly string[];
  /** Damage to the log, without torn tails. */
  readonly damage: readonly Damage[];
  readonly recovery: LogRecovery;
}

/** What a start has read. */
interface Read {
  readonly replay: Replay;
  readonly info: SnapshotInfo | null;
  readonly broken: readonly DamagedSnapshot[];
}

export function setBrokenAside(snapshots: SnapshotStore, broken: readonly DamagedSnapshot[]): string[] {
  return broken.map(
    ({ name, message }) => `${message} It is not used, and is kept as ${snapshots.setAside(name)}.`,
  );
}

export function result(
  { schema, source }: RecoverOptions,
  read: Read,
  tables: Tables,
  clock: VectorClock,
  { log, tornBytes }: OpenedLog,
  lines: readonly string[],
  damage: readonly Damage[],
): Recovered {
  log.setVersions(schema.versions);
  const { info, broken } = read;
  const { first, position: last, counts } = read.replay;
  const replay = {
    log: source.kind,
    transactions: counts.transactions,
    ...(first !== null && { first, last }),
    ...(info !== null && { snapshot: { position: info.position, rows: counts.rows } }),
    ...(tornBytes !== undefined && { tornBytes }),
    ...(broken.length > 0 && { damagedSnapshots: broken.length }),
  };
  return {
    tables,
    position: log.last,
    versions: schema.versions,
    clock,
    log,
    lines,
    damage,
    recovery: { replay },
  };
}

export const progressOf = ({ position, counts }: Replay): RecoveryProgress => ({
  position,
  rows: counts.rows,
  transactions: counts.transactions,
});
