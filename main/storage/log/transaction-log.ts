/**
 * A node's transaction log: all transactions in the order in which they happened. Nothing that was written is ever
 * changed.
 *
 * Guarantees of every kind of log:
 *
 * - `append` takes all of the transactions it is given. When it throws, none of them may be relied on.
 * - After `append(…, "synced")` they survive a power cut; after "written", only the end of the process.
 * - `read` returns exactly what was appended, in order, each transaction once. Data that fails its checksum is an error
 *   that says where, never a value.
 * - After a failed write or flush the log is closed for good. The kernel may have dropped the pages, and a second flush
 *   would report success for data that is gone (Rebello et al. 2020, "Can Applications Recover from fsync Failures?").
 *
 * A log of your own must pass `test/main/storage/log/log-contract.ts`.
 */
import type { LogKind } from "../../../shared/contract/storage.ts";
import type { Committed, Position, SchemaVersions, Transaction } from "../../../shared/node/tables/types.ts";
import type { NodeId } from "../../../shared/ids.ts";

/** The node and cluster to which a log belongs. */
export interface LogOwner {
  readonly node: NodeId;
  readonly cluster: string;
}

/** "synced": on the disk. "written": handed to the operating system. */
export type Durability = "synced" | "written";

export interface TransactionLog {
  /** Position of the first transaction that can still be read; `last + 1` when there is none. */
  readonly first: Position;
  /** Position of the newest transaction. */
  readonly last: Position;
  /** Everything up to here survives a power cut. */
  readonly durable: Position;
  /** Number of transactions that can be read. */
  readonly count: number;
  /** Space that the log takes. */
  readonly bytes: number;
  /** Returns the position of the last transaction. An empty list with "synced" flushes what was only written before. */
  append(transactions: readonly Transaction[], durability: Durability): Position;
  /**
   * Reads the transactions after this position, a piece at a time. Throws LogError "compacted" when the next one was
   * dropped.
   */
  read(after: Position): Iterable<Committed>;
  /** Sets the module versions for everything after `last`; the log records them. */
  setVersions(versions: SchemaVersions): void;
  /** Versions under which the next transaction would be read; null when none were ever recorded. */
  readonly versions: SchemaVersions | null;
  /**
   * Call it when nobody needs the transactions before this position any more. Drops only whole segments. Returns the
   * new `first`. Throws LogError "io" when something could not be dropped: the log goes on, and the call may be repeated.
   */
  dropBefore(position: Position): Position;
  /** By how much `dropBefore` would lower `bytes`. */
  bytesBefore(position: Position): number;
  /** Any later call fails with "closed". Closing twice does no harm. */
  close(): void;
}

/** A file of a log, or its table. */
export interface SegmentInfo {
  readonly file: string;
  readonly bytes: number;
  readonly first: Position;
  readonly last: Position;
  /** Number of sound records: mutations, and entries about the log itself. */
  readonly records: number;
  /** Nothing more is added to this segment. */
  readonly sealed: boolean;
}

/** The result of reading a log from beginning to end. Nothing is changed by it. */
export interface LogScan {
  readonly segments: readonly SegmentInfo[];
  /** In their order in the log, a torn tail included. */
  readonly damage: readonly Damage[];
  readonly first: Position;
  readonly last: Position;
  /** Every sound transaction after the position at which the scan began, even after damage. */
  sound(): Iterable<Committed>;
}

/** A node's log before it is opened. */
export interface LogSource {
  readonly kind: LogKind;
  readonly owner: LogOwner;
  /**
   * Reads everything after this position. Of what lies before it, only names and heads are read. Throws LogError
   * "foreign", "newer_format" or "io".
   */
  scan(after: Position): LogScan;
  /**
   * Scans for a start, which needs the transactions too: yields each sound one as it is found, so that everything is
   * read and checked once. Nobody else may use the log in the meantime.
   */
  scanThrough(after: Position): Generator<Committed, LogScan>;
  /**
   * Opens the log to go on. When there is none, makes one that begins after this position. A torn tail is cut, with a
   * copy kept and a line about it. Throws LogError "damaged" for any other damage after the position. `found` is what a
   * scan from the same position has just returned, so that the log is not read again.
   */
  open(after: Position, found?: LogScan): OpenedLog;
  /**
   * Called before damage is settled: copies data outside of the log that the next write would overwrite. Returns a
   * sentence for each copy.
   */
  keepCopy?(): readonly string[];
  /** Sets everything aside, and begins a new log after this position. */
  setAside(after: Position): OpenedLog;
}

export interface OpenedLog {
  readonly log: TransactionLog;
  /** What was done on the way, one sentence each. */
  readonly lines: readonly string[];
  /** The length of an unfinished last append that was removed. */
  readonly tornBytes?: number;
}

export type LogErrorKind =
  /** Something in the middle is damaged: `damage` says what and where. */
  | "damaged"
  /** The log begins later than the requested position. */
  | "compacted"
  /** Written by a newer Lightcone. */
  | "newer_format"
  /** The log belongs to another node or cluster, or is not a log at all. */
  | "foreign"
  /** The disk refused. The log accepts nothing more, unless the operation only dropped old entries. */
  | "io"
  | "closed"
  /** Not a transaction: a bug of the caller. Nothing was kept. */
  | "invalid";

/** The one error any transaction log raises. `message` says what is wrong and what to do. */
export class LogError extends Error {
  readonly kind: LogErrorKind;
  readonly damage: readonly Damage[];
  constructor(kind: LogErrorKind, message: string, damage: readonly Damage[] = [], cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "LogError";
    this.kind = kind;
    this.damage = damage;
  }
}

export type DamageKind =
  /** The last append was interrupted by a power cut or kill. It holds nothing acknowledged, so this is not a fault. */
  | "torn-tail"
  /** Bytes that are not what was written. */
  | "corrupt"
  /** A file is shorter than it says it is. */
  | "truncated"
  /** Whole transactions are missing between two that are sound. */
  | "gap"
  /** A file of the series is not there. */
  | "missing-segment"
  /** A record of an earlier use of the file, or of another file. */
  | "stale"
  /** The head of the file cannot be read. */
  | "bad-header";

/** One stretch of a log that is not what was written. */
export interface Damage {
  readonly kind: DamageKind;
  /** Name of the file, relative to the data directory, or of the table. */
  readonly file: string;
  /** Offset in bytes; in a table, the position. */
  readonly offset: number;
  /** Number of bytes up to the next sound record, or to the end. */
  readonly length: number;
  /** The last sound transaction before it, and the first after it; null when there is none. */
  readonly after: Position;
  readonly before: Position | null;
  /** One sentence. */
  readonly message: string;
}
