/** The words on a bar: the request and its answer. Of a long answer, the part that the proof speaks of is shown. */
import { type Format, formatRequest, formatStep } from "../../checks/wording.ts";
import { answered, keyName } from "../../checks/describe.ts";
import { errorName, noSuchKey, preconditionFailed } from "../../checks/errors.ts";
import { isReading } from "../../checks/functions.ts";
import { acknowledgementOf, polledBy, sendOf } from "../../checks/kafka/operations.ts";
import { isAcknowledgement } from "../../checks/models/model.ts";
import { isTransaction, stepsOf } from "../../checks/transactions/steps.ts";
import type { CounterExample, Operation } from "../../checks/types.ts";
import { inShort, isList, isMap, isSame, type Value } from "../../checks/value.ts";

/** Words that stay on one line if they can. */
export interface Phrase {
  readonly text: string;
  /** Marks what the proof does not need. */
  readonly isQuiet?: boolean;
}

/** What the proof speaks of. */
export interface Focus {
  readonly keys: ReadonlySet<string>;
  readonly values: readonly Value[];
  /** The place in a log. */
  readonly offset: number | undefined;
  /** True when the offsets of a poll matter, and its messages do not. */
  readonly isOfOffsets: boolean;
  /** True when the answer to a transaction is not that of its request. */
  readonly hasOtherSteps: boolean;
}

export function focusOf({ anomaly, blame, cases }: CounterExample): Focus {
  const edges = [...(anomaly?.cycle ?? []), ...(cases?.first.flatMap(({ cycle }) => cycle) ?? [])];
  return {
    keys: new Set([anomaly, ...edges].flatMap((each) => each?.key ?? [])),
    values: [blame?.value, anomaly?.value, anomaly?.expected, ...edges.map(({ value }) => value)].filter(
      (value) => value !== undefined,
    ),
    offset: anomaly?.offset,
    isOfOffsets: ["lost", "skipped", "reordered"].includes(anomaly?.kind ?? ""),
    hasOtherSteps: anomaly?.kind === "unexpected" && anomaly.key === null,
  };
}

/** A number or a letter alone would be read as a value, and "at A" is no noun. */
export const clientName = (process: string): string =>
  /^(\d+|.|at .+)$/.test(process) ? `process ${process}` : process;

export function subjectOf({ f, process, access, isFinal, node }: Operation): string {
  // The name of a user's operation, such as "book" or "charges", need not be a noun in the singular.
  if (access !== undefined && isFinal === true && node !== undefined) return `The final read at ${node}`;
  const noun = access === undefined ? f : "call";
  return `The ${noun === "txn" ? "transaction" : noun} by ${clientName(process)}`;
}

const itemsMax = 5;
const lettersMax = 24;
const stepsMax = 6;

/** Cuts out the middle, because values often differ only at their ends. */
export function clipped(text: string, most = lettersMax): string {
  if (text.length <= most) return text;
  return `${text.slice(0, most / 2 - 1)}…${text.slice(-most / 2)}`.toWellFormed();
}

/** Formats a value with non-breaking spaces. */
export const short = (value: Value, most?: number): string =>
  value === null ? "nothing" : clipped(inShort(value, Infinity), most).replaceAll(" ", "\u00a0");

/** The items around the one at `centre`, or else the last ones. */
function excerpt<Item>(
  items: readonly Item[],
  centre: number,
  wordOf: (item: Item) => string,
  most = itemsMax,
): string {
  const last = Math.max(0, items.length - most);
  const from = centre < 0 ? last : Math.min(last, Math.max(0, centre - (most >> 1)));
  const words = items.slice(from, from + most).map(wordOf);
  return [...(from > 0 ? ["…"] : []), ...words, ...(from < last ? ["…"] : [])].join(", ");
}

/** Where one of the values is, or where a number would be among growing numbers. */
function placeIn(items: readonly Value[], values: readonly Value[]): number {
  const found = values.map((value) => items.findIndex((item) => isSame(item, value))).find((at) => at >= 0);
  const [missing] = values;
  return (
    found ??
    items.findIndex((item) => typeof item === "number" && typeof missing === "number" && item > missing)
  );
}

function valueText(value: Value, { values }: Focus): string {
  if (isList(value))
    return `[${excerpt(value, placeIn(value, values), (item) => (item === null ? "null" : short(item, 14)))}]`;
  if (!isMap(value)) return short(value);
  const fields = Object.entries(value);
  const centre = Math.max(
    0,
    fields.findIndex(([name]) => values.includes(name)),
  );
  return `{${excerpt(fields, centre, ([name, item]) => `${clipped(name, 14)}: ${short(item, 14)}`, 8)}}`;
}

const formatFor = (focus: Focus): Format => ({
  key: (key) => keyName(clipped(key)),
  value: (value) => valueText(value, focus),
});

const findings = new Map([
  [noSuchKey, "no such key"],
  [preconditionFailed, "refused"],
]);

function failureOf(operation: Operation): string {
  const { outcome, error } = operation;
  return (outcome === "fail" && error !== undefined && findings.get(errorName(error))) || answered(operation);
}

/** Null for an answer that only acknowledges a change. */
function answerOf(operation: Operation, focus: Focus): string | null {
  const { f, outcome, output } = operation;
  if (outcome !== "ok") return failureOf(operation);
  if (operation.access !== undefined)
    return output === null && operation.access !== "read" ? null : valueText(output, focus);
  if (f === "cas") return output === false ? "refused" : "ok";
  if (f === "acquire" || f === "release") return "ok";
  const isAnswer = isReading(f) || ["dequeue", "contains", "echo", "generate", "mint"].includes(f);
  if (!isAnswer && (isAcknowledgement(operation) || output === "")) return null;
  return valueText(f === "echo" && isMap(output) ? (output["echo"] ?? output) : output, focus);
}

const exchange = (request: string, answer: string | null): Phrase[] =>
  answer === null ? [{ text: request }] : [{ text: `${request}:` }, { text: answer }];

function stepPhrases(operation: Operation, focus: Focus): Phrase[] {
  const isAnswered = operation.outcome === "ok" && !focus.hasOtherSteps;
  const steps = stepsOf(isAnswered ? operation : { ...operation, outcome: "unknown" });
  const isNeeded = (key: string) => focus.keys.size === 0 || focus.keys.has(key);
  const kept = (steps.length > stepsMax ? steps.filter(({ key }) => isNeeded(key)) : steps).slice(
    0,
    stepsMax,
  );
  const phrases = kept.map((step): Phrase => ({
    text: formatStep(step, isAnswered, formatFor(focus)),
    isQuiet: !isNeeded(step.key),
  }));
  const all = [
    ...phrases,
    ...(kept.length < steps.length
      ? [{ text: `and ${steps.length - kept.length} more`, isQuiet: true }]
      : []),
    ...(operation.outcome === "ok" ? [] : [{ text: failureOf(operation) }]),
  ];
  return all.map((phrase, at) => (at < all.length - 1 ? { ...phrase, text: `${phrase.text},` } : phrase));
}

function pollPhrases(poll: Operation, focus: Focus): Phrase[] {
  const all = [...polledBy(poll)];
  const needed = all.filter(([key]) => focus.keys.has(key));
  if (needed.length === 0)
    return exchange(
      "poll",
      all.length === 0 ? "nothing" : `nothing of key ${clipped([...focus.keys].join(", "))}`,
    );
  return needed.flatMap(([key, messages]) => {
    const exact = messages.findIndex(({ offset }) => offset === focus.offset);
    const centre =
      exact < 0 ? messages.findIndex(({ offset }) => offset > (focus.offset ?? Infinity)) : exact;
    return exchange(
      `${poll.isFinal ? "final " : ""}poll ${clipped(key)}`,
      focus.isOfOffsets
        ? `${messages.length === 1 ? "offset" : "offsets"} ${excerpt(messages, centre, ({ offset }) => String(offset))}`
        : excerpt(messages, centre, ({ offset, message }) => `${short(message, 14)} at offset ${offset}`, 3),
    );
  });
}

function sendPhrases(send: Operation): Phrase[] {
  const { key, message } = sendOf(send);
  const answer = send.outcome === "ok" ? `offset ${acknowledgementOf(send).offset}` : failureOf(send);
  return exchange(`send ${short(message)} to ${clipped(key)}`, answer);
}

/** Empty for an operation without steps, and for one whose steps have no known shape: that may be what is wrong. */
function phrasesOfSteps(operation: Operation, checker: string, focus: Focus): Phrase[] {
  const { f, outcome } = operation;
  try {
    if (operation.access !== undefined) return [];
    if (isTransaction(operation)) return stepPhrases(operation, focus);
    if (checker !== "kafka") return [];
    if (f === "poll")
      return outcome === "ok" ? pollPhrases(operation, focus) : exchange(f, failureOf(operation));
    return f === "send" ? sendPhrases(operation) : [];
  } catch {
    return [];
  }
}

export function phrasesOf(operation: Operation, checker: string, focus: Focus): Phrase[] {
  const steps = phrasesOfSteps(operation, checker, focus);
  if (steps.length > 0) return steps;
  return exchange(
    `${operation.isFinal ? "final " : ""}${formatRequest({ ...operation, f: clipped(operation.f) }, formatFor(focus))}`,
    answerOf(operation, focus),
  );
}
