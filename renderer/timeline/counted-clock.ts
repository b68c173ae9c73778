/**
 * Clocks as in textbooks: for each node, how many steps an event could have known, counted over the drawn events and
 * from a moment that can be chosen. The nodes' own clocks have large numbers, because they count from their first start
 * and include gossip. The store and the register have the diagram clock instead (base/event-clock.ts).
 */
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { TimeMs } from "../../shared/ids.ts";
import { styleOf } from "../../shared/kinds/stories.ts";
import type { Causality } from "../../shared/trace/order/causality.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { type EventLog, lowerBound } from "../../shared/trace/event-log.ts";
import { isWritten } from "../../shared/trace/imported/imported.ts";
import type { Tracks } from "./lanes/tracks.ts";

export interface Counting {
  readonly eventLog: EventLog;
  readonly cones: Causality;
  readonly tracks: Tracks;
  /** The moment from which steps are counted. Null means from the first request of a client, and all of an import or an algorithm. */
  readonly clocksFrom: TimeMs | null;
}

/** Returns null while too little of the past has been read to count. */
export function countedClock(event: RecordedEvent, counting: Counting): VectorClock | null {
  const { cones, tracks, clocksFrom, eventLog } = counting;
  if (eventLog.wholeFrom !== null && (clocksFrom ?? 0) < eventLog.wholeFrom) return null;
  const since =
    clocksFrom ?? (isWritten(event) || styleOf(eventLog).look.isStepwise ? -Infinity : tracks.firstRequestAt);
  const clock: Record<string, number> = {};
  for (const [node, { lastPast }] of cones.cone(event.id)) {
    const track = tracks.of(node);
    if (track === undefined || lastPast === null) continue;
    const index = track.indexOf(lastPast);
    const isDrawn = track.events[index]?.id === lastPast.id;
    const before = lowerBound(track.events, ({ at }) => at < since);
    const steps = track.stepsOf(index + Number(isDrawn)) - track.stepsOf(before);
    if (steps > 0) clock[node] = steps;
  }
  return clock;
}
