/**
 * Places events of the same moment side by side. A node does several things at one moment, and on the axis of time they
 * would always hide each other.
 *
 * If there is room, they stand in their order, the first at its true place. They are never moved so far that a message
 * would seem to arrive before it was sent; in that case they stay one mark.
 */
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { Cluster } from "./clusters.ts";
import type { Track } from "./lanes/tracks.ts";

export interface Fanned extends Cluster {
  /** True when the event stands beside its true place. */
  readonly isFanned: boolean;
}

interface Room {
  readonly eventLog: EventLog;
  /** Radius of a mark in px. */
  readonly radius: number;
  /** The largest distance in px between an event and its true place. */
  readonly reach: number;
}

/** On the axis of time, no event is moved by more than this. */
export const fanMaxMs = 1.5;

export function fanOut(
  clusters: readonly Cluster[],
  track: Track,
  { eventLog, radius, reach }: Room,
  pxOfEvent: (event: RecordedEvent) => number,
): readonly Fanned[] {
  const step = radius * 2.6;
  const fanned: Fanned[] = [];
  clusters.forEach((cluster, position) => {
    const events =
      reach < step || cluster.isChain === true ? [] : track.events.slice(cluster.start, cluster.end);
    const places = events.map((_event, index) => cluster.x1 + index * step);
    const next = clusters[position + 1]?.x1 ?? Number.POSITIVE_INFINITY;
    const end = places.at(-1) ?? cluster.x1;
    const fits = events.length > 1 && end - cluster.x1 <= reach && cluster.x2 <= end && end + step * 2 < next;
    if (
      !fits ||
      !events.every((event, index) => arrivesAfter(event, places[index]!, eventLog, pxOfEvent, step))
    ) {
      fanned.push({ ...cluster, isFanned: false });
      return;
    }
    places.forEach((x, index) => {
      const start = cluster.start + index;
      fanned.push({ start, end: start + 1, x1: x, x2: x, isFanned: true });
    });
  });
  return fanned;
}

function arrivesAfter(
  event: RecordedEvent,
  x: number,
  eventLog: EventLog,
  pxOfEvent: (event: RecordedEvent) => number,
  step: number,
): boolean {
  if (event.type !== "send" || event.message === undefined) return true;
  return eventLog.receives(event.message).every((receive) => pxOfEvent(receive) > x + step);
}
