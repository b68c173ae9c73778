/**
 * Takes snapshots while the node goes on working.
 *
 * A start reads the newest snapshot and the log after it, so its time depends on how long that log may get. The log may
 * grow as long as the snapshot itself, or half as long as its rows before compression: similar rows take little room,
 * but as much time as any. So the share of snapshots in the cost of a write does not grow with what the node holds,
 * and a small node does not take one after every few commits.
 *
 * A picture of the tables is taken at once and costs nothing (shared/node/tables/layered-rows). Its rows are then written
 * in slices of a millisecond or two, with the event loop's other work in between. The snapshot shows the moment of the
 * picture, whatever is committed later.
 *
 * The log is dropped up to the oldest snapshot that is kept, not to the newest: if the newest turns out to be damaged,
 * the one before it and the log lead to the same rows. Nothing is dropped until there are as many snapshots as are to
 * be kept. Old snapshots and the log are deleted in slices too. All slices grow with what was committed since the last
 * one, so that they keep up with any load.
 *
 * A snapshot that fails, on a full disk for example, leaves nothing behind and is retried later. Until then the log is
 * longer, but nothing is lost.
 *
 * Source: Gray and Reuter 1993, "Transaction Processing", §11.3 (fuzzy checkpoints and the low-water mark).
 */
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import type { Picture, Tables } from "../../../shared/node/tables/tables.ts";
import type { Position, SchemaVersions } from "../../../shared/node/tables/types.ts";
import { dropping, retainedBytesDefault } from "../log/dropping.ts";
import type { TransactionLog } from "../log/transaction-log.ts";
import {
  SnapshotError,
  type SnapshotInfo,
  type SnapshotStore,
  type SnapshotWriter,
} from "./snapshot-store.ts";
import { messageOf } from "../../../shared/text/phrases.ts";

export interface SnapshotterOptions {
  /** The tables must match the log whenever `committed` or `take` is called. */
  readonly tables: Tables;
  readonly log: TransactionLog;
  readonly snapshots: SnapshotStore;
  /** Versions of the rows in the tables. */
  readonly versions: SchemaVersions;
  /** The node's vector clock; `now` is its wall clock. */
  readonly clock: () => VectorClock;
  readonly now: () => TimeMs;
  /** Receives a sentence about each snapshot that failed. */
  readonly report: (line: string) => void;
  /** Steps that run before anything is deleted. The oldest snapshot will be at `oldest`; see `dropping` for the rest. */
  readonly beforeDrop?: (oldest: Position, spareBytes: number) => Generator<void>;
  /** Further steps, which run when all that a new snapshot has made needless is deleted. */
  readonly afterDrop?: () => Generator<void>;
  /** Number of snapshots that are kept. */
  readonly keep?: number;
  /** True when the snapshots are in memory and disappear before the log does: then nothing is dropped from the log. */
  readonly isLogKept?: boolean;
  /** At least so many of the newest bytes of the log stay, also if the snapshots cover them. */
  readonly retainedBytes?: number | undefined;
  /** No snapshot is taken before the log has grown by this. */
  readonly logBytesMin?: number | undefined;
  /** Wait after a failure. It doubles with each further failure, up to an hour. */
  readonly retryMs?: number;
}

export interface SnapshotProgress {
  readonly position: Position;
  readonly rows: number;
  readonly of: number;
}

const keepDefault = 2;
const logBytesMinDefault = 4 * 1024 * 1024;
/** How long rows are written before other work gets its turn. */
const sliceMs = 1.5;
const retryMsDefault = 10_000;
const retryMsMax = 3_600_000;
/** Number of rows taken from the picture between two looks at the clock. */
const rowsAtOnce = 4;
/** A slice that must keep up with the log takes up to this many rows, however long they are. */
const rowsUnderLoad = 64;
const droppedAtOnceBytes = 8 * 1024 * 1024;

interface Running {
  readonly position: Position;
  readonly writer: SnapshotWriter;
  readonly picture: Picture;
  /** Size of the log at the moment of the picture, without what was dropped since. */
  logBytes: number;
  rows: number;
  readonly done: Promise<SnapshotInfo>;
  readonly resolve: (info: SnapshotInfo) => void;
  readonly reject: (error: unknown) => void;
}

export class Snapshotter {
  readonly #options: SnapshotterOptions;
  #running: Running | null = null;
  /** The rest of the deletion that follows a snapshot. */
  #dropping: Generator<void> | null = null;
  /** Size of the log at the last slice. */
  #seenBytes = 0;
  #next: NodeJS.Immediate | undefined;
  /** Number of bytes of the log that a snapshot covers. */
  #coveredBytes: number;
  #lastBytes: number;
  #droppedBytes = 0;
  /** The log stays from this value of `loggedBytes` on. */
  #keptFrom = Infinity;
  #failures = 0;
  #notBefore = 0;
  #isPaused = false;
  #isClosed = false;

  constructor(options: SnapshotterOptions) {
    this.#options = options;
    const { log, snapshots } = options;
    const newest = snapshots.list()[0];
    this.#lastBytes = newest?.bytes ?? 0;
    // The log only tells its total size, so all transactions are taken to be of the same length.
    const behind = Math.min(log.count, Math.max(0, log.last - (newest?.position ?? 0)));
    this.#coveredBytes = log.count === 0 ? log.bytes : log.bytes * (1 - behind / log.count);
  }

  /** Null when no snapshot is being written. */
  get progress(): SnapshotProgress | null {
    if (this.#running === null) return null;
    const { position, rows, picture } = this.#running;
    return { position, rows, of: picture.count };
  }

  /** The size that the log would have if this life had dropped nothing. */
  get loggedBytes(): number {
    return this.#options.log.bytes + this.#droppedBytes;
  }

  /** Call it after each commit: it begins a snapshot when it is time for one. */
  committed(): void {
    if (this.#running !== null || this.#isClosed) return;
    const { log, logBytesMin = logBytesMinDefault } = this.#options;
    if (log.bytes - this.#coveredBytes <= Math.max(logBytesMin, this.#lastBytes)) return;
    if (performance.now() < this.#notBefore) return;
    // Failures have been reported already.
    this.#begin().catch(() => undefined);
  }

  /** Takes a snapshot that holds at least everything committed now. Rejects with SnapshotError. */
  async take(): Promise<SnapshotInfo> {
    const asked = this.#options.log.last;
    for (;;) {
      if (this.#isClosed) throw stopped();
      const newest = this.#options.snapshots.list()[0];
      if (newest !== undefined && newest.position >= asked) return newest;
      await (this.#running?.done ?? this.#begin());
    }
  }

  /**
   * Replaces all snapshots that are kept, and drops the log up to where `loggedBytes` was `keptFrom`. Each snapshot needs a
   * position of its own: `advance` must commit something. Rejects like `take`, or with what `advance` throws.
   */
  async renew(advance: () => Promise<void> | void, keptFrom: number): Promise<void> {
    const { log, keep = keepDefault } = this.#options;
    this.#keptFrom = keptFrom;
    try {
      let { position } = await this.take();
      for (let taken = 1; taken < keep; taken += 1) {
        if (log.last === position) await advance();
        ({ position } = await this.take());
      }
    } finally {
      this.#keptFrom = Infinity;
    }
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Stops writing until `resume`. */
  pause(): void {
    this.#isPaused = true;
    clearImmediate(this.#next);
  }

  resume(): void {
    this.#isPaused = false;
    this.#goOn();
  }

  /** Abandons the snapshot that is being written. Closes nothing else. */
  close(): void {
    this.#isClosed = true;
    this.#dropping = null;
    clearImmediate(this.#next);
    this.#fail(stopped());
  }

  #begin(): Promise<SnapshotInfo> {
    const { tables, log, snapshots, versions, clock, now } = this.#options;
    const { promise: done, resolve, reject } = Promise.withResolvers<SnapshotInfo>();
    const picture = tables.picture();
    const position = log.last;
    try {
      const head = { position, clock: clock(), at: now(), versions, index: picture.index };
      const writer = snapshots.begin(head);
      this.#running = { position, writer, picture, logBytes: log.bytes, rows: 0, done, resolve, reject };
      this.#seenBytes = log.bytes;
      this.#goOn();
    } catch (error) {
      picture.close();
      this.#failed(error);
      reject(error);
    }
    return done;
  }

  #goOn(): void {
    clearImmediate(this.#next);
    if (this.#isPaused) return;
    // Deleting comes first, so that the next snapshot can use the room.
    if (this.#dropping !== null) this.#next = setImmediate(() => this.#dropSlice());
    else if (this.#running !== null) this.#next = setImmediate(() => this.#slice());
  }

  #slice(): void {
    const running = this.#running!;
    const until = performance.now() + sliceMs;
    const { log } = this.#options;
    const due = {
      bytes: running.writer.plainBytes + log.bytes - this.#seenBytes,
      rows: running.rows + rowsUnderLoad,
    };
    const isBehind = () => running.writer.plainBytes < due.bytes && running.rows < due.rows;
    this.#seenBytes = log.bytes;
    try {
      do {
        const rows = running.picture.take(rowsAtOnce);
        if (rows.length === 0) {
          this.#finish(running);
          return;
        }
        running.writer.add(rows);
        running.rows += rows.length;
      } while (performance.now() < until || isBehind());
      this.#goOn();
    } catch (error) {
      this.#fail(error);
    }
  }

  #finish(running: Running): void {
    const info = running.writer.finish();
    running.picture.close();
    this.#running = null;
    this.#failures = 0;
    this.#notBefore = 0;
    this.#lastBytes = Math.max(info.bytes, running.writer.plainBytes / 2);
    this.#coveredBytes = running.logBytes;
    this.#dropping = this.#drop();
    this.#dropSlice();
    running.resolve(info);
  }

  /** Drops the snapshots and log entries that no start needs any more. */
  *#drop(): Generator<void> {
    const {
      snapshots,
      log,
      keep = keepDefault,
      isLogKept = false,
      retainedBytes = retainedBytesDefault,
    } = this.#options;
    const spareBytes = Math.min(log.bytes - retainedBytes, this.#keptFrom - this.#droppedBytes);
    const oldest = snapshots.list()[keep - 1];
    if (oldest !== undefined && !isLogKept)
      yield* this.#options.beforeDrop?.(oldest.position, spareBytes) ?? [];
    if (snapshots.pruning === undefined) snapshots.prune(keep);
    else yield* snapshots.pruning(keep, droppedAtOnceBytes);
    const kept = snapshots.list();
    if (kept.length < keep || isLogKept) return;
    yield* dropping(log, kept.at(-1)!.position + 1, spareBytes, droppedAtOnceBytes);
    yield* this.#options.afterDrop?.() ?? [];
  }

  #dropSlice(): void {
    const { log } = this.#options;
    const { bytes } = log;
    // Each byte of log leaves up to a byte of snapshot to delete too, and a step may be only half full.
    let steps = 1 + Math.floor((4 * (bytes - this.#seenBytes)) / droppedAtOnceBytes);
    try {
      do if (this.#dropping!.next().done === true) this.#dropping = null;
      while (this.#dropping !== null && --steps > 0);
    } catch (error) {
      this.#notDropped(error);
    }
    this.#seenBytes = log.bytes;
    this.#droppedBytes += bytes - log.bytes;
    this.#coveredBytes = Math.max(0, this.#coveredBytes - (bytes - log.bytes));
    if (this.#running !== null) this.#running.logBytes -= bytes - log.bytes;
    this.#goOn();
  }

  #notDropped(error: unknown): void {
    this.#dropping = null;
    this.#options.report(
      `A snapshot was taken, but older snapshots or log entries could not be deleted: ${messageOf(error)}`,
    );
  }

  #fail(error: unknown): void {
    const running = this.#running;
    if (running === null) return;
    this.#running = null;
    clearImmediate(this.#next);
    running.picture.close();
    running.writer.abandon();
    if (!this.#isClosed) this.#failed(error);
    running.reject(error);
  }

  #failed(error: unknown): void {
    const { report, retryMs = retryMsDefault } = this.#options;
    this.#notBefore = performance.now() + Math.min(retryMsMax, retryMs * 2 ** this.#failures);
    this.#failures += 1;
    report(`The snapshot failed: ${messageOf(error)} The log keeps working; the snapshot will be retried.`);
  }
}

const stopped = () => new SnapshotError("closed", "The node stops; no snapshot is made.");
