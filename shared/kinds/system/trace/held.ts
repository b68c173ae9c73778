/** The bytes that cuts and pauses hold. */
import type { TimeMs } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { bytesText } from "../../../text/size.ts";
import type { Band } from "../../../trace/bands.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, lowerBound } from "../../../trace/event-log.ts";
import { blindnessOf, isHeld } from "../../../trace/outside.ts";
import { fieldOf } from "../../../trace/typed.ts";

const heldIn = memoise((eventLog: EventLog) => listOf(eventLog, isHeld));

/** The sends that were held between two moments, in the order of time. */
function heldBetween(eventLog: EventLog, from: TimeMs, to: TimeMs): readonly RecordedEvent[] {
  const all = heldIn(eventLog)();
  return all.slice(
    lowerBound(all, ({ at }) => at < from),
    lowerBound(all, ({ at }) => at <= to),
  );
}

function holds(band: Band, { node, peer }: RecordedEvent): boolean {
  if (band.kind === "partition") return band.cut.includes(`${node}>${peer}`);
  if (band.kind === "link") return band.isBlocked && band.link === `${node}>${peer}`;
  return band.kind === "paused" && band.node === peer;
}

export const heldBy = (eventLog: EventLog, band: Band, until: TimeMs = Infinity): readonly RecordedEvent[] =>
  heldBetween(eventLog, band.from, Math.min(until, band.to ?? Infinity)).filter((send) => holds(band, send));

export const bytesOf = (event: RecordedEvent): number => fieldOf(event, "bytes") ?? 0;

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
  return `${isPartial ? "at least " : ""}${bytesText(sends.reduce((sum, send) => sum + bytesOf(send), 0))}`;
}
