/**
 * A module's own tables, as one of its reducers or queries sees them while it runs.
 *
 * The writes of a reducer stay here until it has returned. It can read its own writes, but nobody else can, and if it
 * throws they are dropped. The result is a list of mutations, one for each changed row.
 */
import type { Module, TableReader, TableWriter } from "../../../node/tables/module.ts";
import { frozen, problemOfKey, problemOfRow } from "./rows.ts";
import type { Tables } from "../../../node/tables/tables.ts";
import type { Mutation, Row } from "../../../node/tables/types.ts";

export class TableView implements TableReader {
  protected readonly tables: Tables;
  protected readonly module: Module;

  constructor(tables: Tables, module: Module) {
    this.tables = tables;
    this.module = module;
  }

  get(table: string, key: string): Row | undefined {
    this.check(table);
    return frozen(this.tables.row(this.module.name, table, key));
  }

  *rows(table: string): Generator<readonly [string, Row]> {
    this.check(table);
    for (const { key, row } of this.tables.rows(this.module.name, table)) yield [key, frozen(row!)];
  }

  /** Throws a TypeError for an unknown table, because that is a mistake in the module. */
  protected check(table: string): void {
    const { name, tables } = this.module;
    if (!tables.includes(table))
      throw new TypeError(`module ${name} has no table ${table}: it has ${tables.join(", ")}`);
  }
}

export class WriteView extends TableView implements TableWriter {
  readonly #written = new Map<string, Map<string, Row | undefined>>();
  #isOver = false;

  override get(table: string, key: string): Row | undefined {
    const written = this.#written.get(table);
    return written?.has(key) ? written.get(key) : super.get(table, key);
  }

  override *rows(table: string): Generator<readonly [string, Row]> {
    const written = new Map(this.#written.get(table));
    for (const [key, row] of super.rows(table)) if (!written.has(key)) yield [key, row];
    for (const [key, row] of written) if (row !== undefined) yield [key, row];
  }

  put(table: string, key: string, row: Row): void {
    const problem = problemOfRow(row);
    if (problem !== null) throw new TypeError(`the row of ${this.module.name}.${table} ${key} ${problem}`);
    this.#write(table, key, frozen(row));
  }

  delete(table: string, key: string): void {
    this.#write(table, key, undefined);
  }

  /** Returns all writes and closes the view, so that a reducer cannot use it later. */
  finish(): Mutation[] {
    this.#isOver = true;
    const module = this.module.name;
    return [...this.#written].flatMap(([table, rows]) =>
      Array.from(rows, ([key, row]) => ({ module, table, key, row })).filter(
        ({ key, row }) => row !== undefined || this.tables.row(module, table, key) !== undefined,
      ),
    );
  }

  #write(table: string, key: string, row: Row | undefined): void {
    if (this.#isOver) throw new TypeError("a reducer has written after it returned");
    this.check(table);
    const problem = problemOfKey(key);
    if (problem !== null) throw new TypeError(`the key of a row of ${this.module.name}.${table} ${problem}`);
    const rows = this.#written.get(table);
    if (rows === undefined) this.#written.set(table, new Map([[key, row]]));
    else rows.set(key, row);
  }
}
