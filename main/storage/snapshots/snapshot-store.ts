/**
 * Snapshots of all tables at a position of the log. A start reads the newest sound one, and only the log after it.
 *
 * Guarantees of every kind of store:
 *
 * - A snapshot holds the rows exactly as they were after the transaction at its position, whatever happened while it
 *   was written. It is there completely and durably, or not at all.
 * - It is read a piece at a time. Data that fails a checksum is an error that says where, never a row.
 *
 * A store of your own must pass `test/main/storage/snapshots/snapshot-contract.ts`.
 */
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import type { Mutation, Position, SchemaVersions } from "../../../shared/node/tables/types.ts";
import type { TimeMs } from "../../../shared/ids.ts";

/** What a snapshot says before its rows. */
export interface SnapshotHead {
  readonly position: Position;
  readonly clock: VectorClock;
  readonly at: TimeMs;
  readonly versions: SchemaVersions;
  /** The highest `Provenance.index` up to the position. */
  readonly index: number;
  /**
   * Made by a recovery to replace a damaged log: everything that a log holds up to this position was discarded, and is
   * to be set aside.
   */
  readonly replacesLog?: true;
}

export interface SnapshotInfo extends SnapshotHead {
  /** Name of the file or of the row. */
  readonly name: string;
  readonly bytes: number;
  readonly rows: number;
}

/** A snapshot that is being written. When a call throws, nothing of the snapshot remains. */
export interface SnapshotWriter {
  /** Size of the rows that were added, before compression. */
  readonly plainBytes: number;
  /** Adds rows, in any order, each once. May be called many times. */
  add(rows: readonly Mutation[]): void;
  /** On return the snapshot is listed and survives a power cut. It replaces an earlier one at the same position. */
  finish(): SnapshotInfo;
  /** Removes what was written. Does nothing once the snapshot is finished or abandoned. */
  abandon(): void;
}

export interface Snapshot {
  readonly info: SnapshotInfo;
  /** Reads the rows from the disk as they are requested. Throws SnapshotError "damaged" at a damaged one. */
  rows(): Iterable<Mutation>;
}

export interface DamagedSnapshot {
  readonly name: string;
  /** One sentence: what is wrong and where. */
  readonly message: string;
}

export interface SnapshotStore {
  /** Only one snapshot is written at a time: an unfinished one is abandoned. */
  begin(head: SnapshotHead): SnapshotWriter;
  /** Newest first. Snapshots whose head cannot be read are in `damaged()` instead. */
  list(): readonly SnapshotInfo[];
  damaged(): readonly DamagedSnapshot[];
  /** Throws SnapshotError "missing". */
  open(position: Position): Snapshot;
  /** Keeps the newest `count` sound ones and drops the others. */
  prune(count: number): void;
  /**
   * For a store in which `prune` takes long: does the same, and yields whenever it has deleted about `sliceBytes`. The
   * old snapshots are no longer listed from the first step on. The caller may stop at any step.
   */
  pruning?(count: number, sliceBytes: number): Generator<void>;
  /**
   * Keeps the snapshot under another name, durably; it is no longer listed. Returns that name. Throws SnapshotError
   * "missing".
   */
  setAside(name: string): string;
  /** Abandons the snapshot that is being written. Any later call fails with "closed". Closing twice does no harm. */
  close(): void;
}

export type SnapshotErrorKind = "damaged" | "missing" | "newer_format" | "foreign" | "io" | "closed";

/** The one error any snapshot store raises. */
export class SnapshotError extends Error {
  readonly kind: SnapshotErrorKind;
  /** For "damaged": the offset of the first wrong byte; null when it is not known. */
  readonly offset: number | null;
  constructor(kind: SnapshotErrorKind, message: string, more: { offset?: number; cause?: unknown } = {}) {
    super(message, more.cause === undefined ? undefined : { cause: more.cause });
    this.name = "SnapshotError";
    this.kind = kind;
    this.offset = more.offset ?? null;
  }
}
