/**
 * Deltas: the log may hold a long row as its difference from the row before. The module says how (`Module.deltas`).
 *
 * Only the log has deltas. A replay makes whole rows of them (./replay), so tables, snapshots and the core never see
 * one, and deleting a row leaves nothing of it.
 */
import type { Module } from "./module.ts";
import type { Tables } from "./tables.ts";
import type { Mutation, Transaction } from "./types.ts";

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

interface WholeRowsOptions {
  /** Other rows are passed on as they are. */
  readonly isWanted?: (mutation: Mutation) => boolean;
  /** The present rows, with which the bases share memory. */
  readonly tables?: Tables;
}

/** Makes rows whole for a reader of the log. A delta stays one if its base, the row before it, is not known. */
export class WholeRows {
  readonly #modules: Modules;
  readonly #options: WholeRowsOptions;
  readonly #bases = new Map<string, Mutation>();

  constructor(modules: Modules, options: WholeRowsOptions = {}) {
    this.#modules = modules;
    this.#options = options;
  }

  /** From the first mutation of a row that it gets, it must get all later ones, in order. */
  next(mutation: Mutation): Mutation {
    const deltas = this.#deltasOf(mutation);
    if (deltas === undefined) return mutation;
    const name = nameOf(mutation);
    const before = this.#bases.get(name)?.row;
    const isDelta = deltas.isDelta(mutation);
    if (isDelta && before === undefined) return mutation;
    const whole = isDelta ? deltas.expand(before, mutation) : mutation;
    if (deltas.isLong(whole)) {
      const similar = isDelta ? undefined : this.#options.tables?.row(whole.module, whole.table, whole.key);
      this.#bases.set(name, deltas.base(whole, similar));
    } else this.#bases.delete(name);
    return whole;
  }

  /** False for a row that is not wanted. */
  isDelta(mutation: Mutation): boolean {
    return this.#deltasOf(mutation)?.isDelta(mutation) === true;
  }

  /** Whether `next` would leave a delta among these mutations. */
  lacksBase(mutations: readonly Mutation[]): boolean {
    const isFirst = (name: string, index: number) =>
      mutations.findIndex((each) => nameOf(each) === name) === index;
    return mutations.some(
      (each, index) => this.isDelta(each) && !this.#bases.has(nameOf(each)) && isFirst(nameOf(each), index),
    );
  }

  /** Another reader that gets these can go on from here. */
  bases(): Iterable<Mutation> {
    return this.#bases.values();
  }

  clear(): void {
    this.#bases.clear();
  }

  #deltasOf(mutation: Mutation): Module["deltas"] {
    return this.#options.isWanted?.(mutation) === false
      ? undefined
      : this.#modules.get(mutation.module)?.deltas;
  }
}
