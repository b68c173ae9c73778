/** The events of the clients' calls. */
import type { RequestId } from "../../../ids.ts";
import { oncePer } from "../../../memoise.ts";
import type { CallRecord, RunRecord } from "../../../scenario/run.types.ts";
import { EventLog } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { isClientNote, isReply, isRequest } from "../../../trace/clients/requests.ts";
import { eventsOfRequest } from "../../../trace/search/subjects.ts";
import type { SettledRun } from "./topic.ts";
import { detailOf } from "../../../events/typed.ts";

/** The times of calls and of events differ by rounding. */
const roundingMs = 0.001;

/** By the id of its call. An error does not name its request, so it gets the first that fits and that no other call has. */
const requestsIn = oncePer(({ calls, events, span }: RunRecord): ReadonlyMap<number, RequestId> => {
  const found = new Map(
    calls.flatMap(({ call, answer }) =>
      answer?.request === undefined ? [] : [[call.id, answer.request] as const],
    ),
  );
  const named = new Set(found.values());
  const free = new Set(events.filter((event) => isRequest(event) && !named.has(event.request!)));
  for (const {
    call: { id, node, request },
    invokedAt,
    returnedAt,
  } of calls) {
    if (request.kind !== "data" || found.has(id)) continue;
    const [from, to] = [
      span!.from + invokedAt - roundingMs,
      span!.from + (returnedAt ?? Infinity) + roundingMs,
    ];
    const own = free
      .values()
      .find(
        (event) =>
          event.node === node &&
          event.key === request.key &&
          event.op === request.op &&
          from <= event.at &&
          event.at <= to,
      );
    if (own !== undefined && free.delete(own)) found.set(id, own.request!);
  }
  return found;
});

/** Its request and its reply, or else the lab's word that it has reached no node. */
export function eventsOfCall({ record, eventLog }: SettledRun, { call }: CallRecord): RecordedEvent[] {
  const request = requestsIn(record).get(call.id);
  return request === undefined
    ? eventLog.lab.filter(({ name, detail }) => name === "request-failed" && detail!["call"] === call.id)
    : eventsOfRequest(eventLog, request).filter(
        (event) => event.node === call.node && (isRequest(event) || isReply(event)),
      );
}

/** The whole value that a request writes. None for a delete. */
export const writtenBy = ({ record }: SettledRun, id: RequestId | undefined): string[] =>
  record.calls.flatMap(({ call: { id: call, request } }) =>
    id !== undefined && requestsIn(record).get(call) === id && request.kind === "data"
      ? (request.value ?? [])
      : [],
  );

/** Without its wait, the request is explained by the what-if's change, and not as one that went unanswered. */
function asRefusal(note: RecordedEvent): RecordedEvent {
  const { ms: _ms, consistency: _consistency, ...detail } = note.detail!;
  return { ...note, detail };
}

/** Of the notes on clients, a what-if keeps those of requests that have found their node down. The nodes show the others. */
export function withoutOtherNotes(eventLog: EventLog, record: RunRecord): EventLog {
  const isKept = (event: RecordedEvent): boolean => {
    const { error, call } = detailOf(event, "request-failed");
    return !isClientNote(event) || (error === "unreachable" && !requestsIn(record).has(call!));
  };
  if (!eventLog.lab.some(isClientNote)) return eventLog;
  return EventLog.of(
    eventLog.all.filter(isKept).map((event) => (isClientNote(event) ? asRefusal(event) : event)),
  );
}
