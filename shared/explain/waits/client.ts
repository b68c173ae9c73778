/** One attempt as its client saw it, and its way to the node: a pause, a flush and the request queue come before the request. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import type { NodeId } from "../../ids.ts";
import type { RecordedAttempt } from "../../trace/clients/attempts.ts";
import { isReply, isRequest, requestOf } from "../../trace/clients/requests.ts";
import { type EventLog, lowerBound } from "../../trace/event-log.ts";
import type { TimeSpan } from "../../trace/search/subject.ts";
import { eventsOfRequest } from "../../trace/search/subjects.ts";
import { conditionAt } from "./links.ts";
import { endAfter } from "./messages.ts";
import { Cursor, type Path } from "./spans.ts";
import { diskWaitsBefore, labDelaysAt, stallsAt, unrecorded } from "./stalls.ts";

export interface ClientWait extends TimeSpan {
  readonly node: string;
  /** The node's event for the request. */
  readonly admitted: RecordedEvent | undefined;
}

export function laneFrom(eventLog: EventLog, node: string, from: number): readonly RecordedEvent[] {
  const lane = eventLog.lane(node as NodeId);
  return lane.slice(lowerBound(lane, ({ at }) => at < from));
}

/** The clocks of the lab and of a joined node differ by less. */
const skewMs = 1_000;

export const admissionOf = (
  eventLog: EventLog,
  { id, node, from }: RecordedAttempt,
): RecordedEvent | undefined =>
  laneFrom(eventLog, node, from - skewMs).find((each) => isRequest(each) && fieldOf(each, "attempt") === id);

export function replyTo(eventLog: EventLog, admitted: RecordedEvent): RecordedEvent | undefined {
  const request = requestOf(admitted);
  return request && eventsOfRequest(eventLog, request).find(isReply);
}

/** Until the node admitted the request. If it never did, until the client's wait ended. */
export function leadOf(eventLog: EventLog, { node, from, to, admitted }: ClientWait): Path {
  const end = admitted?.at ?? to;
  const cursor = new Cursor(from, end);
  const { queuedMs = 0 } = detailOf(admitted, "request");
  // While a real request waits in the queue, flushes do not hold it up.
  const flushes = admitted && diskWaitsBefore(eventLog, admitted, queuedMs > 0 ? end : from);
  const stalls = stallsAt(eventLog, node, { from, to: end }, flushes);
  const known = [...(admitted === undefined ? endAfter(eventLog, node, from) : []), ...stalls];
  // In the simulator, a request that has left the queue may still wait for a flush.
  const diskMs = queuedMs > 0 ? (fieldOf(admitted, "waited")?.disk ?? 0) : 0;
  const silence = admitted === undefined ? ({ kind: "missing", node } as const) : undefined;
  const late = labDelaysAt(eventLog, node, { from, to: end });
  cursor.fill(
    end - queuedMs - diskMs,
    [...known, ...late],
    unrecorded(eventLog, { kind: "link", node }, silence),
  );
  cursor.fill(end, known, () => ({ kind: "queue", node, fault: conditionAt(eventLog, "queue", end) }));
  return [{ node, events: admitted === undefined ? [] : [admitted], spans: cursor.spans }];
}
