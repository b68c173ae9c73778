/** Resets of connections, and the links that they were aimed at. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";

/** Whether the event is a reset that has ended connections, and was aimed at those between the two nodes. */
export function resetsLink(event: RecordedEvent, one: string, other: string): boolean {
  const { from, to, connections = 0 } = detailOf(event, "reset");
  const goes = (start: string, end: string) => (from ?? start) === start && (to ?? end) === end;
  return connections > 0 && (goes(one, other) || goes(other, one));
}
