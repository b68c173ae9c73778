/**
 * Guesses the model of a history from its operations, for a file that comes without one.
 *
 * The operations show which object was tested, but not what it promises. So the guess is the usual promise for that
 * object: linearizability, and strict serializability for transactions. Only final reads are a sign that reads may be
 * stale. Whoever shows the verdict must say that its model is a guess.
 */
import { bankFunctions } from "./sums/bank.ts";
import { isConditional } from "./answers/conditions.ts";
import { eventualCounterFunctions } from "./sums/eventual-counter.ts";
import { isRead } from "./functions.ts";
import { kafkaFunctions } from "./kafka/check.ts";
import type { ModelName } from "./model-table.ts";
import type { History, Operation } from "./types.ts";
import { uniqueIdsFunctions } from "./unique-ids.ts";
import { isList, isNumber } from "./value.ts";

/** `fits` decides between models whose operations have the same names. */
type Candidate = readonly [
  name: ModelName,
  functions: readonly string[],
  fits?: (history: History) => boolean,
];

const isPlain = (history: History) => !history.some(isConditional);
const hasFinalReads = (history: History) => history.some(({ isFinal }) => isFinal);
const readsList = (history: History) => history.some((each) => isRead(each) && isList(each.output));
const isCounted = (history: History) =>
  history.every(({ input, output }) => !isList(output) && (input === null || isNumber(input)));

const readsText = (each: Operation) => isRead(each) && typeof each.output === "string";

/** Some histories record the steps only in the answer. */
const hasStep = (kind: string) => (history: History) =>
  history.some(({ input, output }) => {
    const steps = input ?? output;
    return isList(steps) && steps.some((step) => isList(step) && step[0] === kind);
  });

/** The first that knows all operations is taken. */
const candidates: readonly Candidate[] = [
  ["register", ["read", "write"], isPlain],
  ["register-cas", ["read", "write", "cas"], isPlain],
  ["kv", ["put", "get", "delete", "cas", "write", "read"]],
  ["list-append", ["append", "read"], (history) => !history.some(readsText)],
  ["kv-append", ["put", "append", "get", "write", "read"], (history) => !readsList(history)],
  ["pn-counter", eventualCounterFunctions, (history) => isCounted(history) && hasFinalReads(history)],
  ["counter", eventualCounterFunctions, isCounted],
  ["broadcast", ["broadcast", "read"]],
  ["set-full", ["add", "remove", "read", "get"], hasFinalReads],
  ["set", ["add", "remove", "contains", "read"]],
  ["queue", ["enqueue", "dequeue"]],
  ["mutex", ["acquire", "release"]],
  ["bank", bankFunctions],
  ["txn-list-append", ["txn"], hasStep("append")],
  ["txn-rw-register", ["txn"]],
  ["unique-ids", uniqueIdsFunctions],
  ["echo", ["echo"]],
  ["kafka", kafkaFunctions],
];

export const functionsOf = (history: History): string[] => [...new Set(history.map(({ f }) => f))];

/** Null when no model knows all operations. */
export function guessModel(history: History): ModelName | null {
  const used = functionsOf(history);
  const found = candidates.find(
    ([, functions, fits]) => used.every((f) => functions.includes(f)) && (fits?.(history) ?? true),
  );
  return found?.[0] ?? null;
}
