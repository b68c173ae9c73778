/**
 * The downgrade mark: makes earlier releases refuse data with a row that they would ignore, although they must not.
 *
 * A release refuses a module's version only when it reads a change of that module. So the mark is a version together
 * with a row: a snapshot begins with that row, and a log deletes it. The row never enters the tables, and readers of
 * the log do not get it.
 */
import type { Tables } from "./tables.ts";
import type { Mutation, Transaction } from "./types.ts";

type RowName = Pick<Mutation, "module" | "table" | "key">;

/** @internal */
export interface DowngradeMark {
  /** Data needs the mark while it has this row. */
  readonly cause: RowName;
  readonly row: Mutation;
  /** A version of the module of `row` that the earlier releases refuse. */
  readonly version: number;
}

export const isSameRow = (a: RowName, b: RowName | undefined): boolean =>
  a.table === b?.table && a.module === b.module && a.key === b.key;

/** The mark, if these tables need it. */
export function markFor(mark: DowngradeMark | undefined, tables: Tables): DowngradeMark | undefined {
  if (mark === undefined) return undefined;
  const { module, table, key } = mark.cause;
  return tables.row(module, table, key) === undefined ? undefined : mark;
}

export const causesMark = (mark: DowngradeMark | undefined, mutation: Mutation): boolean =>
  isSameRow(mutation, mark?.cause) && mutation.row !== undefined;

/** A transaction as readers get it. In a log, the mark has a transaction of its own. */
export function withoutMark<Read extends Transaction>(mark: DowngradeMark | undefined, read: Read): Read {
  const [first] = read.mutations;
  return first !== undefined && isSameRow(first, mark?.row) ? { ...read, mutations: [] } : read;
}
