/** Puts, deletes, compare-and-set and transactions on the table of strong keys. */
import type { TimeMs } from "../../../ids.ts";
import type { Expected } from "../replication/types.ts";
import { ReducerError } from "../../../node/tables/module.ts";
import type { Tables } from "../../../node/tables/tables.ts";
import type { Mutation, Row } from "../../../node/tables/types.ts";
import {
  operationSizeMax,
  sizeOf,
  type TransactionStep,
  type Transaction,
  type TransactionResult,
  type Versioned,
  type Write,
} from "./operations.ts";

/** What a write would do. The tables are not changed yet. */
export interface Effect {
  readonly result: Row;
  readonly mutations: readonly Mutation[];
}

const absent: Versioned = { value: null, version: 0, at: 0 };

export const readKey = (tables: Tables, key: string): Versioned =>
  (tables.row("strong", "keys", key) as Versioned | undefined) ?? absent;

const holds = (expected: Expected, found: Versioned): boolean =>
  "version" in expected ? expected.version === found.version : expected.value === found.value;

function mutationOf(step: Exclude<TransactionStep, { kind: "get" }>, version: number, at: TimeMs): Mutation {
  const row = step.kind === "put" ? { value: step.value, version, at } : undefined;
  return { module: "strong", table: "keys", key: step.key, row };
}

/** `next`: the version of what is written. Throws ReducerError "compare_failed". */
export function writeKey(
  tables: Tables,
  write: Extract<Write, { kind: "put" | "delete" }>,
  next: number,
  at: TimeMs,
): Effect {
  const { key, expected } = write;
  if (expected !== undefined && !holds(expected, readKey(tables, key))) {
    const { version } = readKey(tables, key);
    const found = version === 0 ? "has no value" : `has the value of version ${version}`;
    throw new ReducerError(
      "compare_failed",
      `The key "${key}" ${found}, which is not what "if" expects. Nothing was written: read the key and try again.`,
    );
  }
  return { result: at, mutations: [mutationOf(write, next, at)] };
}

/** A get sees the earlier steps of its transaction. Throws ReducerError "too_large". */
export function transact(tables: Tables, transaction: Transaction, next: number, at: TimeMs): Effect {
  const succeeded = transaction.compare.every((expected) => holds(expected, readKey(tables, expected.key)));
  const written = new Map<string, Mutation>();
  const results = (succeeded ? transaction.success : transaction.failure).map((step) => {
    const { key } = step;
    if (step.kind !== "get") written.set(key, mutationOf(step, next, at));
    const own = written.get(key);
    const { value, version } = own ? ((own.row as Versioned | undefined) ?? absent) : readKey(tables, key);
    return step.kind === "get" ? { key, value, version } : { key, version };
  });
  if (sizeOf(results) > operationSizeMax) {
    throw new ReducerError(
      "too_large",
      `The transaction reads more than ${operationSizeMax} characters. Nothing was written: read fewer keys in it.`,
    );
  }
  return { result: { succeeded, results } satisfies TransactionResult, mutations: [...written.values()] };
}
