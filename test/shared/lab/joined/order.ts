/** Judges the order of a recording. */
import type { TraceEvent } from "../../../../shared/events/event.ts";

/** The receipts that stand before their sends, in the list or in time. */
export function receiptsBeforeSends(events: readonly TraceEvent[]): TraceEvent[] {
  const sends = new Map(
    events.flatMap((event, index) => (event.type === "send" ? [[event.message, index]] : [])),
  );
  return events.filter(({ type, message, at }, index) => {
    const send = type === "receive" ? sends.get(message) : undefined;
    return send !== undefined && (send > index || events[send]!.at > at);
  });
}
