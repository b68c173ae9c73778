/** The writes with which a restore replaces tables, one range of rows at a time. */
import type { Tables } from "../../../node/tables/tables.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import { canonicalText } from "../../../text/canonical.ts";
import type { Effect } from "./keys.ts";
import { inBatches, type StoredRow, type Write } from "./operations.ts";
import { deletionOf } from "./rows.ts";

export type ReplaceRows = Extract<Write, { kind: "replace-rows" }>;

/** The same for the node-local tables of the node that gets it. It also restores which tables are the node's default. */
export interface ReplaceLocalRows {
  readonly kind: "replace-local-rows";
  readonly range: ReplaceRows;
  readonly wereTaken: boolean;
}

/** Puts the rows of all tables into one order. */
export const rowName = ({ module, table, key }: Omit<Mutation, "row">): string => `${module}/${table}/${key}`;

/** Writes whose ranges cover all names. `rows` are by their names. */
export function replacementsOf(rows: ReadonlyMap<string, StoredRow>, sizeMax: number): ReplaceRows[] {
  const sorted = [...rows].sort(([a], [b]) => (a < b ? -1 : 1));
  const batches = sorted.length === 0 ? [[]] : inBatches(sorted, sizeMax);
  return batches.map((batch, index) => ({
    kind: "replace-rows",
    after: batches[index - 1]?.at(-1)![0] ?? "",
    upTo: index === batches.length - 1 ? null : batch.at(-1)![0],
    rows: batch.map(([, row]) => row),
  }));
}

/** Rows that stay the same are not changed, so subscribers do not hear of them. */
export function replaceRows(tables: Tables, { after, upTo, rows }: ReplaceRows): Effect {
  const wanted = rows.map(([module, table, key, row]) => ({ module, table, key, row }));
  const kept = new Set(wanted.map(rowName));
  const gone = tables.rowsBeside(["strong"]).filter((row) => {
    const name = rowName(row);
    return name > after && (upTo === null || name <= upTo) && !kept.has(name);
  });
  const changed = wanted.filter(
    ({ module, table, key, row }) => canonicalText(tables.row(module, table, key)) !== canonicalText(row),
  );
  return { result: null, mutations: [...gone.map(deletionOf), ...changed] };
}
