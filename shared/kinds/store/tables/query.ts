/**
 * Queries, which read the tables and change nothing: a module's own queries, and for every module the query `rows`,
 * which lists the rows of a table or of a range of its keys. A host queries the tables that it has made durable, so an
 * answer never contains a change that a crash could still undo.
 */
import { z } from "zod";
import { isInRange, keyRangeSchema } from "./key-range.ts";
import { type Module, namesOf, type Query, query, ReducerError } from "../../../node/tables/module.ts";
import { pageOf } from "./page.ts";
import { type CallError, errorOf, moduleNamed } from "./runtime.ts";
import { TableView } from "./table-access.ts";
import type { Tables } from "../../../node/tables/tables.ts";
import type { Row } from "../../../node/tables/types.ts";

export interface QueryCall {
  readonly module: string;
  readonly query: string;
  readonly args?: unknown;
}

export type QueryOutcome =
  | { readonly ok: true; readonly result: Row }
  | { readonly ok: false; readonly error: CallError };

const rowsMax = 1_000;

/**
 * Answers a query. `modules` are by name. `rows` takes { table, keys?, limit? } and returns { rows: [[key, row], …],
 * next } in the order of keys: at most 1,000 rows, and fewer when they are long. `next` is the key of the next row, or
 * null when there is none.
 */
export function runQuery(
  tables: Tables,
  modules: ReadonlyMap<string, Module>,
  call: QueryCall,
): QueryOutcome {
  try {
    const module = moduleNamed(modules, call.module);
    const view = new TableView(tables, module);
    if (Object.hasOwn(module.queries, call.query))
      return { ok: true, result: module.queries[call.query]!.run(view, call.args) };
    if (call.query === "rows") return { ok: true, result: rowsOf(module).run(view, call.args) };
    const there = namesOf(["rows", ...Object.keys(module.queries)].sort(), "none");
    throw new ReducerError(
      "no_such_query",
      `Module ${module.name} has no query "${call.query}": its queries are ${there}.`,
    );
  } catch (error) {
    return { ok: false, error: errorOf(error, `${call.module}.${call.query}`) };
  }
}

const rowsOf = ({ name, tables }: Module): Query =>
  query(
    {
      table: z.string(),
      keys: keyRangeSchema.optional(),
      limit: z.int().min(1).max(rowsMax).optional(),
    },
    (view, { table, keys = {}, limit = rowsMax }) => {
      if (!tables.includes(table)) {
        throw new ReducerError(
          "no_such_table",
          `Module ${name} has no table "${table}": its tables are ${namesOf(tables, "none")}.`,
        );
      }
      const found = [...view.rows(table)].filter(([key]) => isInRange(key, keys));
      found.sort(([a], [b]) => (a < b ? -1 : 1));
      const shown = pageOf(found, limit, (row) => row);
      return { rows: shown, next: found[shown.length]?.[0] ?? null };
    },
  );
