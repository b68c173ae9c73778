/**
 * The rows of a node. They are the result of its transactions and of nothing else.
 *
 * Every row was put there by a mutation, so applying the same transactions in the same order to empty tables gives the
 * same rows. There is no other way to change a row. So a log that sees every mutation misses no change, and no change
 * can behave differently in a replay.
 *
 * Guarantees:
 *
 * - A row is held by reference, as the mutation that put it there, and never changes: a million keys cost a million map
 *   entries here, not a million copies.
 * - A picture shows every row exactly as it was at one moment, however long it takes to read it and whatever changes
 *   meanwhile. Taking a picture copies nothing.
 * - Equal rows have equal digests, whatever the order in which they were applied.
 *
 * Source: Gray and Reuter 1993, "Transaction Processing", §9 and §10 (state is the log applied).
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { canonicalText } from "../../text/canonical.ts";
import { LayeredRows, type RowsPicture } from "./layered-rows.ts";
import type { Mutation, Row, Transaction } from "./types.ts";

export class Tables {
  readonly #modules = new Map<string, Map<string, LayeredRows>>();
  #index: number;

  /** `index`: the highest index so far, from the head of a snapshot. */
  constructor(index = 0) {
    this.#index = index;
  }

  /**
   * The highest `Provenance.index` that was ever applied, including rows that are gone. No new entry may use it again.
   */
  get index(): number {
    return this.#index;
  }

  /** Number of rows in all tables. */
  get count(): number {
    let count = 0;
    for (const [, , rows] of this.#each()) count += rows.size;
    return count;
  }

  row(module: string, table: string, key: string): Row | undefined {
    return this.mutation(module, table, key)?.row;
  }

  /** The mutation that put the row there. */
  mutation(module: string, table: string, key: string): Mutation | undefined {
    return this.#modules.get(module)?.get(table)?.get(key);
  }

  /** Number of rows in one table. */
  size(module: string, table: string): number {
    return this.#modules.get(module)?.get(table)?.size ?? 0;
  }

  apply(mutation: Mutation): void {
    const { module, table, from } = mutation;
    const rows = this.#modules.get(module)?.get(table) ?? this.#open(module, table);
    rows.apply(mutation);
    if (from !== undefined && from.index > this.#index) this.#index = from.index;
  }

  applyAll({ mutations }: Pick<Transaction, "mutations">): void {
    for (const mutation of mutations) this.apply(mutation);
  }

  /**
   * The rows of one table in the order in which they came. If rows change while this is read, it still returns the old
   * ones.
   */
  *rows(module: string, table: string): Generator<Mutation> {
    const picture = this.#modules.get(module)?.get(table)?.picture();
    if (picture === undefined) return;
    try {
      yield* picture.rows();
    } finally {
      picture.close();
    }
  }

  /** The rows of all modules except these. */
  *rowsBeside(modules: readonly string[]): Generator<Mutation> {
    for (const [module, tables] of this.#modules) {
      if (modules.includes(module)) continue;
      for (const table of tables.keys()) yield* this.rows(module, table);
    }
  }

  /** A copy of the rows that can be changed independently. */
  copy(): Tables {
    const copy = new Tables(this.#index);
    for (const [module, tables] of this.#modules) {
      copy.#modules.set(module, new Map(Array.from(tables, ([table, rows]) => [table, rows.copy()])));
    }
    return copy;
  }

  /** A picture of all tables at this moment. The caller must close it. */
  picture(): Picture {
    return new Picture(
      Array.from(this.#each(), ([, , rows]) => rows.picture()),
      this.#index,
    );
  }

  /**
   * SHA-256 in hex of every row and its provenance. Two digests are equal exactly when the rows are. This reads and
   * sorts all rows.
   */
  digest(): string {
    const hash = sha256.create();
    const tables = [...this.#each()].filter(([, , { size }]) => size > 0);
    const names = new Map(
      tables.map(([module, table]) => [JSON.stringify([module, table]), [module, table]]),
    );
    for (const name of [...names.keys()].sort()) {
      const [module, table] = names.get(name)!;
      const rows = [...this.rows(module!, table!)].sort(byKey);
      hash.update(utf8ToBytes(`${name}${rows.length}\n`));
      for (const { key, row, from } of rows) {
        const origin = from === undefined ? "" : canonicalText({ ...from });
        hash.update(utf8ToBytes(`${JSON.stringify(key)}:${canonicalText(row!)}${origin}\n`));
      }
    }
    return bytesToHex(hash.digest());
  }

  #open(module: string, table: string): LayeredRows {
    const tables = this.#modules.get(module) ?? new Map<string, LayeredRows>();
    this.#modules.set(module, tables);
    const rows = new LayeredRows();
    tables.set(table, rows);
    return rows;
  }

  *#each(): Generator<[module: string, table: string, rows: LayeredRows]> {
    for (const [module, tables] of this.#modules) {
      for (const [table, rows] of tables) yield [module, table, rows];
    }
  }
}

/** All rows as they were at one moment. Each is returned once. */
class Picture {
  readonly count: number;
  /** The index of the tables at that moment. */
  readonly index: number;
  readonly #tables: readonly RowsPicture[];
  readonly #rest: Iterator<Mutation>;

  constructor(tables: readonly RowsPicture[], index: number) {
    this.#tables = tables;
    this.index = index;
    this.count = tables.reduce((sum, { size }) => sum + size, 0);
    this.#rest = this.#rows();
  }

  /** Returns at most `max` more rows; an empty list when all have been taken. */
  take(max: number): Mutation[] {
    const taken: Mutation[] = [];
    while (taken.length < max) {
      const next = this.#rest.next();
      if (next.done === true) break;
      taken.push(next.value);
    }
    return taken;
  }

  /**
   * Ends the picture, so that later changes need no extra memory. After that it cannot be read. Closing it twice is
   * harmless.
   */
  close(): void {
    for (const table of this.#tables) table.close();
  }

  *#rows(): Generator<Mutation> {
    for (const table of this.#tables) yield* table.rows();
  }
}

export type { Picture };

const byKey = (a: Mutation, b: Mutation) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0);
