/**
 * The copy of a quarantine: before a node gives rows up, they are written as a log into `set-aside/`.
 *
 * The copy is flushed before the commit that begins the quarantine, whatever the sync policy. If it fails, so does that
 * commit. After a crash in between, the rows are still in use, and the next quarantine makes a whole copy.
 *
 * A start may find a quarantine without a copy, because an earlier release began it. So node.db notes which one was
 * copied last.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { emptyClock } from "../../shared/clock/vector-clock.ts";
import type { Tables } from "../../shared/node/tables/tables.ts";
import type { Mutation, Transaction } from "../../shared/node/tables/types.ts";
import { plural } from "../../shared/text/phrases.ts";
import { closing } from "../files/with-file.ts";
import type { Quarantined } from "./data-layout.ts";
import { FileLogSource } from "./log/file-log-source.ts";
import type { NodeMeta } from "./node-meta.ts";
import type { OpeningOptions } from "./node-opening.ts";
import type { NodeSql } from "./node-sql.ts";
import { setAsideDirectory } from "./set-aside.ts";
import { slicesOf } from "./steps.ts";

const segmentBytes = 2 ** 20;
/** Few, because each may hold megabytes. */
const rowsAtOnce = 20;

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
    const { disk, dataDir, now, report } = this.#options;
    const folder = join(dataDir, setAsideDirectory(disk, dataDir, "quarantine", now()));
    try {
      this.#write(folder, rows);
    } catch (error) {
      // Otherwise each new start would leave another part of a copy on a disk that is full.
      rmSync(folder, { recursive: true, force: true });
      throw error;
    }
    if (id !== null) this.#sql.transact(false, () => this.#meta.put("quarantine", id));
    report(
      `The node's old data is quarantined, because it may have keys that were deleted since. A copy of ${plural(rows.length, "row")} is in ${folder}: read it with "lightcone inspect".`,
    );
  }

  #write(dataDir: string, rows: readonly Mutation[]): void {
    const { disk, node, cluster, schema, now } = this.#options;
    const source = new FileLogSource({ disk, dataDir, owner: { node, cluster }, segmentBytes });
    const at = now();
    closing(source.open(0).log, (log) => {
      log.setVersions(schema.versions);
      for (const slice of slicesOf(rows, rowsAtOnce)) {
        const transactions = slice.map((row) => ({ clock: emptyClock, at, mutations: [row] }));
        log.append(transactions, "written");
      }
      log.append([], "synced");
    });
  }
}
