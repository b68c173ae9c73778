/** Finds what a node decided in the step of an event, and says it. */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { readerOf } from "../../kinds/readers.ts";
import type { EventLog } from "../event-log.ts";
import { laneName } from "../imported/sketched.ts";
import { isForeign, stepOf } from "../steps.ts";
import type { Decision } from "./decision.ts";

/** In the protocol's order. */
export function decisionsAt(eventLog: EventLog, event: RecordedEvent): readonly Decision[] {
  if (event.node === labLane || event.type === "lost" || isForeign(eventLog)) return [];
  return readerOf(eventLog).decisionsIn(eventLog, stepOf(eventLog, event));
}

/** Of the decisions of one step, the weightiest comes first. */
export const byWeight = (decisions: readonly Decision[]): Decision[] =>
  decisions.toSorted((a, b) => (b.weight ?? 0) - (a.weight ?? 0));

/** "node-3 keeps both: neither version has seen the other." */
export const describeDecision = (eventLog: EventLog, { event, action, reason }: Decision): string =>
  `${laneName(eventLog, event.node)} ${action}: ${reason}.`;
