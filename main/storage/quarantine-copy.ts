/**
 * The copy of a quarantine: before a node gives rows up, they are written as a log into `set-aside/`.
 *
 * The copy is flushed before the commit that begins the quarantine, whatever the sync policy. If it fails, so does that
 * commit. After a crash in between, the rows are still in use, and the next quarantine makes a whole copy.
 *
 * A start may find a quarantine without a copy, because an earlier release began it. So node.db notes which one was
 * copied last.
 */
import { join } from "node:path";
import type { Tables } from "../../shared/node/tables/tables.ts";
import type { Transaction } from "../../shared/node/tables/types.ts";
import { plural } from "../../shared/text/phrases.ts";
import type { Quarantined } from "./data-layout.ts";
import type { NodeMeta } from "./node-meta.ts";
import type { OpeningOptions } from "./node-opening.ts";
import type { NodeSql } from "./node-sql.ts";
import { asTransactions, writeSetAsideLog } from "./set-aside-log.ts";

export class QuarantineCopy {
  readonly #options: OpeningOptions;
  readonly #sql: NodeSql;
  readonly #meta: NodeMeta;
  #isFirstCommit = true;

  constructor(options: OpeningOptions, sql: NodeSql, meta: NodeMeta) {
    this.#options = options;
    this.#sql = sql;
    this.#meta = meta;
  }

  /** Must be called before the transactions are logged. When it throws, they must not be. */
  before(transactions: readonly Transaction[], tables: Tables): void {
    const { quarantine } = this.#options;
    if (quarantine === undefined) return;
    const found = this.#isFirstCommit ? quarantine.foundIn(tables) : null;
    this.#isFirstCommit = false;
    if (found !== null && found.id !== this.#meta.get("quarantine")) this.#keep(found);
    const begun = quarantine.begunBy(transactions, tables);
    if (begun !== null) this.#keep(begun);
  }

  #keep({ id, rows }: Quarantined): void {
    if (rows.length === 0) return;
    const { dataDir, schema, now, report } = this.#options;
    const copy = asTransactions(rows, schema.versions, now());
    const folder = join(dataDir, writeSetAsideLog(this.#options, "quarantine", copy));
    if (id !== null) this.#sql.transact(false, () => this.#meta.put("quarantine", id));
    report(
      `The node's old data is quarantined, because it may have keys that were deleted since. A copy of ${plural(rows.length, "row")} is in ${folder}: read it with "lightcone inspect".`,
    );
  }
}
