/**
 * Builds tables from a snapshot and a log.
 *
 * It only applies mutations, after migrating older ones (./schema). It does not know reducers, subscribers, clocks or
 * random numbers, so a replay cannot touch them by accident. `replaying` is true from the beginning until `finish`; a
 * server shows it and refuses calls and subscriptions until then.
 */
import type { Schema } from "./schema.ts";
import type { Tables } from "./tables.ts";
import type { Committed, Mutation, Position, SchemaVersions } from "./types.ts";
import { isSameRow } from "./downgrade-mark.ts";

export class Replay {
  readonly tables: Tables;
  /** Numbers of what was applied so far. `migrated`: mutations that were written under an older version. */
  readonly counts = { rows: 0, transactions: 0, mutations: 0, migrated: 0 };
  readonly #schema: Schema;
  readonly #load: (mutation: Mutation) => void;
  #position: Position;
  #first: Position | null = null;
  #replaying = true;

  /** `position`: the position of the snapshot, or 0 without a snapshot. `load` puts a mutation into the tables. */
  constructor(
    tables: Tables,
    schema: Schema,
    position: Position,
    load = (mutation: Mutation) => tables.apply(mutation),
  ) {
    this.#load = load;
    this.tables = tables;
    this.#schema = schema;
    this.#position = position;
  }

  get replaying(): boolean {
    return this.#replaying;
  }

  /** Position of the last transaction that was applied. */
  get position(): Position {
    return this.#position;
  }

  /** Position of the first transaction that was applied; null before that. */
  get first(): Position | null {
    return this.#first;
  }

  /** Applies the rows of a snapshot. Throws SchemaError. */
  rows(rows: Iterable<Mutation>, versions: SchemaVersions): void {
    for (const row of rows) {
      this.#apply(row, versions);
      this.counts.rows += 1;
    }
  }

  /**
   * Applies a transaction: all of it, or nothing when it throws SchemaError. Positions must grow. Gaps are not checked
   * here, because the log reports them.
   */
  transaction({ position, mutations, versions }: Committed): void {
    if (position <= this.#position)
      throw new RangeError(`transaction ${position} is replayed after ${this.#position}`);
    if (mutations.length === 1) this.#apply(mutations[0]!, versions);
    else this.#applyAll(mutations, versions);
    this.#first ??= position;
    this.#position = position;
    this.counts.transactions += 1;
    this.counts.mutations += mutations.length;
  }

  finish(): void {
    this.#replaying = false;
  }

  #applyAll(mutations: readonly Mutation[], versions: SchemaVersions | null): void {
    const read = mutations.map((mutation) => this.#schema.read(mutation, versions));
    for (const [index, each] of read.entries()) this.#put(mutations[index]!, each);
  }

  #apply(mutation: Mutation, versions: SchemaVersions | null): void {
    this.#put(mutation, this.#schema.read(mutation, versions));
  }

  #put(written: Mutation, read: readonly Mutation[]): void {
    if (isSameRow(written, this.#schema.downgradeMark)) return;
    if (read.length !== 1 || read[0] !== written) this.counts.migrated += 1;
    for (const mutation of read) this.#load(this.#whole(mutation));
  }

  /** See ./deltas. */
  #whole(mutation: Mutation): Mutation {
    const { module, table, key } = mutation;
    const deltas = this.#schema.modules.get(module)?.deltas;
    return deltas?.isDelta(mutation)
      ? deltas.expand(this.tables.row(module, table, key), mutation)
      : mutation;
  }
}
