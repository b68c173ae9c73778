/**
 * Deltas: the log may hold a long row as its difference from the row before. The module says how (`Module.deltas`).
 *
 * Only the log has deltas. A replay makes whole rows of them (./replay), so tables, snapshots and the core never see
 * one, and deleting a row leaves nothing of it.
 */
import type { Module } from "./module.ts";
import type { Tables } from "./tables.ts";
import type { Mutation, Row, Transaction } from "./types.ts";

type Modules = ReadonlyMap<string, Module>;

const nameOf = ({ module, table, key }: Mutation) => JSON.stringify([module, table, key]);

/**
 * The transactions as the log gets them; the same list when it has no delta. `tables` must have everything that was
 * logged before. Rows for which `staysWhole` is true get no delta.
 */
export function withDeltas(
  transactions: readonly Transaction[],
  tables: Tables,
  modules: Modules,
  staysWhole: (mutation: Mutation) => boolean,
): readonly Transaction[] {
  const isLong = (mutation: Mutation) => modules.get(mutation.module)?.deltas?.isLong(mutation) === true;
  if (!transactions.some(({ mutations }) => mutations.some(isLong))) return transactions;
  const earlier = new Map<string, Mutation>();
  let hasDelta = false;
  const logged = (mutation: Mutation): Mutation => {
    const { module, table, key } = mutation;
    const name = nameOf(mutation);
    const before = earlier.get(name) ?? tables.mutation(module, table, key);
    earlier.set(name, mutation);
    if (before === undefined || !isLong(before) || !isLong(mutation) || staysWhole(mutation)) return mutation;
    const delta = modules.get(module)!.deltas!.shorten(before.row!, mutation);
    hasDelta ||= delta !== mutation;
    return delta;
  };
  const shortened = transactions.map((each) => ({ ...each, mutations: each.mutations.map(logged) }));
  return hasDelta ? shortened : transactions;
}

/** Makes rows whole for a reader of the log that has no tables. A delta stays one if the row before it is not known. */
export class WholeRows {
  readonly #module: Module;
  readonly #rowsMax: number;
  /** The long rows, with the one that changed last at the end. */
  readonly #rows = new Map<string, Row>();

  constructor(module: Module, rowsMax = Infinity) {
    this.#module = module;
    this.#rowsMax = rowsMax;
  }

  /** From the first mutation of a row that it gets, it must get all later ones, in order. */
  next(mutation: Mutation): Mutation {
    const { deltas, name: module } = this.#module;
    if (deltas === undefined || mutation.module !== module) return mutation;
    const name = nameOf(mutation);
    const before = this.#rows.get(name);
    const isDelta = deltas.isDelta(mutation);
    if (isDelta && before === undefined) return mutation;
    const whole = isDelta ? deltas.expand(before, mutation) : mutation;
    this.#rows.delete(name);
    if (deltas.isLong(whole)) this.#rows.set(name, whole.row!);
    if (this.#rows.size > this.#rowsMax) this.#rows.delete(this.#rows.keys().next().value!);
    return whole;
  }
}
