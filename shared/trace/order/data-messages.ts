/**
 * Tells messages that carry clients' data from the cluster's internal ones. Gossip connects all nodes within a second.
 * If it counted as a cause, nearly every event would be before or after every other, and a lesson about data would show
 * nothing.
 */
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import { readerOf } from "../../kinds/readers.ts";

/** Takes an end of a message. The kind is looked up each time, because a live history begins empty. */
export const carriesDataIn =
  (eventLog: EventLog) =>
  (end: RecordedEvent): boolean =>
    readerOf(eventLog).carriesData(end);
