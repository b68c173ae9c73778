/** Finds what a node decided in the step of an event, and says it. */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { readerOf } from "../../kinds/readers.ts";
import type { EventLog } from "../event-log.ts";
import { laneName } from "../imported/sketched.ts";
import { isForeign, stepOf } from "../steps.ts";
import type { Decision } from "./decision.ts";

/** The weightiest comes first. */
export function decisionsAt(eventLog: EventLog, event: RecordedEvent): readonly Decision[] {
  if (event.node === labLane || event.type === "lost" || isForeign(eventLog)) return [];
  return readerOf(eventLog).decisionsIn(eventLog, stepOf(eventLog, event));
}

/** "node-3 keeps both: neither version has seen the other." */
export const describeDecision = (eventLog: EventLog, { event, action, reason }: Decision): string =>
  `${laneName(eventLog, event.node)} ${action}: ${reason}.`;
