/**
 * The rows of the turns that are not committed yet. The rows that they replace stay in memory until then, but they are
 * no longer data: a thousand overwrites of one key are one key.
 *
 * The replaced rows are looked up only on demand, so a node with room does not pay for that.
 */
import type { Tables } from "../../../../shared/node/tables/tables.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";

class Turn {
  bytes = 0;
  /** Mutations whose predecessors have not been looked up. */
  readonly unread: (readonly Mutation[])[] = [];
  newest: Map<string, Mutation> | undefined;
  replaced: Mutation[] | undefined;
}

export class UnsavedRows {
  readonly #tables: Pick<Tables, "mutation">;
  readonly #count: (row: Mutation, sign: 1 | -1) => void;
  /** Null unless a turn with rows is being committed. */
  #committing: Turn | null = null;
  #open = new Turn();

  /** `count` gets each replaced row with 1 when it is found, and with -1 when its successor is committed. */
  constructor(tables: Pick<Tables, "mutation">, count: (row: Mutation, sign: 1 | -1) => void) {
    this.#tables = tables;
    this.#count = count;
  }

  get bytes(): number {
    return this.#open.bytes + (this.#committing?.bytes ?? 0);
  }

  add(mutations: readonly Mutation[], bytes: number): void {
    this.#open.unread.push(mutations);
    this.#open.bytes += bytes;
  }

  turnBegan(): void {
    if (this.#open.unread.length === 0 && this.#open.newest === undefined) return;
    this.committed();
    this.#committing = this.#open;
    this.#open = new Turn();
  }

  committed(): void {
    this.#committing?.replaced?.forEach((row) => this.#count(row, -1));
    this.#committing = null;
  }

  findReplaced(): void {
    if (this.#committing !== null) this.#read(this.#committing);
    this.#read(this.#open);
  }

  #read(turn: Turn): void {
    if (turn.unread.length === 0) return;
    const newest = (turn.newest ??= new Map<string, Mutation>());
    for (const mutation of turn.unread.splice(0).flat()) {
      const { module, table, key } = mutation;
      const name = `${module} ${table} ${key}`;
      const old =
        newest.get(name) ?? this.#committing?.newest?.get(name) ?? this.#tables.mutation(module, table, key);
      newest.set(name, mutation);
      if (old === undefined) continue;
      (turn.replaced ??= []).push(old);
      this.#count(old, 1);
    }
  }
}
