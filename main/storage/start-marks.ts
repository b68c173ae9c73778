/**
 * Two marks in node.db that protect the next start, whichever release makes it.
 *
 * - A raised format number makes earlier releases refuse the directory while the node has not asked its peers about
 *   purges. They would use its old keys, and bring deleted ones back. It is raised before such rows are written, and
 *   lowered when they are durably gone, so a rollback stays possible. The same holds for a node with a zone.
 * - `unflushed` is set before the first write under `--sync off`, and cleared after the final flush. A power cut leaves
 *   no other trace of the writes that it took.
 */
import type Database from "better-sqlite3";
import type { Tables } from "../../shared/node/tables/tables.ts";
import type { DataLayout } from "./data-layout.ts";
import type { TransactionLog } from "./log/transaction-log.ts";
import { nodeFormatVersion, unconfirmedFormatVersion, zonesFormatVersion } from "./node-database.ts";
import type { NodeMeta } from "./node-meta.ts";
import type { NodeSql } from "./node-sql.ts";

export const unflushedName = "unflushed";

/** The format number of a node.db for these rows. */
export function formatFor(
  { hasZones, refill }: Pick<DataLayout, "hasZones" | "refill">,
  tables: Tables,
): number {
  if (hasZones?.(tables) === true) return zonesFormatVersion;
  return refill?.mustAskPeers(tables) === true ? unconfirmedFormatVersion : nodeFormatVersion;
}

/** Runs within the caller's transaction. */
export function markFormat(database: Database.Database, format: number): void {
  database.exec(`PRAGMA user_version = ${format}`);
}

/** Runs within the caller's transaction. */
export function markUnconfirmed(database: Database.Database, isSet: boolean): void {
  markFormat(database, isSet ? unconfirmedFormatVersion : nodeFormatVersion);
}

export class StartMarks {
  /** Whether the start has found the mark `unflushed`. */
  readonly wasUnflushed: boolean;
  readonly #sql: NodeSql;
  readonly #meta: NodeMeta;
  readonly #neededFormat: () => number;
  /** The marks as they are on the disk. */
  #isUnflushed: boolean;
  #format: number;
  #skipsFlushes = false;
  /** A mark that was found stays until the core's first commit, which has the node's new actor name. */
  #isNameDue: boolean;

  constructor(sql: NodeSql, meta: NodeMeta, neededFormat: () => number) {
    this.#sql = sql;
    this.#meta = meta;
    this.#neededFormat = neededFormat;
    this.wasUnflushed = meta.get(unflushedName) === "true";
    this.#isUnflushed = this.wasUnflushed;
    this.#isNameDue = this.wasUnflushed;
    this.#format = sql.database.pragma("user_version", { simple: true }) as number;
  }

  /** Runs within the caller's transaction, which must be flushed. */
  beginLife(skipsFlushes: boolean): void {
    this.#skipsFlushes = skipsFlushes;
    this.#write();
  }

  /** Called after each commit of the core. Returns whether an `update` is due. */
  committed(): boolean {
    this.#isNameDue = false;
    return (
      this.#isUnflushed !== this.#skipsFlushes ||
      (this.#format > nodeFormatVersion && this.#neededFormat() < this.#format)
    );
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
    const format = this.#neededFormat();
    if (isUnflushed !== this.#isUnflushed) this.#meta.put(unflushedName, String(isUnflushed));
    if (format !== this.#format) markFormat(this.#sql.database, format);
    this.#isUnflushed = isUnflushed;
    this.#format = format;
  }
}
