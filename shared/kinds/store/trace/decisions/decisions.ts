/** The decisions of a step about eventual keys and broadcasts. */
import type { RecordedEvent } from "../../../../events/event.ts";
import type { Decision } from "../../../../trace/decisions/decision.ts";
import { type EventLog, programOrder } from "../../../../trace/event-log.ts";
import { broadcastDecisions } from "./broadcasts.ts";
import { quorumDecisions } from "./quorums.ts";
import { sessionDecisions } from "./sessions.ts";
import { versionDecisions } from "./versions.ts";
import { writeDecisions } from "./writes.ts";

/** The weightiest first: what surprises a client, then its answer. Other kinds follow in the order of their events. */
const weightiest: readonly string[] = [
  "quorum-missed",
  "forward-failed",
  "stale-refused",
  "version-lost",
  "version-kept-beside",
  "version-replaced-beside",
  "write-repeated",
  "quorum-reached",
];

const rankOf = ({ kind }: Decision): number =>
  weightiest.includes(kind) ? weightiest.indexOf(kind) : weightiest.length;

export function eventualDecisions(eventLog: EventLog, step: readonly RecordedEvent[]): readonly Decision[] {
  const events = step.filter(({ op }) => op !== "membership" && op !== "consensus");
  if (events.length === 0) return [];
  return [versionDecisions, quorumDecisions, sessionDecisions, writeDecisions, broadcastDecisions]
    .flatMap((decisionsOf) => decisionsOf(eventLog, events))
    .map((decision) => ({ ...decision, weight: -rankOf(decision) }))
    .sort((a, b) => programOrder(a.event, b.event));
}
