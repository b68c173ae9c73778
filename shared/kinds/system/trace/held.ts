/** The bytes that cuts and pauses hold. */
import type { TimeMs } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { bytesText } from "../../../text/size.ts";
import type { Band } from "../../../trace/faults/bands.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound } from "../../../trace/event-log.ts";
import { isStoppedBy, totalBytes } from "../../../trace/faults/hits.ts";
import { blindnessOf, isHeld } from "../../../trace/outside.ts";

const heldIn = memoise((eventLog: EventLog) => listOf(eventLog, isHeld));

/** The sends that a fault has held, in the order of time. */
export function heldBy(eventLog: EventLog, band: Band, until: TimeMs = Infinity): readonly RecordedEvent[] {
  const all = heldIn(eventLog)();
  const first = lowerBound(all, ({ at }) => at < band.from);
  const end = lowerBound(all, ({ at }) => at <= Math.min(until, band.to ?? Infinity));
  return all.slice(first, end).filter((send) => isStoppedBy(band, send));
}

/** How much some faults have held: "3.1 kB". Null when that is nothing. */
export function heldAmount(
  eventLog: EventLog,
  faults: readonly Band[],
  until: TimeMs = Infinity,
): string | null {
  const sends = faults.flatMap((band) => heldBy(eventLog, band, until));
  if (sends.length === 0) return null;
  const isPartial = faults.some(
    ({ from, to }) =>
      from < (eventLog.wholeFrom ?? from) ||
      (to ?? Infinity) > (eventLog.wholeTo ?? Infinity) ||
      blindnessOf(eventLog, from, to ?? Infinity) !== null,
  );
  return `${isPartial ? "at least " : ""}${bytesText(totalBytes(sends))}`;
}
