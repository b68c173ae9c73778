/** Words for operations and verdicts, the same in every checker. */
import { formatRequest, type Format, formatRead } from "../trace/clients/operation-words.ts";
import { asRecorded, errorName, noSuchKey, preconditionFailed } from "./answers/errors.ts";
import { isReading, isUpdating, takesNoValue } from "./functions.ts";
import { placeOf } from "./models/model.ts";
import { placeInFile } from "./place.ts";
import { inShort, type Value, isMap, isSame } from "./value.ts";
import type { Blame, EventRef, History, ModelOptions, Operation, Refutation, Verdict } from "./types.ts";
import { nameOf } from "./reading/edn.ts";

/** The format of a history's operations in sentences. */
export const inProse = (value: (value: Value) => string): Format<Value> => ({
  key: (key) => keyName(nameOf(key)),
  value,
});

const briefly = inProse(inShort);

/** A user's operation has no known grammar: "book room-1 7". */
export function describeRequest({ f, key, input, access }: Operation, format: Format<Value>): string {
  const request = { f, key: key ?? undefined };
  if (access !== undefined)
    return formatRequest(request, format) + (input === null ? "" : ` ${format.value(input)}`);
  if (f === "transfer" && isMap(input)) {
    const { amount = null, from = null, to = null } = input;
    return `transfer ${format.value(amount)} from ${nameOf(from)} to ${nameOf(to)}`;
  }
  // Some histories repeat the answer in the request.
  const hasInput = input === null ? isUpdating(f) : !takesNoValue(f) || f === "inc";
  return formatRequest(hasInput ? { ...request, input } : request, format);
}

/** The request in a few words: "write 1 to x". */
export const asked = (operation: Operation): string => describeRequest(asRecorded(operation), briefly);

/** The answer, by default in a few words. */
export function answered(operation: Operation, format = briefly): string {
  const { f, outcome, input, output, error } = asRecorded(operation);
  if (outcome === "unknown") return "no answer";
  if (outcome === "fail") return error === undefined ? "failed" : `failed: ${shortError(error)}`;
  if (operation.access !== undefined)
    return output === null && operation.access !== "read" ? "ok" : format.value(output);
  if (isReading(f)) return formatRead(output, format);
  if (f === "cas" && output === false) return "found another value";
  // Many clients answer a write by repeating the value.
  const isRepeated = (f === "write" || f === "put") && isSame(input, output);
  return output === null || isRepeated ? "ok" : format.value(output);
}

export const shortError = (error: string): string => inShort(error, 40).replaceAll(/^"|"$/g, "");

/** What a failure says about the key, by the name of its error. */
const findings = new Map([
  [noSuchKey, "was told that the key does not exist"],
  [preconditionFailed, "was told that the precondition failed"],
]);

/** The node that a client spoke to. Where a history names none, each process stands for one. */
export const replicaOf = ({ node, process }: Operation): string => node ?? process;

/** A process in a sentence. A scenario may name a client by its place, "at A", or call it "client 1". */
export function processName(process: string): string {
  if (process.startsWith("at ")) return `the client ${process}`;
  return process.startsWith("client ") ? process : `process ${process}`;
}

/** Follows a noun: the read "on node-1". That is the node that answered. */
export const askedWhere = ({ node, servedBy = node, process }: Operation): string =>
  servedBy === undefined ? `of ${processName(process)}` : `on ${servedBy}`;

/** The name of a key in a sentence. A number alone would be read as a value. */
export const keyName = (key: string): string => (/^\d/.test(key) ? `key ${key}` : key);

/** A clause with the process: "process 0 wrote 1 to x (line 3)". */
export const did = (operation: Operation) =>
  `${processName(operation.process)} ${describeOperation(operation)}`;

/** The same clause without the process. */
export function describeOperation(operation: Operation): string {
  const place = placeInFile(operation);
  return `${describeCall(operation)}${place === undefined ? "" : ` (${place})`}`;
}

const pastTenses = new Map([
  ["add", "added"],
  ["append", "appended"],
  ["broadcast", "broadcast"],
  ["enqueue", "enqueued"],
  ["remove", "removed"],
  ["transfer", "transferred"],
]);

function describeCall(operation: Operation): string {
  const { f, key, input, output, outcome, error } = asRecorded(operation);
  const finding = outcome === "fail" && error !== undefined ? findings.get(errorName(error)) : undefined;
  if (finding !== undefined) return `asked to ${asked(operation)} and ${finding}`;
  if (outcome === "ok" && isReading(f)) {
    return `read ${formatRead(output, briefly)}${key === null ? "" : ` from ${keyName(key)}`}`;
  }
  if (outcome === "unknown") return `asked to ${asked(operation)} and got no answer`;
  if (outcome === "fail") return `asked to ${asked(operation)}, which failed`;
  if (f === "write" || f === "put")
    return `wrote ${inShort(input)}${key === null ? "" : ` to ${keyName(key)}`}`;
  if (f === "cas" && output === false) return `asked to ${asked(operation)} and found another value`;
  if (f === "delete") return `deleted ${key === null ? "it" : keyName(key)}`;
  // The name of a user's operation need not be a verb.
  const past = operation.access === undefined ? pastTenses.get(f) : undefined;
  const done = past === undefined ? `called ${asked(operation)}` : past + asked(operation).slice(f.length);
  return `${done}${output === null ? "" : ` and was answered ${inShort(output)}`}`;
}

/** `reason` is a clause of which `guilty` is the subject. */
export const blamed = (
  guilty: Operation,
  reason: string,
  against?: Operation | null,
  value?: Value,
): Blame => ({
  operation: guilty.id,
  reason,
  ...(against && against !== guilty && { against: against.id }),
  ...(value !== undefined && { value }),
});

/** Adds operations that may have the wrong answer instead of the blamed one. */
export function withAlternatives(blame: Blame, others: readonly Operation[]): Blame {
  const alternatives = [...new Set(others.map(({ id }) => id))].filter((id) => id !== blame.operation);
  return alternatives.length === 0 ? blame : { ...blame, alternatives };
}

/** As {@link blamed}, for two answers that exclude each other. */
export const blamedBoth: typeof blamed = (guilty, reason, other, value) =>
  withAlternatives(blamed(guilty, reason, other, value), other ? [other] : []);

/** The sentence that names all suspects, if the blame has alternatives. */
export function describeAlternatives(blame: Blame | undefined, operations: History): string[] {
  if (blame?.alternatives === undefined) return [];
  const ids = new Set([blame.operation, ...blame.alternatives]);
  const names = operations
    .filter(({ id }) => ids.has(id))
    .map((operation) => `to ${processName(operation.process)} (${placeOf(operation)})`);
  return [`These operations do not show which answer is wrong: the one ${names.join(" or ")}.`];
}

export type Verdicts = ReturnType<typeof verdictsOf>;

/** The verdict with further notes. */
export const withNotes = (verdict: Verdict, notes: readonly string[]): Verdict =>
  notes.length === 0 ? verdict : { ...verdict, notes: [...(verdict.notes ?? []), ...notes] };

/** The verdicts that a checker can give on this number of operations. */
export function verdictsOf(checker: string, operations: number) {
  const unknown = (summary: string): Verdict => ({ verdict: "unknown", checker, summary, operations });
  /** `proof` may be in any order; it is shown in the order of invocation. */
  const refuted = (
    { summary, proof, why, notes = [], ...rest }: Refutation,
    events?: readonly EventRef[],
  ) => {
    const ordered = [...new Set(proof)].sort((a, b) => a.invoked - b.invoked);
    events ??= ordered.flatMap((operation) => operation.events ?? []);
    const counterExample = {
      operations: ordered,
      why: [...why, ...describeAlternatives(rest.blame, ordered)],
      events,
      ...rest,
    };
    return withNotes({ verdict: "invalid", checker, summary, operations, counterExample }, notes);
  };
  const valid = (summary: string): Verdict => ({ verdict: "valid", checker, summary, operations });
  return {
    valid,
    unknown,
    /** No answer is wrong, but further reads might have shown a fault. */
    withGap(gap: string, onGap: ModelOptions["onGap"]): Verdict {
      if (onGap === undefined) return unknown(gap);
      onGap(gap);
      return valid("The model explains every response.");
    },
    outOfTime: () =>
      unknown("The limits were reached before the check was done; allow it more time or memory."),
    refuted,
    invalid: (summary: string, proof: History, why: readonly string[], events?: readonly EventRef[]) =>
      refuted({ summary, proof, why }, events),
  };
}
