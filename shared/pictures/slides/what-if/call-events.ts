/** The events of the clients' calls. */
import { withoutAbsent } from "../../../fields.ts";
import type { RequestId } from "../../../ids.ts";
import { oncePer } from "../../../memoise.ts";
import type { CallRecord, RunRecord } from "../../../scenario/run.types.ts";
import { EventLog } from "../../../trace/event-log.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import { isReply, isRequest } from "../../../trace/clients/requests.ts";
import { eventsOfRequest } from "../../../trace/search/subjects.ts";
import type { SettledRun } from "./topic.ts";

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

/**
 * Adds the reads and writes that find their node down. No node records them, and the simulator has them only among its
 * calls. They get the event that the lab records for a real cluster. Their ids lie between those of the run.
 */
export function withFailedRequests(eventLog: EventLog, record: RunRecord): EventLog {
  const { calls, span } = record;
  const failed = calls.flatMap(({ call: { id, node, request }, answer, returnedAt }): RecordedEvent[] => {
    if (
      request.kind !== "data" ||
      answer?.ok !== false ||
      answer.code !== "unreachable" ||
      requestsIn(record).has(id)
    )
      return [];
    const at = span!.from + returnedAt!;
    const before = eventLog.all.findLast(
      (event) => event.at < at || (event.at === at && event.node === labLane),
    )!.id;
    const { op, key, value } = request;
    return [
      {
        ...eventLog.lab.findLast((event) => event.id <= before)!,
        id: before + id / (calls.length + 1),
        at,
        name: "request-failed",
        detail: withoutAbsent({ node, op, key, value, call: id, error: "unreachable" }),
      },
    ];
  });
  return failed.length === 0
    ? eventLog
    : EventLog.of([...eventLog.all, ...failed].sort((a, b) => a.id - b.id));
}
