/** Transactions as the models of single keys see them. */
import { oneWritePerToken } from "./attempts.ts";
import { asPlainOperations, isTransaction, stepsOf } from "../transactions/steps.ts";
import type { History } from "../types.ts";

/**
 * Replaces each transaction by its reads and writes, for models of single keys. These cannot check its atomicity. A
 * comparison that held becomes the condition of the first write of its key.
 */
export function keyByKey(history: History): History {
  if (!history.some(isTransaction)) return history;
  const transactions = oneWritePerToken(history)
    .filter(isTransaction)
    .flatMap((merged) => {
      const { token: _, held = [], version, ...operation } = merged;
      const steps = stepsOf(operation);
      return steps.flatMap((step): History => {
        const { kind, key, value } = step;
        const isFirstWrite = step === steps.find((other) => other.key === key && other.kind === "w");
        const condition = isFirstWrite ? held.find((comparison) => comparison.key === key) : undefined;
        const alone = {
          ...operation,
          input: [[kind, key, value]],
          output: null,
          ...(kind === "w" && version !== undefined && { version }),
          ...(condition !== undefined && { if: condition }),
        };
        return asPlainOperations([alone])!;
      });
    });
  return [...history.filter((operation) => !isTransaction(operation)), ...transactions]
    .sort((a, b) => a.invoked - b.invoked)
    .map((operation, id) => ({ ...operation, id }));
}
