/**
 * The numbers of a version, as a textbook writes them. There are four notations:
 *
 * - A version vector, ⟨2,0,1⟩, counts the writes of the key by node, the version's own included.
 * - A dot and a context, (node-1, 2) ⟨0,0,1⟩, count the same writes. They are used where a vector would be false: the
 *   second write at node-1 has not seen the first.
 * - The node's own dot and context, node-1:42 {node-3:17}, are used where the writes cannot be counted.
 * - Last-write-wins compares a stamp.
 *
 * All depend only on the events up to the moment that is shown.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import { firstOfLab } from "../../../../trace/cluster.ts";
import type { Carried, HeldVersion } from "../../../../trace/decisions/numbers.ts";
import { type EventLog, naturalOrder } from "../../../../trace/event-log.ts";
import { stampText } from "../../../../trace/keys/write-stamps.ts";
import { isMerged } from "../../replication/strategies/behaviours.ts";
import { type Context, partsOf } from "../replicas/contexts.ts";
import { keyWrites, type KeyWrites } from "../replicas/key-writes.ts";

interface VersionNumbers {
  /** False: the counters are those of the nodes, and not places among the writes of the key. */
  readonly isCounted: boolean;
  readonly writer: string;
  readonly counter: number;
  readonly context: Context;
  /** True when the context with the dot put in says the same as both. */
  readonly isPlain: boolean;
}

/** A vector over more nodes than this names its entries, and leaves out the zeros. */
export const positionsMax = 7;

/** Null when the write is not recorded, and for a strategy that compares no contexts. */
export function versionNumbers(writes: KeyWrites, dot: string, at: TimeMs): VersionNumbers | null {
  const write = writes.get(dot);
  const { strategy } = writes;
  if (write === undefined || write.misleadsFrom <= at) return null;
  if (strategy === "last-write-wins" || isMerged(strategy)) return null;
  const [writer, counter] = partsOf(dot);
  const isServerVector = strategy === "server-vectors";
  if (writes.uncountedFrom <= at) {
    const numbers = { isCounted: false, writer, counter, context: write.context, isPlain: isServerVector };
    return write.hasForgotten && !isServerVector ? null : numbers;
  }
  const context = new Map<string, number>();
  for (const [node, seen] of writes.replacedBy(write)) {
    const place = writes.get(`${node}:${seen}`)?.place;
    if (place === undefined) return null;
    context.set(node, place);
  }
  const hasNoGap = (context.get(writer) ?? 0) === write.place - 1 && at < writes.unorderedFrom;
  return { isCounted: true, writer, counter: write.place, context, isPlain: hasNoGap || isServerVector };
}

export const vectorOf = ({ writer, counter, context }: VersionNumbers): Context =>
  new Map(context).set(writer, counter);

/** The nodes that have started by then, in the order of their positions in a vector. */
export function nodesAt(eventLog: EventLog, at: TimeMs): NodeId[] {
  const first = (detailOf(firstOfLab(eventLog), "cluster").nodes ?? []) as readonly NodeId[];
  const earlier = eventLog.lasting.filter((event) => isLocal(event, "start")).map(({ node }) => node);
  const started = eventLog.lanes.filter((node) => (eventLog.lane(node)[0]?.at ?? Infinity) <= at);
  return [...new Set([...first, ...earlier, ...started])].sort(naturalOrder);
}

export const dotText = ({ isCounted, writer, counter }: VersionNumbers): string =>
  isCounted ? `(${writer}, ${counter})` : `${writer}:${counter}`;

function numbersText(numbers: VersionNumbers, nodes: readonly string[]): string {
  const entries = numbers.isPlain ? vectorOf(numbers) : numbers.context;
  const named = (separator: string) =>
    [...entries.keys()]
      .sort(naturalOrder)
      .map((node) => `${node}${separator}${entries.get(node)}`)
      .join(", ");
  const hasPositions = nodes.length <= positionsMax && entries.keys().every((node) => nodes.includes(node));
  const positions = nodes.map((node) => entries.get(node) ?? 0).join(",");
  const text = numbers.isCounted ? `⟨${hasPositions ? positions : named(": ")}⟩` : `{${named(":")}}`;
  return numbers.isPlain ? text : `${dotText(numbers)} ${text}`;
}

function shownNumbers(eventLog: EventLog, key: Key, dot: string, at: TimeMs): string | null {
  const writes = keyWrites(eventLog, key);
  if (writes.strategy === "last-write-wins") return stampText(writes.stampOf(dot, at));
  const numbers = versionNumbers(writes, dot, at);
  return numbers && numbersText(numbers, nodesAt(eventLog, at));
}

export const numbersOfVersion = (eventLog: EventLog, { key, dot, at }: HeldVersion): string | null =>
  shownNumbers(eventLog, key, dot, at ?? eventLog.last);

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
      carried.push({ key, dot, content: { op, value }, numbers: shownNumbers(eventLog, key, dot, at) });
    }
  }
  return carried;
}
