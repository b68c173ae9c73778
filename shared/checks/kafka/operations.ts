/**
 * The operations of a history of logs, as Maelstrom's workload kafka records them:
 *
 *   send    [["send", key, message]]  is answered with  [["send", key, [offset, message]]]
 *   poll    [["poll"]]                is answered with  [["poll", {key: [[offset, message], …]}]]
 *   assign  [key, …]                  chooses the keys of later polls. Its answer may have their committed offsets
 *   crash                             replaces the client
 *
 * A poll also commits its offsets. A commit of its own is `commit_offsets` with {key: offset}.
 */
import { nameOf } from "../reading/edn.ts";
import { fractionOf } from "../sums/exact.ts";
import { wrongShape } from "../models/model.ts";
import type { Operation } from "../types.ts";
import { isList, isMap, isNumber, type Value } from "../value.ts";

/** A bigint only where a number is not exact, so that equal offsets are equal as keys of a Map. */
export type Offset = number | bigint;

export const byOffset = (a: Offset, b: Offset): number => (a < b ? -1 : a > b ? 1 : 0);

/** Null when the value is not a whole number. */
function offsetOf(value: Value | undefined): Offset | null {
  if (value === undefined || !isNumber(value)) return null;
  if (typeof value === "number" && Number.isSafeInteger(value)) return value;
  const exact = fractionOf(value);
  return exact?.over === 1n ? exact.count : null;
}

export interface Placed {
  readonly offset: Offset;
  readonly message: Value;
}

function placedIn(pair: Value | undefined): Placed | null {
  if (pair === undefined || !isList(pair) || pair.length !== 2) return null;
  const offset = offsetOf(pair[0]);
  return offset === null ? null : { offset, message: pair[1]! };
}

/** The arguments of the only step. */
function stepIn(value: Value, name: string): readonly Value[] | null {
  const step = isList(value) && value.length === 1 ? value[0]! : null;
  return isList(step) && step[0] === name ? step.slice(1) : null;
}

/** `offset` is null unless the send was acknowledged. This and the next functions throw an Error for a value of another shape. */
export function sendOf(send: Operation): { key: string; message: Value; offset: Offset | null } {
  const step = stepIn(send.input, "send");
  if (step?.length !== 2) throw wrongShape(send, "input", '[["send", key, message]]');
  const offset = send.outcome === "ok" ? acknowledgementOf(send).offset : null;
  return { key: nameOf(step[0]!), message: step[1]!, offset };
}

/** What the answer to a send says. */
export function acknowledgementOf(send: Operation): Placed & { readonly key: string } {
  const step = stepIn(send.output, "send");
  const placed = step?.length === 2 ? placedIn(step[1]) : null;
  if (placed === null) throw wrongShape(send, "output", '[["send", key, [offset, message]]]');
  return { key: nameOf(step![0]!), ...placed };
}

const wrongPoll = (poll: Operation): Error =>
  wrongShape(poll, "output", '[["poll", {key: [[offset, message], …]}]]');

/** The answer to a poll by key. */
export function answerTo(poll: Operation): Readonly<Record<string, Value>> {
  const step = stepIn(poll.output, "poll");
  const logs = step?.[0] ?? {};
  if (step === null || step.length > 1 || !isMap(logs)) throw wrongPoll(poll);
  return logs;
}

/** The messages of an answered poll by key, without the keys that have none. */
export function* polledBy(poll: Operation): Generator<readonly [key: string, messages: readonly Placed[]]> {
  for (const [key, pairs] of Object.entries(answerTo(poll))) {
    if (pairs === null) continue;
    if (!isList(pairs)) throw wrongPoll(poll);
    const messages = pairs.map(placedIn);
    if (!messages.every((placed) => placed !== null)) throw wrongPoll(poll);
    if (messages.length > 0) yield [key, messages];
  }
}

export function keysOf(assign: Operation): readonly string[] {
  const keys = assign.input ?? [];
  if (!isList(keys)) throw wrongShape(assign, "input", "a list of keys");
  return keys.map(nameOf);
}

/** The offsets by key that a commit asks for, or that an assign is answered with. */
export function offsetsIn(operation: Operation, what: "input" | "output"): ReadonlyMap<string, Offset> {
  const wrong = () => wrongShape(operation, what, "{key: offset}");
  const fields = operation[what];
  if (!isMap(fields)) throw wrong();
  const offsets = new Map<string, Offset>();
  for (const [key, value] of Object.entries(fields)) {
    const offset = offsetOf(value);
    if (offset !== null) offsets.set(key, offset);
    else if (value !== null || what === "input") throw wrong();
  }
  return offsets;
}

export const isListing = ({ f, output }: Operation): boolean => f === "assign" && isMap(output);

/** Throws for a request or an answer that the checker would otherwise pass over, whatever the outcome. */
export function refuseOtherShapes(operation: Operation): void {
  const { f, input, output } = operation;
  if (f === "poll" && input !== null && (stepIn(input, "poll")?.length ?? 2) > 1)
    throw wrongShape(operation, "input", '[["poll"]]');
  if (f === "commit_offsets") offsetsIn(operation, "input");
  if (f !== "assign") return;
  const keys = keysOf(operation);
  if (isListing(operation)) offsetsIn(operation, "output");
  else if (output !== null && !(isList(output) && isSameSet(output.map(nameOf), keys)))
    throw wrongShape(operation, "output", "the keys of its request, or {key: offset}");
}

const isSameSet = (a: readonly string[], b: readonly string[]): boolean =>
  new Set(a).symmetricDifference(new Set(b)).size === 0;

export const isAnsweredPoll = ({ f, outcome }: Operation): boolean => f === "poll" && outcome === "ok";
