/** Suspects: the operations of a counter-example that may have the wrong answer. Every output marks these red. */
import { stepsOf } from "./transactions/steps.ts";
import type { CounterExample, Operation } from "./types.ts";

/**
 * In the order of invocation. There are several where the history does not show which of them is wrong. A failed
 * operation whose effect would explain the answers is among them, although it is not in `operations`.
 */
export function suspectsOf({
  operations,
  blame,
  cases,
  failures = [],
}: CounterExample): readonly Operation[] {
  if (cases !== undefined) return operations.filter(hasAnsweredRead);
  const ids = new Set([blame?.operation, ...(blame?.alternatives ?? [])]);
  return [...operations.filter(({ id }) => ids.has(id)), ...failures].sort((a, b) => a.invoked - b.invoked);
}

const hasAnsweredRead = (transaction: Operation): boolean =>
  transaction.outcome === "ok" && stepsOf(transaction).some(({ kind }) => kind === "r");
