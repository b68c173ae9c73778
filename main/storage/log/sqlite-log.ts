/**
 * A log in tables of a SQLite database, so that one commit makes the log and everything else in that database durable.
 *
 * One row is one transaction: its records, as in the segments, in one BLOB under its position. When the caller has a
 * transaction open, an append joins it and is as durable as that commit; otherwise it commits by itself. SQLite has no
 * checksums over its data, so those of the records are checked at every read.
 *
 * When a transaction that an append has joined is rolled back, the log no longer knows where it ends: the caller must
 * close it, as after any failed commit.
 */
import Database from "better-sqlite3";
import type { Committed, Position, SchemaVersions, Transaction } from "../../../shared/node/tables/types.ts";
import type { Disk } from "../disk/disk.ts";
import { RecordWriter, versionsRecord } from "./record.ts";
import { compacted, sameVersions, LogStatus } from "./log-state.ts";
import { readRows } from "./sqlite-rows.ts";
import { prepareLog, type LogStatements, logTable } from "./sqlite-tables.ts";
import type { Durability, TransactionLog } from "./transaction-log.ts";

/** Levels of PRAGMA synchronous. In WAL mode FULL flushes at every commit, NORMAL at checkpoints alone. */
const pragmaNormal = 1;
const pragmaFull = 2;
/**
 * The level is checked for this many commits: SQLite may lower it at the first write, and checking costs as much as
 * writing.
 */
const fullChecked = 10;

/** State of the tables when they were found or made. */
export interface SqliteLogState {
  readonly salt: number;
  readonly first: Position;
  readonly last: Position;
  readonly versions: SchemaVersions | null;
}

export class SqliteLog implements TransactionLog {
  readonly #database: Database.Database;
  readonly #disk: Pick<Disk, "gate"> | null;
  readonly #statements: LogStatements;
  readonly #status: LogStatus;
  readonly #writer = new RecordWriter();
  readonly #salt: number;
  #first: Position;
  #last: Position;
  #durable: Position;
  #versions: SchemaVersions | null;
  /** Null until it is first needed. */
  #bytes: number | null = null;
  #fullChecks = 0;
  /** Inserted into the database, but not counted yet. */
  #underWay: readonly Uint8Array[] = [];

  /** `disk` is told of the commits that the log makes by itself. */
  constructor(database: Database.Database, disk: Pick<Disk, "gate"> | null, state: SqliteLogState) {
    this.#database = database;
    this.#disk = disk;
    this.#statements = prepareLog(database);
    this.#status = new LogStatus(`The transaction log in ${database.name}`);
    this.#salt = state.salt;
    this.#first = state.first;
    this.#last = state.last;
    this.#durable = state.last;
    this.#versions = state.versions;
  }

  get first(): Position {
    return this.#first;
  }

  get last(): Position {
    return this.#last;
  }

  get durable(): Position {
    return this.#durable;
  }

  get count(): number {
    return this.#last - this.#first + 1;
  }

  get bytes(): number {
    this.#bytes ??= this.#statements.bytes.get()!.bytes;
    return this.#bytes;
  }

  get versions(): SchemaVersions | null {
    return this.#versions;
  }

  append(transactions: readonly Transaction[], durability: Durability): Position {
    this.#status.assertOpen();
    const rows = this.#encode(transactions);
    const isBehind = this.#durable < this.#last || rows.length > 0;
    if (rows.length === 0 && !(durability === "synced" && isBehind)) return this.#last;
    this.#commit(durability, () => {
      this.#insert(rows);
      // A commit that changes nothing would flush nothing.
      if (rows.length === 0) this.#statements.setFirst.run(this.#first);
    });
    this.#count(rows);
    if (durability === "synced") this.#durable = this.#last;
    return this.#last;
  }

  /**
   * For an owner of the database who flushes separately from commits. Inserts the transactions like `append`, within a
   * transaction of the owner. They become part of the log with `flushed`; nothing may be appended before that.
   */
  put(transactions: readonly Transaction[]): void {
    this.#status.assertOpen();
    const rows = this.#encode(transactions);
    this.#commit("written", () => this.#insert(rows));
    this.#underWay = rows;
  }

  /** Everything that was `put` is on the disk now. */
  flushed(): void {
    this.#status.assertOpen();
    this.#count(this.#underWay);
    this.#underWay = [];
    this.#durable = this.#last;
  }

  setVersions(versions: SchemaVersions): void {
    this.#status.assertOpen();
    if (sameVersions(versions, this.#versions)) return;
    const record = versionsRecord(versions, this.#last, this.#salt, 0);
    this.#commit("written", () => this.#statements.setVersions.run(this.#last, record));
    this.#versions = { ...versions };
  }

  read(after: Position): Iterable<Committed> {
    this.#status.assertOpen();
    if (after < this.#first - 1) throw compacted(after, this.#first);
    return readRows(this.#statements, this.#salt, after, this);
  }

  bytesBefore(position: Position): number {
    this.#status.assertOpen();
    return this.#statements.bytesBefore.get(Math.min(position, this.#last + 1))!.bytes;
  }

  dropBefore(position: Position): Position {
    this.#status.assertOpen();
    const first = Math.min(position, this.#last + 1);
    if (first <= this.#first) return this.#first;
    let dropped = 0;
    const drop = () => {
      dropped = this.#statements.bytesBefore.get(first)!.bytes;
      this.#statements.drop.run(first);
      this.#statements.dropVersions.run(first);
      this.#statements.setFirst.run(first);
    };
    if (this.#database.inTransaction) this.#commit("written", drop);
    else this.#dropAlone(drop);
    this.#first = first;
    if (this.#bytes !== null) this.#bytes -= dropped;
    return first;
  }

  /** The database stays open: it belongs to the caller. */
  close(): void {
    this.#status.close();
  }

  #insert(rows: readonly Uint8Array[]): void {
    for (let i = 0; i < rows.length; i++) this.#statements.insert.run(this.#last + 1 + i, rows[i]!);
  }

  #count(rows: readonly Uint8Array[]): void {
    this.#last += rows.length;
    for (const row of rows) if (this.#bytes !== null) this.#bytes += row.length;
  }

  /** The bytes are valid until the next call. */
  #encode(transactions: readonly Transaction[]): Uint8Array[] {
    this.#writer.clear(this.#salt, 0);
    return transactions.map((transaction, index) =>
      this.#writer.row(transaction, this.#last + 1 + index, this.#durable),
    );
  }

  /**
   * Runs `drop` by itself. If it was refused before anything was written, or rolled back because the disk is full, the
   * appended data is not affected.
   */
  #dropAlone(drop: () => void): void {
    let refused: unknown = null;
    this.#status.guard(() => {
      try {
        this.#commitAlone("written", drop);
      } catch (error) {
        const isOfDatabase = error instanceof Database.SqliteError && error.code !== "SQLITE_FULL";
        if (isOfDatabase) throw error;
        refused = error;
      }
    });
    if (refused !== null) throw this.#status.notDropped(refused);
  }

  #commit(durability: Durability, action: () => void): void {
    this.#status.guard(() => {
      if (this.#database.inTransaction) {
        if (durability === "synced" && this.#fullChecks++ < fullChecked) this.#assertFull();
        action();
      } else this.#commitAlone(durability, action);
    });
  }

  #commitAlone(durability: Durability, action: () => void): void {
    const level = durability === "synced" ? pragmaFull : pragmaNormal;
    const before = this.#synchronous;
    if (before !== level) this.#database.pragma(`synchronous = ${level}`);
    if (durability === "synced") this.#assertFull();
    try {
      this.#disk?.gate("write", this.#database.name);
      if (durability === "synced") this.#disk?.gate("sync", this.#database.name);
      this.#database.transaction(action).immediate();
    } finally {
      if (before !== level) this.#database.pragma(`synchronous = ${before}`);
    }
  }

  get #synchronous(): number {
    return this.#database.pragma("synchronous", { simple: true }) as number;
  }

  #assertFull(): void {
    const actual = this.#synchronous;
    if (actual < pragmaFull) {
      throw new Error(`${logTable} is to be flushed and the database has synchronous=${actual}`);
    }
  }
}
