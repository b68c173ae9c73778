/** Matches events. Conditions, labels and expectations of scenarios all use this function. */
import { labLane, type RecordedEvent } from "../events/event.ts";
import type { EventMatch, Scenario } from "./schema.ts";
import { detailOf, fieldOf } from "../events/typed.ts";
import { isClientNote } from "../trace/clients/requests.ts";
import { zoneActs } from "../faults/zone.ts";

/** True when the event has all fields of the match. The caller must count matches for `nth`. */
export function matches(event: RecordedEvent, match: EventMatch): boolean {
  const { detail } = event;
  return (
    (match.name === undefined ? !isClientNote(event) : match.name === event.name) &&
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

/** The events that fit a label, up to the one that it means. `events` are in the order of time. */
export function candidates(
  events: readonly RecordedEvent[],
  labels: Scenario["label"],
  name: string,
): RecordedEvent[] {
  const wanted = labels[name]!;
  const earlier = wanted.after === undefined ? null : labelled(events, labels, wanted.after);
  if (earlier === undefined) return [];
  const found: RecordedEvent[] = [];
  const first = earlier === null ? 0 : events.indexOf(earlier) + 1;
  for (let index = first; index < events.length && found.length < (wanted.nth ?? 1); index++) {
    const event = events[index]!;
    if ("action" in wanted ? isAct(event, wanted.action, wanted.node) : matches(event, wanted))
      found.push(event);
  }
  return found;
}

/** The event that a label means. */
export const labelled = (
  events: readonly RecordedEvent[],
  labels: Scenario["label"],
  name: string,
): RecordedEvent | undefined =>
  Object.hasOwn(labels, name) ? candidates(events, labels, name)[(labels[name]!.nth ?? 1) - 1] : undefined;

/** The names of lab events for actions with another name. */
const eventOfAct: Readonly<Record<string, string>> = {
  add: "node-added",
  remove: "node-removed",
  isolate: "partition",
  "isolate-zone": "partition",
  cut: "link",
  flap: "link",
  clog: "link",
};

function isAct(event: RecordedEvent, action: string, node: string | undefined): boolean {
  if (Object.hasOwn(zoneActs, action)) return `${detailOf(event, "zone-fault").act}-zone` === action;
  if (event.node !== labLane || event.name !== (eventOfAct[action] ?? action)) return false;
  return node === undefined || fieldOf(event, "node") === node;
}
