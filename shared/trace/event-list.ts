/** Keeps the events of one kind in the order of time while an event log grows, so that nobody searches through all. */
import type { RecordedEvent } from "../events/event.ts";
import { Following, type EventLog, insertSorted, joined, timeOrder } from "./event-log.ts";

/** The returned function reads only the events that were added since its last call. */
export function listOf(
  eventLog: EventLog,
  isWanted: (event: RecordedEvent) => boolean,
): () => readonly RecordedEvent[] {
  let list: RecordedEvent[] = [];
  const following = new Following(eventLog, {
    again: () => (list = []),
    earlier: (events) => (list = joined(events.filter(isWanted).sort(timeOrder), list, timeOrder)),
    later: (event) => isWanted(event) && insertSorted(list, event, timeOrder),
  });
  return () => {
    following.catchUp();
    return list;
  };
}
