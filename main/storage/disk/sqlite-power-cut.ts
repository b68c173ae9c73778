/**
 * Simulates a power cut for a SQLite database in WAL mode: it takes back the commits that were not flushed.
 *
 * With `synchronous = NORMAL` a commit is written to the log but not flushed: it survives the end of the process, but
 * not a power cut. SQLite writes its files itself, so our own disks cannot take anything back. This class does it in
 * SQLite's files. It notes how far the log reached when a commit was flushed, and at a power cut it zeroes the heads of
 * all later frames. Whoever opens the database next finds that the log ends there, as if the pages had never arrived.
 *
 * It relies on this:
 *
 * - `synchronous` is never OFF. So SQLite flushes the log before a checkpoint copies it, and it flushes the head of a
 *   log that is begun anew. Frames that a checkpoint has copied are therefore durable and stay. A log that was begun
 *   anew (its salts tell) holds nothing that was flushed before.
 * - The index beside the log (`-shm`) is a file: locking mode is not EXCLUSIVE.
 * - The caller ends the process right after `cut`, without closing the database, because a close would checkpoint.
 *   Readers in other processes may fail at that moment, and have to open the database again.
 *
 * Source: "WAL-mode File Format", sqlite.org/walformat.html, §1 (frames, salts) and §2 (the index: mxFrame, aSalt,
 * nBackfillAttempted).
 */
import { closeSync, openSync, readSync, writeSync } from "node:fs";

const walHeadBytes = 32;
const frameHeadBytes = 24;
/** Offsets in the index. It has the byte order of the machine: little-endian wherever Lightcone runs. */
const pageSizeAt = 14;
const lastFrameAt = 16;
const saltsAt = 32;
const indexHeadBytes = 40;
const backfillAttemptedAt = 128;

export interface WalPosition {
  /** Salts of this use of the log: a log that is begun anew gets other ones. */
  readonly salts: bigint;
  readonly frame: number;
  /** A position that was read later has a higher number. */
  readonly number: number;
}

export class SqlitePowerCut {
  readonly #path: string;
  /** See `letGo`. */
  readonly #index: number;
  readonly #head = Buffer.alloc(indexHeadBytes);
  #reads = 0;
  #flushed: WalPosition;

  /** The database must be open in this process and have been read at least once. Everything in it counts as flushed. */
  constructor(path: string) {
    this.#path = path;
    this.#index = openSync(`${path}-shm`, "r");
    this.#flushed = this.#position();
  }

  /**
   * Closes the database by `close`, and the index with it. On Windows the index is closed first, since SQLite could not
   * delete the file otherwise; elsewhere last, since closing it drops the locks that this process has on the file.
   */
  letGo(close: () => void): void {
    if (process.platform === "win32") closeSync(this.#index);
    try {
      close();
    } finally {
      if (process.platform !== "win32") closeSync(this.#index);
    }
  }

  /** How far the log reaches. Takes a few microseconds. */
  get reached(): WalPosition {
    return this.#position();
  }

  /**
   * Call it after every commit that SQLite flushed (`synchronous = FULL`). After a flush by somebody else, pass how far
   * the log reached when that flush began.
   */
  flushed(upTo: WalPosition = this.#position()): void {
    if (upTo.number > this.#flushed.number) this.#flushed = upTo;
  }

  /** Takes back every commit after the last flushed one. Returns how many commits that were. */
  cut(): number {
    const { salts, frame } = this.#position();
    const sameLog = salts === this.#flushed.salts;
    const kept = Math.max(sameLog ? this.#flushed.frame : 0, this.#checkpointed());
    if (frame <= kept) return 0;
    const pageBytes = this.#head.readUInt16LE(pageSizeAt) || 65_536;
    const log = openSync(`${this.#path}-wal`, "r+");
    let commits = 0;
    for (let number = kept; number < frame; number++) {
      const at = walHeadBytes + number * (frameHeadBytes + pageBytes);
      const head = Buffer.alloc(frameHeadBytes);
      readSync(log, head, 0, frameHeadBytes, at);
      // A frame that ends a commit holds the size of the database in pages.
      if (head.readUInt32BE(4) !== 0) commits += 1;
      writeSync(log, Buffer.alloc(frameHeadBytes), 0, frameHeadBytes, at);
    }
    closeSync(log);
    return commits;
  }

  #position(): WalPosition {
    readSync(this.#index, this.#head, 0, indexHeadBytes, 0);
    return {
      salts: this.#head.readBigUInt64LE(saltsAt),
      frame: this.#head.readUInt32LE(lastFrameAt),
      number: ++this.#reads,
    };
  }

  /** Number of frames that a checkpoint has flushed, and has copied or may have copied. */
  #checkpointed(): number {
    const frames = Buffer.alloc(4);
    readSync(this.#index, frames, 0, 4, backfillAttemptedAt);
    return frames.readUInt32LE();
  }
}
