/**
 * Two marks in node.db that protect the next start, whichever release makes it.
 *
 * - A raised format number makes earlier releases refuse the directory while the node has not asked its peers about
 *   purges. They would use its old keys, and bring deleted ones back. It is raised before such rows are written, and
 *   lowered when they are durably gone, so a rollback stays possible.
 * - `unflushed` is set before the first write under `--sync off`, and cleared after the final flush. A power cut leaves
 *   no other trace of the writes that it took.
 */
import type Database from "better-sqlite3";
import type { TransactionLog } from "./log/transaction-log.ts";
import { nodeFormatVersion, unconfirmedFormatVersion } from "./node-database.ts";
import type { NodeMeta } from "./node-meta.ts";
import type { NodeSql } from "./node-sql.ts";

export const unflushedName = "unflushed";

/** Runs within the caller's transaction. */
export function markUnconfirmed(database: Database.Database, isSet: boolean): void {
  database.exec(`PRAGMA user_version = ${isSet ? unconfirmedFormatVersion : nodeFormatVersion}`);
}

export class StartMarks {
  /** Whether the start has found the mark `unflushed`. */
  readonly wasUnflushed: boolean;
  readonly #sql: NodeSql;
  readonly #meta: NodeMeta;
  readonly #mustAskPeers: () => boolean;
  /** The marks as they are on the disk. */
  #isUnflushed: boolean;
  #isUnconfirmed: boolean;
  #skipsFlushes = false;
  /** A mark that was found stays until the core's first commit, which has the node's new actor name. */
  #isNameDue: boolean;

  constructor(sql: NodeSql, meta: NodeMeta, mustAskPeers: () => boolean) {
    this.#sql = sql;
    this.#meta = meta;
    this.#mustAskPeers = mustAskPeers;
    this.wasUnflushed = meta.get(unflushedName) === "true";
    this.#isUnflushed = this.wasUnflushed;
    this.#isNameDue = this.wasUnflushed;
    this.#isUnconfirmed = sql.database.pragma("user_version", { simple: true }) === unconfirmedFormatVersion;
  }

  /** Runs within the caller's transaction, which must be flushed. */
  beginLife(skipsFlushes: boolean): void {
    this.#skipsFlushes = skipsFlushes;
    this.#write();
  }

  /** Called after each commit of the core. Returns whether an `update` is due. */
  committed(): boolean {
    this.#isNameDue = false;
    return this.#isUnflushed !== this.#skipsFlushes || (this.#isUnconfirmed && !this.#mustAskPeers());
  }

  /** Returns whether an `update` is due. */
  endLife(): boolean {
    this.#skipsFlushes = false;
    return this.#isUnflushed;
  }

  /** Clears the marks that are not needed any more, once the log that says so is durable. */
  update(log: TransactionLog): void {
    log.append([], "synced");
    this.#sql.transact(true, () => this.#write());
  }

  #write(): void {
    const isUnflushed = this.#skipsFlushes || this.#isNameDue;
    const isUnconfirmed = this.#mustAskPeers();
    if (isUnflushed !== this.#isUnflushed) this.#meta.put(unflushedName, String(isUnflushed));
    if (isUnconfirmed !== this.#isUnconfirmed) markUnconfirmed(this.#sql.database, isUnconfirmed);
    this.#isUnflushed = isUnflushed;
    this.#isUnconfirmed = isUnconfirmed;
  }
}
