/**
 * Connects events with the records of a node's log. One step of a node is one transaction. Its events share their time,
 * and its records have the clock of its last event.
 */
import type { RecordView } from "../../shared/contract/storage.ts";
import { asNodeId, type RequestId } from "../../shared/ids.ts";
import { lowerBound } from "../../shared/lists.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { requestOf } from "../../shared/trace/clients/requests.ts";
import { eventsOfRequest } from "../../shared/trace/search/subjects.ts";
import { stepMsMax } from "../../shared/contract/log-contents.ts";
import { kindIn } from "./kind-views.ts";

/** The key that an event writes to its node's log, if any. */
export const storedKeyOf = (eventLog: EventLog, event: RecordedEvent): string | undefined =>
  event.name === "stored" ? event.key : kindIn(eventLog).storedBy?.(event).key;

/** The version by which the record of an event is known, if a later step may write it. */
export const lateVersionOf = (eventLog: EventLog, event: RecordedEvent | undefined): string | undefined =>
  event && kindIn(eventLog).storedBy?.(event).version;

const counterOf = ({ clock, node }: RecordedEvent) => clock?.[node];

function eventsBetween(eventLog: EventLog, node: string, from: number, to: number): readonly RecordedEvent[] {
  const lane = eventLog.lane(asNodeId(node));
  return lane.slice(
    lowerBound(lane, ({ at }) => at < from),
    lowerBound(lane, ({ at }) => at <= to),
  );
}

const stepOf = (eventLog: EventLog, { node, at }: RecordedEvent) => eventsBetween(eventLog, node, at, at);

export const storesOfRequest = (eventLog: EventLog, request: RequestId | null): RecordedEvent[] =>
  request === null
    ? []
    : eventsOfRequest(eventLog, request).filter((event) => storedKeyOf(eventLog, event) !== undefined);

/** The events that store what an event is about, the nearest first: in its step, on its node, and elsewhere. */
export function storesOfEvent(eventLog: EventLog, event: RecordedEvent): RecordedEvent[] {
  const own = [event, ...stepOf(eventLog, event)].filter((each) => storedKeyOf(eventLog, each) !== undefined);
  const all = storesOfRequest(eventLog, requestOf(event) ?? null);
  return [...new Set([...own, ...all.filter(({ node }) => node === event.node), ...all])];
}

/** What `node.findRecord` needs to find the record of an event. */
export function stepRangeOf(eventLog: EventLog, event: RecordedEvent) {
  const from = counterOf(event) ?? 0;
  const { node, at } = event;
  const version = lateVersionOf(eventLog, event);
  const to = eventsBetween(eventLog, node, at, version === undefined ? at : at + stepMsMax).reduce(
    (most, each) => Math.max(most, counterOf(each) ?? 0),
    from,
  );
  return { at, from, to, version };
}

/** What `node.findRecord` needs to find the newest record of a node at a moment. */
export function momentOn(eventLog: EventLog, node: string, at: number): { at: number; counter: number } {
  const lane = eventLog.lane(asNodeId(node));
  let index = lowerBound(lane, (event) => event.at <= at) - 1;
  while (lane[index]?.clock === null) index -= 1;
  return { at, counter: lane[index]?.clock?.[node] ?? 0 };
}

/** Why a record was written, if the events of its step tell that better than the record does. */
export function sourceInStep(eventLog: EventLog, node: string, record: RecordView): string | undefined {
  const sources = record.meaning?.kind === "data" && kindIn(eventLog).recordSources?.[record.meaning.source];
  if (!sources) return undefined;
  const event = eventOfRecord(eventLog, node, record);
  const message = event && triggerOf(eventLog, event);
  return message && sources[message.name];
}

/** The message that the node was handling. Several steps may share a time. */
const triggerOf = (eventLog: EventLog, event: RecordedEvent): RecordedEvent | undefined =>
  stepOf(eventLog, event).findLast(({ type, seq }) => type === "receive" && seq <= event.seq);

/** An event of the step that wrote a record. Undefined when the page does not hold that step. */
export function eventOfRecord(
  eventLog: EventLog,
  node: string,
  { at, clock, meaning }: RecordView,
): RecordedEvent | undefined {
  const near = eventsBetween(eventLog, node, at - stepMsMax, at + 1);
  const last = near.findLast((event) => event.clock !== null && counterOf(event) === clock[node]);
  if (meaning?.kind !== "data") return last;
  const storing = near.findLast((event) => {
    const version = lateVersionOf(eventLog, event);
    const isOfRecord = version === undefined ? event.at === last?.at : version === meaning.values[0]?.version;
    return isOfRecord && storedKeyOf(eventLog, event) === meaning.key;
  });
  return storing ?? last;
}
