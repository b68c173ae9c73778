/**
 * The state machine of one group: strong keys, and in group 0 also the replicated tables of the modules.
 *
 * Applying a command uses nothing but the command and the rows, so all members get the same rows and results. A command
 * makes all its changes or none.
 *
 * The result of an idempotent write is a row too. So a retry is recognised by any leader, after any restart or
 * snapshot. The row expires by the age of the group, which passes only while there is a leader and never faster than
 * real time.
 *
 * Source: Ongaro 2014, "Consensus: Bridging Theory and Practice", §6.3.
 */
import { idempotencyWindow } from "../../../clock/dotted.ts";
import type { TimeMs } from "../../../ids.ts";
import { createRandom } from "../../../random.ts";
import { type Module, ReducerError } from "../../../node/tables/module.ts";
import { runQuery } from "../tables/query.ts";
import { errorOf, moduleNamed, Runtime } from "../tables/runtime.ts";
import type { Tables } from "../../../node/tables/tables.ts";
import type { Mutation, Row } from "../../../node/tables/types.ts";
import { type Effect, readKey, transact, writeKey } from "./keys.ts";
import { digestOf, namedKinds, nameTaken, requestName } from "./idempotency.ts";
import {
  type Command,
  inBatches,
  keysOf,
  type Outcome,
  type Read,
  type StoredRow,
  type Write,
} from "./operations.ts";
import { replaceRows } from "./replace-rows.ts";
import { takeOverPrefix } from "./rows.ts";

/** A part of a snapshot. */
export interface Chunk {
  readonly age: TimeMs;
  readonly rows: readonly StoredRow[];
}

/** A row of `strong.requests`. `key` decides its group. */
interface IdempotencyRow {
  readonly key: string;
  readonly age: TimeMs;
  readonly outcome: Outcome;
  /** Absent where version 0.1.0 applied the write. */
  readonly digest?: string;
}

/** The row of `strong.facts` with a group's `versionOffset` has this name, followed by the group's first key. */
const offsetPrefix = "version-offset ";

/** Most expired results that one command deletes. It is more than one, so that deleting keeps up. */
const expiredAtOnce = 4;

export const storedRowOf = ({ module, table, key, row }: Mutation): StoredRow => [module, table, key, row!];
export const mutationOfRow = ([module, table, key, row]: StoredRow): Mutation => ({
  module,
  table,
  key,
  row,
});

/** The strong key by which a row belongs to a group; "" for the rows of group 0 that have none. */
export function groupKeyOf({ module, table, key, row }: Mutation): string {
  if (module !== "strong") return "";
  if (table === "facts") return key.startsWith(offsetPrefix) ? key.slice(offsetPrefix.length) : "";
  return table === "keys" ? key : (row as unknown as IdempotencyRow).key;
}

export class Machine {
  readonly tables: Tables;
  /** The highest age of a command so far. */
  age: TimeMs;
  /** The epoch of the newest cluster snapshot. It is also a row, but every step of the node reads it. */
  snapshotEpoch: number;
  /** A version is the index of its entry plus this. It is 0 unless a restore has raised the versions. */
  versionOffset = 0;
  readonly #runtime: Runtime;
  /** The age of each row of `strong.requests`, oldest first. */
  readonly #requestAges: Map<string, TimeMs>;

  constructor(modules: readonly Module[], rows: Iterable<Mutation>, age: TimeMs) {
    this.#runtime = new Runtime(modules);
    this.#runtime.replay(rows);
    this.tables = this.#runtime.tables;
    this.age = age;
    this.snapshotEpoch = Number(this.tables.row("strong", "facts", "snapshot") ?? 0);
    for (const { key, row } of this.tables.rows("strong", "facts"))
      if (key.startsWith(offsetPrefix)) this.versionOffset = Math.max(this.versionOffset, Number(row));
    const ages = Array.from(
      this.tables.rows("strong", "requests"),
      ({ key, row }) => [key, (row as unknown as IdempotencyRow).age] as const,
    );
    this.#requestAges = new Map(ages.sort(([, a], [, b]) => a - b));
  }

  rows(): Generator<Mutation> {
    return this.tables.rowsBeside([]);
  }

  /** Rows never change in place, so the chunks share them with the tables. */
  snapshot(chunkSize: number): Chunk[] {
    const [first = [], ...others] = inBatches(this.rows().map(storedRowOf), chunkSize);
    return [first, ...others].map((rows) => ({ age: this.age, rows }));
  }

  /** `index`: the last entry that is applied. */
  read(read: Read, index: number): Outcome {
    if (read.kind === "get") return { ok: true, result: readKey(this.tables, read.key), changed: 0, index };
    const outcome = runQuery(this.tables, this.#runtime.modules, read);
    return outcome.ok ? { ...outcome, changed: 0, index } : outcome;
  }

  /** True when the command's name is remembered for its key, but only for other kinds of writes. */
  isNameOfOtherKind({ write, token, age }: Command): boolean {
    if (token === undefined) return false;
    const [key = ""] = keysOf(write);
    const isKnown = (kind: Write["kind"]): boolean =>
      (this.#requestAges.get(requestName(kind, token, key)) ?? -Infinity) + idempotencyWindow >= age;
    return !isKnown(write.kind) && namedKinds.some(isKnown);
  }

  /** Changes the tables, and adds the changes to `changes`. */
  apply(index: number, command: Command, changes: Mutation[]): Outcome {
    const { write, token } = command;
    this.age = Math.max(this.age, command.age);
    this.#expire(changes);
    if (command.isNameTaken) return nameTaken;
    const isForGood = write.kind === "take-over";
    if (token === undefined && !isForGood) return this.#carryOut(index, command, changes);

    const [key = ""] = keysOf(write);
    const table = isForGood ? "facts" : "requests";
    const name = isForGood ? takeOverPrefix + write.id : requestName(write.kind, token!, key);
    const digest = isForGood ? undefined : digestOf(write);
    const earlier = this.tables.row("strong", table, name) as unknown as IdempotencyRow | undefined;
    if (earlier !== undefined && (isForGood || earlier.age + idempotencyWindow >= this.age)) {
      if ((earlier.digest ?? digest) !== digest) return nameTaken;
      return earlier.outcome.ok ? { ...earlier.outcome, repeated: true } : earlier.outcome;
    }
    const outcome = this.#carryOut(index, command, changes);
    const row: IdempotencyRow = { key, age: this.age, outcome, ...(digest !== undefined && { digest }) };
    this.#change({ module: "strong", table, key: name, row: row as unknown as Row }, changes);
    this.#requestAges.delete(name);
    if (!isForGood) this.#requestAges.set(name, this.age);
    return outcome;
  }

  #carryOut(index: number, { write, at }: Command, changes: Mutation[]): Outcome {
    if (write.kind === "call") {
      const context = { now: at, random: createRandom(write.seed), node: write.node };
      const { outcome, mutations } = this.#runtime.call(write, context);
      for (const mutation of mutations) changes.push(mutation);
      return outcome.ok ? { ...outcome, index } : outcome;
    }
    try {
      const version = index + this.versionOffset;
      const { result, mutations } = this.#effectOf(write, version, at);
      for (const mutation of mutations) this.#change(mutation, changes);
      const outcome = { ok: true, result, changed: mutations.length, index } as const;
      return version === index ? outcome : { ...outcome, version };
    } catch (error) {
      return { ok: false, error: errorOf(error, write.kind) };
    }
  }

  #effectOf(write: Exclude<Write, { kind: "call" }>, version: number, at: TimeMs): Effect {
    switch (write.kind) {
      case "put":
      case "delete":
        return writeKey(this.tables, write, version, at);
      case "transaction":
        return transact(this.tables, write, version, at);
      case "snapshot": {
        const row = Math.max(this.snapshotEpoch, write.after) + 1;
        this.snapshotEpoch = row;
        return { result: row, mutations: [{ module: "strong", table: "facts", key: "snapshot", row }] };
      }
      case "raise-versions": {
        const row = (this.versionOffset += Math.max(0, write.above - version));
        return {
          result: null,
          mutations: [{ module: "strong", table: "facts", key: offsetPrefix + write.from, row }],
        };
      }
      case "replace-rows":
        return replaceRows(this.tables, write);
      case "take-over":
        return { result: write.rows.length, mutations: write.rows.map((row) => this.#combined(row)) };
    }
  }

  #combined([module, table, key, own]: StoredRow): Mutation {
    const shared = this.tables.row(module, table, key);
    const row =
      shared === undefined ? own : moduleNamed(this.#runtime.modules, module).combine?.(table, shared, own);
    if (row !== undefined) return { module, table, key, row };
    throw new ReducerError(
      "row_exists",
      `The replicated table ${module}/${table} already has a row "${key}". Nothing was taken over: remove one of the two rows and try again.`,
    );
  }

  #expire(changes: Mutation[]): void {
    if (this.#requestAges.size === 0) return;
    for (const [key, age] of this.#requestAges.entries().take(expiredAtOnce)) {
      if (age + idempotencyWindow >= this.age) return;
      this.#requestAges.delete(key);
      this.#change({ module: "strong", table: "requests", key, row: undefined }, changes);
    }
  }

  #change(mutation: Mutation, changes: Mutation[]): void {
    this.tables.apply(mutation);
    changes.push(mutation);
  }
}
