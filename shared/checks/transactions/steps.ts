/**
 * Transactions as Jepsen writes them: an operation `txn` whose value is a list of steps, `[:append k v]`, `[:r k nil]`
 * or `[:w k v]`. The answer repeats the steps, with the values that were read.
 */
import { nameOf } from "../edn.ts";
import { placeOf } from "../models/model.ts";
import type { History, Operation } from "../types.ts";
import { inShort, isList, type Value } from "../value.ts";

export interface MicroOperation {
  readonly kind: "append" | "r" | "w";
  readonly key: string;
  /** The value that was written or read. */
  readonly value: Value;
}

export const isTransaction = ({ f }: Operation) => f === "txn";

/**
 * The steps from the answer if there is one, otherwise from the request. Throws an Error with one sentence when the
 * value is not a list of steps.
 */
export function stepsOf(operation: Operation): readonly MicroOperation[] {
  const { outcome, input, output } = operation;
  const steps = outcome === "ok" ? (output ?? input) : input;
  const wrong = (found: Value) =>
    new Error(
      `A transaction is a list of steps such as ["append","x",1], ["r","x",null] or ["w","x",1], not ${inShort(found)} (${placeOf(operation)}).`,
    );
  if (!isList(steps)) throw wrong(steps);
  return steps.map((step): MicroOperation => {
    const [kind, key, value = null] = isList(step) ? step : [];
    if ((kind !== "append" && kind !== "r" && kind !== "w") || key === undefined) throw wrong(step);
    return { kind, key: nameOf(key), value };
  });
}

const plain = { append: "append", r: "read", w: "write" } as const;

/**
 * Converts transactions with one step each to plain reads and writes. Returns null when a transaction has several
 * steps.
 */
export function asPlainOperations(history: History): History | null {
  const operations: Operation[] = [];
  for (const operation of history) {
    const [step, ...others] = stepsOf(operation);
    if (others.length > 0) return null;
    if (step === undefined) continue;
    const { kind, key, value } = step;
    const isAnsweredRead = kind === "r" && operation.outcome === "ok";
    operations.push({
      ...operation,
      f: plain[kind],
      key,
      input: kind === "r" ? null : value,
      output: isAnsweredRead ? value : null,
    });
  }
  return operations;
}
