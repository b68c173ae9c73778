/** What an operation reads and writes, under any model. The rule of evidence and the final reads both go by this. */
import { nameOf } from "../reading/edn.ts";
import type { History, Operation } from "../types.ts";
import { canonical, isList, isNumber } from "../value.ts";

/** Null is the key of a model with one object. All logs of kafka count as one, because a final poll reads them all. */
type Key = string | null;

const none: readonly Key[] = [];

/** Functions whose answer shows nothing of what the object held. */
const blind = new Set([
  "write",
  "put",
  "delete",
  "append",
  "add",
  "broadcast",
  "inc",
  "enqueue",
  "remove",
  "transfer",
  "send",
]);
/** Functions that read and write at once. */
const comparing = new Set(["cas", "acquire", "release"]);
/** The bookkeeping of kafka's clients. */
const neither = new Set(["assign", "crash", "commit_offsets"]);

/** The keys of a transaction's reads, or of its other steps. */
function keysOfSteps({ input }: Operation, areReads: boolean): Key[] {
  const keys: Key[] = [];
  for (const step of isList(input) ? input : [])
    if (isList(step) && (step[0] === "r") === areReads) keys.push(nameOf(step[1] ?? null));
  return keys;
}

export function keysWrittenBy(operation: Operation): readonly Key[] {
  const { f, key, access } = operation;
  if (access !== undefined) return access === "read" ? none : [key];
  if (f === "txn") return keysOfSteps(operation, false);
  if (f === "send") return [null];
  return blind.has(f) || comparing.has(f) ? [key] : none;
}

export function keysReadBy(operation: Operation): readonly Key[] {
  const { f, key, input, output, access } = operation;
  if (access !== undefined) return access === "write" ? none : [key];
  if (f === "txn") return keysOfSteps(operation, true);
  if (neither.has(f)) return none;
  // An addition may answer with the new count.
  const counts =
    (f === "inc" || f === "add") && isNumber(output) && canonical(output) !== canonical(input ?? 1);
  return !blind.has(f) || counts || operation.if !== undefined ? [key] : none;
}

export const isWrite = (operation: Operation): boolean => keysWrittenBy(operation).length > 0;

/** A cas that found another value has been answered, but has not succeeded. */
export const hasSucceeded = ({ f, outcome, output }: Operation): boolean =>
  outcome === "ok" && !(output === false && comparing.has(f));

/** The function. Transactions that write are a kind of their own, since a store may answer only the others. */
export const kindOf = (operation: Operation): string =>
  operation.f === "txn" && isWrite(operation) ? "txn that writes" : operation.f;

/** The keys that a write may have changed, in the order of their first writes. */
export const writtenKeys = (history: History): Key[] => [
  ...new Set(
    history.flatMap((operation) => (operation.outcome === "fail" ? none : keysWrittenBy(operation))),
  ),
];

/** A workload's operation without a key may be about any object. Without any write, every read counts. */
export function readsWrittenKey(history: History): (read: Operation) => boolean {
  const written = new Set(writtenKeys(history));
  return (read) =>
    written.size === 0 ||
    keysReadBy(read).some((key) => key === null || written.has(key) || written.has(null));
}
