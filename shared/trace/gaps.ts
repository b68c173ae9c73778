/**
 * Gaps: the stretches of a lane of which the recording has no events, although the node may have been at work.
 *
 * Only the recording of a joined cluster has them. The lab may lose its connection to a node, or a node may drop events
 * that the lab reads too slowly. The time before the lab first heard a node is unknown in the same way.
 *
 * What is recorded stays true: a chain of recorded messages still proves that one event happened before another. But
 * nothing follows from an event that is missing. So whoever says "it did not arrive", "it holds nothing" or "they are
 * concurrent" asks here first.
 */
import type { NodeId, TimeMs } from "../ids.ts";
import { memoise } from "../memoise.ts";
import { listed } from "../text/listed.ts";
import { plural } from "../text/phrases.ts";
import { duration } from "../text/time.ts";
import { type Band, bands } from "./faults/bands.ts";
import { isJoined } from "./cluster.ts";
import type { RecordedEvent } from "../events/event.ts";
import type { EventLog } from "./event-log.ts";
import { detailOf } from "../events/typed.ts";

export type Gap = Extract<Band, { readonly kind: "gap" }>;

const gapsAmong = memoise((all: readonly Band[]): readonly Gap[] =>
  all.filter((band) => band.kind === "gap"),
);

/** The gaps of all lanes that overlap a time, in the order in which they began. */
export const gapsDuring = (
  eventLog: EventLog,
  from: TimeMs = -Infinity,
  to: TimeMs = Infinity,
): readonly Gap[] => gapsAmong(bands(eventLog)).filter((gap) => gap.from < to && (gap.to ?? Infinity) > from);

/** The gap that one of the lab's events begins or reports. */
export const gapOf = (eventLog: EventLog, { id }: RecordedEvent): Gap | undefined =>
  gapsDuring(eventLog).find(({ event, disconnected }) => event === id || disconnected === id);

/** When the lab first heard the node. It hears the nodes that it starts itself from their beginning. */
function heardFrom(eventLog: EventLog, node: string): TimeMs {
  if (!isJoined(eventLog)) return -Infinity;
  const isFirst = (event: RecordedEvent) => detailOf(event, "connected").node === node;
  const connected = eventLog.lasting.find(isFirst) ?? eventLog.lab.find(isFirst);
  return Math.min(connected?.at ?? Infinity, eventLog.lane(node as NodeId)[0]?.at ?? Infinity);
}

/** Why the recording may lack events of a node between two times; null when it has them all. */
export function blindSpot(eventLog: EventLog, node: string, from: TimeMs, to: TimeMs): Gap | "before" | null {
  const gap = gapsDuring(eventLog, from, to).find((each) => each.node === node);
  return gap ?? (from < heardFrom(eventLog, node) ? "before" : null);
}

/** A message is taken to be under way for at most this long. */
const flightMs = 2_000;

/**
 * Why the recording lacks the other end of a send or a receive: "in a gap of node-2". Null when it has that end or the
 * loss of the message, and when no gap explains it.
 */
export function hiddenEnd(eventLog: EventLog, { type, message, peer, at }: RecordedEvent): string | null {
  if (message === undefined || peer === undefined || !isJoined(eventLog)) return null;
  const isSend = type === "send";
  const other = isSend ? (eventLog.receives(message)[0] ?? eventLog.lost(message)) : eventLog.send(message);
  if (other !== undefined) return null;
  const spot = blindSpot(eventLog, peer, isSend ? at : at - flightMs, isSend ? at + flightMs : at);
  if (spot === null) return null;
  return spot === "before" ? `before the lab connected to ${peer}` : `in a gap of ${peer}`;
}

const causes = {
  lost: ["the lab lost its connection", "lab not connected"],
  unmet: ["the lab was not connected yet", "lab not connected"],
  overflow: ["too many events for the lab", "too many events"],
} as const;

/** The label of a gap in a picture, and ever shorter ones. */
export function gapLabels({ cause, from, to }: Gap): readonly string[] {
  const [why, short] = causes[cause];
  const length = to === null ? [] : [`not recorded for ${duration(to - from)}: ${why}`];
  return [...length, `not recorded: ${why}`, `not recorded: ${short}`];
}

export function gapSentence({ node, cause, events, from, to }: Gap): string {
  if (to === null)
    return `The lab has lost its connection to ${node}, and cannot observe the node. The node may still be running.`;
  const why =
    cause === "overflow"
      ? `The lab could not keep up with the events of ${node}`
      : `The lab had no connection to ${node}`;
  const missing = events === null ? "what it did" : `${plural(events, "event")} of it`;
  return `${why} for ${duration(to - from)}, so the recording lacks ${missing}.`;
}

/** "a gap of node-2", "3 gaps of node-1 and node-2". */
export const describeGaps = (gaps: readonly Pick<Gap, "node">[]): string =>
  `${gaps.length === 1 ? "a gap" : `${gaps.length} gaps`} of ${listed([...new Set(gaps.map(({ node }) => node))])}`;

/** The gaps that may hide a chain of messages between two events. */
export const gapsBetween = (eventLog: EventLog, a: RecordedEvent, b: RecordedEvent): readonly Gap[] =>
  gapsDuring(eventLog, Math.min(a.at, b.at), Math.max(a.at, b.at));

/** The cones of an event that may reach further than the recording shows. */
export const conesWithGaps = (eventLog: EventLog, { at }: RecordedEvent): readonly ("past" | "future")[] => [
  ...(gapsDuring(eventLog, -Infinity, at).length > 0 ? ["past" as const] : []),
  ...(gapsDuring(eventLog, at, Infinity).length > 0 ? ["future" as const] : []),
];
