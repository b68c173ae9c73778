/**
 * The downgrade mark: a row with which versions 0.9.0 to 0.10.7 made earlier releases refuse data that was cleaned up.
 * Their snapshots begin with it, and their logs delete it. It never enters the tables, and readers of a log do not get it.
 */
import type { Mutation, Transaction } from "./types.ts";

/** @internal */
export type RowName = Pick<Mutation, "module" | "table" | "key">;

export const isSameRow = (a: RowName, b: RowName | undefined): boolean =>
  a.table === b?.table && a.module === b.module && a.key === b.key;

/** A transaction as readers get it. In a log, the mark has a transaction of its own. */
export function withoutMark<Read extends Transaction>(mark: RowName | undefined, read: Read): Read {
  const [first] = read.mutations;
  return first !== undefined && isSameRow(first, mark) ? { ...read, mutations: [] } : read;
}
