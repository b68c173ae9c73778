/**
 * The mark `unflushed` in node.db, which protects the next start. It is set before the first write under `--sync off`,
 * and cleared after the final flush. A power cut leaves no other trace of the writes that it took.
 */
import type { TransactionLog } from "./log/transaction-log.ts";
import type { NodeMeta } from "./node-meta.ts";
import type { NodeSql } from "./node-sql.ts";

export const unflushedName = "unflushed";

export class StartMarks {
  /** Whether the start has found the mark `unflushed`. */
  readonly wasUnflushed: boolean;
  readonly #sql: NodeSql;
  readonly #meta: NodeMeta;
  /** The mark as it is on the disk. */
  #isUnflushed: boolean;
  #skipsFlushes = false;
  /** A mark that was found stays until the core's first commit, which has the node's new actor name. */
  #isNameDue: boolean;

  constructor(sql: NodeSql, meta: NodeMeta) {
    this.#sql = sql;
    this.#meta = meta;
    this.wasUnflushed = meta.get(unflushedName) === "true";
    this.#isUnflushed = this.wasUnflushed;
    this.#isNameDue = this.wasUnflushed;
  }

  /** Runs within the caller's transaction, which must be flushed. */
  beginLife(skipsFlushes: boolean): void {
    this.#skipsFlushes = skipsFlushes;
    this.#write();
  }

  /** Called after each commit of the core. Returns whether an `update` is due. */
  committed(): boolean {
    this.#isNameDue = false;
    return this.#isUnflushed !== this.#skipsFlushes;
  }

  /** Returns whether an `update` is due. */
  endLife(): boolean {
    this.#skipsFlushes = false;
    return this.#isUnflushed;
  }

  /** Clears the mark if it is not needed any more, once the log that says so is durable. */
  update(log: TransactionLog): void {
    log.append([], "synced");
    this.#sql.transact(true, () => this.#write());
  }

  #write(): void {
    const isUnflushed = this.#skipsFlushes || this.#isNameDue;
    if (isUnflushed !== this.#isUnflushed) this.#meta.put(unflushedName, String(isUnflushed));
    this.#isUnflushed = isUnflushed;
  }
}
