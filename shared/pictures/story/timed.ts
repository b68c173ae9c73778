/** A fault with the moments at which it begins and ends, before it has a place on the axis. */
import type { TimeMs } from "../../ids.ts";
import type { Band } from "../../trace/faults/bands.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, lowerBound } from "../../trace/event-log.ts";
import type { DrawnFault } from "./types.ts";

export interface Moment {
  readonly at: TimeMs;
  readonly id: number;
}

type Unplaced<Each> = Each extends DrawnFault ? Omit<Each, "from" | "to"> : never;

/** `end` is null while it lasts. */
export interface TimedFault {
  readonly fault: Unplaced<DrawnFault>;
  readonly begin: Moment;
  readonly end: Moment | null;
}

/** The lab's events from one time to another, both included. */
export const actsDuring = ({ lab }: EventLog, from: TimeMs, to: TimeMs): RecordedEvent[] =>
  lab.slice(
    lowerBound(lab, ({ at }) => at < from),
    lowerBound(lab, ({ at }) => at <= to),
  );

/**
 * The moments of a band in a story that ends at `until`. A heal may be recorded as many events. The lab's act at the
 * band's end tells which events came before it: the first one that `ends` it, or else the last one.
 */
export function momentsOf(
  eventLog: EventLog,
  { from, to, event }: Pick<Band, "from" | "to" | "event">,
  until: TimeMs,
  ends: (act: RecordedEvent) => boolean = () => false,
): Omit<TimedFault, "fault"> {
  const begin = { at: from, id: event };
  if (to === null || to > until) return { begin, end: null };
  const acts = actsDuring(eventLog, to, to);
  return {
    begin,
    end: { at: to, id: (acts.find((act) => act.id > event && ends(act)) ?? acts.at(-1))?.id ?? 0 },
  };
}
