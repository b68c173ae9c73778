/**
 * The transactions of node.db, and how faults of the disk affect them.
 *
 * A flushed transaction is on the disk when `transact` returns. That takes synchronous=FULL: otherwise, in WAL mode,
 * SQLite flushes only at checkpoints, and a power cut loses acknowledged writes. A transaction without a flush is with
 * the operating system: it survives SIGKILL, and nothing else.
 *
 * SQLite blocks its caller while it flushes. `flush` does the same for everything committed so far, but leaves the
 * thread free: the write-ahead log is an ordinary file, and a commit is durable when its frames are on the disk. Before
 * SQLite begins that file anew, it flushes by itself whatever must be on the disk.
 *
 * SQLite does not write through the disk whose faults the lab controls. So that disk is asked before each transaction,
 * and when its power is cut, everything not yet flushed is taken back.
 */
import { closeSync, fdatasync, fdatasyncSync, openSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import type Database from "better-sqlite3";
import type { FaultyDisk } from "./disk/faulty-disk.ts";
import { SqlitePowerCut } from "./disk/sqlite-power-cut.ts";
import { isLocked } from "./refused-access.ts";

const pragmaNormal = 1;
const pragmaFull = 2;
/** On macOS, Node has the drive write out its own cache as well. */
const flushFile = promisify(fdatasync);
/**
 * SQLite lowers the setting at the first write in WAL mode unless it was set by hand. So it is checked for some writes
 * beyond the first.
 */
const flushesChecked = 10;
/** The way to another thread and back takes about 70 µs, which matters only beside a shorter flush than this. */
const quickFlushMs = 1;

async function flushLate(file: number, delayMs: number): Promise<void> {
  await sleep(delayMs);
  await flushFile(file);
}

export class NodeSql {
  readonly database: Database.Database;
  readonly counts = { flushes: 0 };
  readonly #disk: FaultyDisk;
  readonly #powerCut: SqlitePowerCut;
  readonly #begin: Database.Statement;
  readonly #commit: Database.Statement;
  readonly #rollback: Database.Statement;
  #synchronous = 0;
  #isClosed = false;
  /** Handle of the write-ahead log, for our own flushes. */
  #log: number | null = null;
  #flushing: Promise<void> | null = null;
  /** Duration of our own last flush. */
  #flushMs = Infinity;
  /** Another store's transaction was flushed, and this has not been noted yet. */
  #isFlushedElsewhere = false;
  #lockWaitMs = 0;
  #report: (line: string) => void = () => undefined;

  constructor(database: Database.Database, disk: FaultyDisk) {
    this.database = database;
    this.#disk = disk;
    this.#powerCut = new SqlitePowerCut(database.name);
    disk.onPowerCut(() => {
      if (this.#isClosed) return;
      this.#noteFlushElsewhere();
      this.#powerCut.cut();
    });
    this.#begin = database.prepare("BEGIN IMMEDIATE");
    this.#commit = database.prepare("COMMIT");
    this.#rollback = database.prepare("ROLLBACK");
  }

  /** From now on, a transaction waits this long for the write lock of another program. The thread is blocked meanwhile. */
  waitForLocks(ms: number, report: (line: string) => void): void {
    this.#lockWaitMs = ms;
    this.#report = report;
  }

  /** Closes the database, by `close` if it needs a special way. After that another file may take its name. */
  close(close: (database: Database.Database) => void = (database) => database.close()): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#closeLog();
    this.#powerCut.letGo(() => close(this.database));
  }

  /**
   * A store with its own transactions in this database calls this before each of them. It asks the disk, and notes the
   * flush.
   */
  gate(operation: "write" | "sync", path: string): void {
    this.#disk.gate(operation, path);
    if (operation === "sync") this.#isFlushedElsewhere = true;
  }

  /** Writes everything that `action` writes, or nothing if it throws. */
  transact(flush: boolean, action: () => void): void {
    this.#noteFlushElsewhere();
    this.#setSynchronous(flush ? pragmaFull : pragmaNormal);
    this.#disk.gate("write", this.database.name);
    this.#lock();
    try {
      action();
      if (flush) this.#disk.gate("sync", this.database.name);
      this.#commit.run();
    } catch (error) {
      if (this.database.inTransaction) this.#rollback.run();
      throw error;
    }
    if (!flush) return;
    this.counts.flushes += 1;
    this.#powerCut.flushed();
  }

  /**
   * Resolves when everything committed so far is on the disk. After a failure, nothing may be relied on any more.
   * `isIdle`: the thread has nothing else to do, so it may wait for a quick disk itself.
   */
  async flush(isIdle = false): Promise<void> {
    const { name } = this.database;
    const delayMs = this.#disk.gateAsyncFlush(name);
    const isBlocking = isIdle && delayMs === 0 && this.#flushMs < quickFlushMs;
    const reached = isBlocking ? undefined : this.#powerCut.reached;
    this.#log ??= openSync(`${name}-wal`, "r+");
    const began = performance.now();
    try {
      if (isBlocking) fdatasyncSync(this.#log);
      else await (this.#flushing = delayMs > 0 ? flushLate(this.#log, delayMs) : flushFile(this.#log));
    } finally {
      this.#flushing = null;
    }
    this.#flushMs = performance.now() - began;
    this.counts.flushes += 1;
    if (!this.#isClosed) this.#powerCut.flushed(reached);
  }

  /** Begins a transaction. Each attempt waits for the time-out of the connection. */
  #lock(): void {
    for (let until: number | undefined; ;) {
      try {
        this.#begin.run();
        return;
      } catch (error) {
        if (!isLocked(error) || performance.now() >= (until ?? Infinity) || this.#lockWaitMs === 0)
          throw error;
        if (until !== undefined) continue;
        until = performance.now() + this.#lockWaitMs;
        this.#report(
          `Another program holds a write lock on ${this.database.name}. The node does not respond until that transaction ends, and waits up to ${this.#lockWaitMs / 1_000} s for it.`,
        );
      }
    }
  }

  #closeLog(): void {
    const log = this.#log;
    this.#log = null;
    if (log === null) return;
    // Closed only after the running flush: the number of a closed handle is soon given to another file.
    if (this.#flushing === null) closeSync(log);
    else void this.#flushing.catch(() => undefined).finally(() => closeSync(log));
  }

  /** Called between two transactions of this class: the other store's transaction has ended by now. */
  #noteFlushElsewhere(): void {
    if (!this.#isFlushedElsewhere) return;
    this.#isFlushedElsewhere = false;
    this.#powerCut.flushed();
  }

  #setSynchronous(level: number): void {
    if (this.#synchronous === level) return;
    this.database.exec(`PRAGMA synchronous = ${level}`);
    if (level === pragmaFull && this.counts.flushes < flushesChecked) this.#assertFull();
    this.#synchronous = level;
  }

  #assertFull(): void {
    const actual = this.database.pragma("synchronous", { simple: true });
    if (actual !== pragmaFull)
      throw new Error(`SQLite keeps synchronous=${String(actual)} where FULL was set`);
  }
}
