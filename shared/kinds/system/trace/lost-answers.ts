/** The answers of real servers that the lab has lost. */
import type { TimeMs } from "../../../ids.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound } from "../../../trace/event-log.ts";
import { isLostAnswer } from "../../../trace/faults/hits.ts";
import { lastingList } from "../../../trace/outside.ts";
import { detailOf } from "../../../events/typed.ts";

const lostAnswersIn = lastingList(isLostAnswer);

/** Those for which one of these nodes, or a client at it, has waited in this time. */
export function lostAnswersTo(
  eventLog: EventLog,
  nodes: readonly string[],
  from: TimeMs,
  to: TimeMs = Infinity,
): RecordedEvent[] {
  const all = lostAnswersIn(eventLog);
  return all
    .slice(
      lowerBound(all, ({ at }) => at < from),
      lowerBound(all, ({ at }) => at <= to),
    )
    .filter((event) => nodes.includes(detailOf(event, "answer-lost").caller ?? ""));
}
