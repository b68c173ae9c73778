/**
 * The numbers of a version, as a textbook writes them. There are four notations:
 *
 * - A version vector, {node-1: 2, node-3: 1}, counts the writes of the key by node, the version's own included. It names
 *   its nodes, so that it cannot be taken for the vector clock of an event.
 * - A dot and a context, (node-1, 2) {node-3: 1}, count the same writes. They are used for all versions of a key once a
 *   vector would be false for one of them: the second write at node-1 has not seen the first.
 * - Where the writes cannot be counted, dots and contexts have the nodes' raw counters. Only a table shows these, because
 *   it has room to say so.
 * - Last-write-wins compares timestamps: @ 14:03:07.250.
 *
 * All depend only on the events up to the moment that is shown.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { Key, TimeMs } from "../../../../ids.ts";
import type { Carried, HeldVersion } from "../../../../trace/decisions/numbers.ts";
import { type EventLog, naturalOrder } from "../../../../trace/event-log.ts";
import { stampText } from "../../../../trace/keys/write-stamps.ts";
import { isMerged } from "../../replication/strategies/behaviours.ts";
import { type Context, partsOf } from "../replicas/contexts.ts";
import { keyWrites, type KeyWrites } from "../replicas/key-writes.ts";

/** The counters are places among the writes of the key, or else the nodes' raw ones: see `isCountedAt`. */
export interface VersionNumbers {
  readonly writer: string;
  readonly counter: number;
  readonly context: Context;
}

/** Null when the write is not recorded, and for a strategy that compares no contexts. */
export function versionNumbers(writes: KeyWrites, dot: string, at: TimeMs): VersionNumbers | null {
  const write = writes.get(dot);
  const { strategy } = writes;
  if (write === undefined || write.misleadsFrom <= at) return null;
  if (strategy === "last-write-wins" || isMerged(strategy)) return null;
  const [writer, counter] = partsOf(dot);
  if (!writes.isCountedAt(at))
    return write.hasForgotten && strategy !== "server-vectors"
      ? null
      : { writer, counter, context: write.context };
  const context = placesOf(writes, writes.replacedBy(write));
  return context && { writer, counter: write.place, context };
}

/** A context with the place of each entry's write instead of its raw counter. Null when a write is not recorded. */
export function placesOf(writes: KeyWrites, context: Context): Context | null {
  const places = new Map<string, number>();
  for (const [writer, counter] of context) {
    const place = writes.get(`${writer}:${counter}`)?.place;
    if (place === undefined) return null;
    places.set(writer, place);
  }
  return places;
}

/** By their labels, so that node-2′ comes before node-2″. */
export const inWriterOrder = (writes: KeyWrites, writers: Iterable<string>): string[] =>
  [...new Set(writers)].sort((a, b) => naturalOrder(writes.labelOf(a), writes.labelOf(b)));

export const vectorOf = ({ writer, counter, context }: VersionNumbers): Context =>
  new Map(context).set(writer, counter);

export const dotText = ({ writer, counter }: VersionNumbers): string => `(${writer}, ${counter})`;

export function vectorText(writes: KeyWrites, entries: Context): string {
  const writers = inWriterOrder(writes, entries.keys());
  return `{${writers.map((writer) => `${writes.labelOf(writer)}: ${entries.get(writer)}`).join(", ")}}`;
}

/** The label beside a value. Null for raw counters, which would be mistaken for counts of writes. */
function numbersText(writes: KeyWrites, dot: string, at: TimeMs): string | null {
  if (writes.strategy === "last-write-wins") {
    const stamp = stampText(writes.stampOf(dot, at));
    return stamp && `@ ${stamp}`;
  }
  const numbers = writes.isCountedAt(at) ? versionNumbers(writes, dot, at) : null;
  if (numbers === null) return null;
  return writes.needsDotsAt(at)
    ? `${dotText({ ...numbers, writer: writes.labelOf(numbers.writer) })} ${vectorText(writes, numbers.context)}`
    : vectorText(writes, vectorOf(numbers));
}

export const numbersOfVersion = (eventLog: EventLog, { key, dot, at }: HeldVersion): string | null =>
  numbersText(keyWrites(eventLog, key), dot, at ?? eventLog.last);

/** The versions in a message. Empty unless the recording has the content of each. */
export function versionsCarried(
  eventLog: EventLog,
  send: RecordedEvent,
  moment: TimeMs | null = send.at,
): readonly Carried[] {
  if (send.name === "FORWARD" && send.op === "delete")
    return [{ numbers: null, content: { op: "delete", value: null } }];
  const at = moment ?? eventLog.last;
  const { versions } = detailOf(send, "REPLICATE", "READ_REPLY", "FORWARD_REPLY");
  const { carries = [] } = detailOf(send, "HINTS", "HANDOVER", "REPAIR", "REPAIRED", "CATCH_UP");
  const rows = send.key !== undefined && versions !== undefined ? [[send.key, ...versions]] : carries;
  const carried: Carried[] = [];
  for (const [name, ...dots] of rows) {
    const key = name as Key;
    const writes = keyWrites(eventLog, key);
    // The versions of a merged value are its parts, and not what a client wrote.
    if (isMerged(writes.strategy)) return [];
    for (const dot of dots) {
      const content = writes.contentOf(dot, at);
      if (content === undefined) return [];
      const { op, value } = content;
      carried.push({ key, dot, content: { op, value }, numbers: numbersText(writes, dot, at) });
    }
  }
  return carried;
}
