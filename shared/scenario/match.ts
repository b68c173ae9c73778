/** Matches events. Conditions, labels and expectations of scenarios all use this function. */
import { labLane, type RecordedEvent } from "../trace/event.ts";
import type { EventMatch, Scenario } from "./schema.ts";

/** True when the event has all fields of the match. The caller must count matches for `nth`. */
export function matches(event: RecordedEvent, match: EventMatch): boolean {
  const { detail } = event;
  return (
    (match.name === undefined || match.name === event.name) &&
    (match.node === undefined || match.node === event.node) &&
    (match.type === undefined || match.type === event.type) &&
    (match.op === undefined || match.op === event.op) &&
    (match.peer === undefined || match.peer === event.peer) &&
    (match.key === undefined || match.key === event.key) &&
    (match.text === undefined || match.text === detail?.["text"]) &&
    (match.about === undefined || match.about === detail?.["about"]) &&
    (match.status === undefined || match.status === detail?.["status"]) &&
    (match.detail === undefined ||
      Object.entries(match.detail).every(([field, value]) => detail?.[field] === value))
  );
}

/** The events that fit a label. The caller must take its `nth`. */
export const labelled = (
  events: readonly RecordedEvent[],
  wanted: Scenario["label"][string],
): RecordedEvent[] =>
  events.filter((event) =>
    "action" in wanted ? isAct(event, wanted.action, wanted.node) : matches(event, wanted),
  );

/** The names of lab events for actions with another name. */
const eventOfAct: Readonly<Record<string, string>> = {
  add: "node-added",
  remove: "node-removed",
  isolate: "partition",
  cut: "link",
  flap: "link",
  clog: "link",
};

function isAct(event: RecordedEvent, action: string, node: string | undefined): boolean {
  if (event.node !== labLane || event.name !== (eventOfAct[action] ?? action)) return false;
  return node === undefined || event.detail?.["node"] === node;
}
