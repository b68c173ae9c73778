/**
 * The transactions of a run, and how they appear in its history.
 *
 * Nobody can tell the order of transactions that overwrite values. So `append` keeps a list of words in each key: it
 * reads the lists, and writes longer ones if they are unchanged. Each read then shows the order of all earlier writes,
 * which is what checks/transactions/lists.ts needs.
 */
import type { TransactionResult } from "../strong/operations.ts";
import type { Json } from "../../../events/event.ts";
import type { CallRecord } from "../../../scenario/run.types.ts";
import { transactionOf, type TransactionRequest } from "./requests.ts";

const describeSteps = (value: string | null): string[] => value?.split(" ") ?? [];

export const listsRead = (keys: readonly string[]): TransactionRequest => ({
  kind: "transaction",
  isOfLists: true,
  body: { success: [...new Set(keys)].map((key) => ({ get: key })) },
});

export const listsAppended = ({ results }: TransactionResult, word: string): TransactionRequest => ({
  kind: "transaction",
  isOfLists: true,
  body: {
    compare: results.map(({ key, version }) => ({ key, version })),
    success: results.map(({ key, value = null }) => ({
      put: key,
      value: [...describeSteps(value), word].join(" "),
    })),
    failure: results.map(({ key }) => ({ get: key })),
  },
});

/** The steps in Jepsen's form. With a result, those that were carried out; otherwise all that may be. */
export function historySteps(
  { body, isOfLists }: TransactionRequest,
  result: TransactionResult | undefined,
  hasReads: boolean,
): Json {
  const { success, failure } = transactionOf(body);
  const steps = result === undefined ? [...success, ...failure] : result.succeeded ? success : failure;
  return steps.map((step, index): Json => {
    const { key } = step;
    if (step.kind === "delete") return ["w", key, null];
    if (step.kind === "put")
      return isOfLists ? ["append", key, describeSteps(step.value).at(-1)!] : ["w", key, step.value];
    if (!hasReads) return ["r", key, null];
    const read = result?.results[index]?.value ?? null;
    return ["r", key, isOfLists && result ? describeSteps(read) : read];
  });
}

/** True when checks/key-by-key.ts leaves out a comparison of this call. */
export function hasUnjudgedComparison({ call: { request }, outcome, answer }: CallRecord): boolean {
  if (request.kind !== "transaction" || request.isOfLists || outcome === "fail") return false;
  const { compare, success } = transactionOf(request.body);
  const hasHeld = answer?.ok === true && answer.transaction?.succeeded === true;
  const written = new Set(success.filter(({ kind }) => hasHeld && kind !== "get").map(({ key }) => key));
  return compare.some(({ key }) => !written.delete(key));
}
