/** A client's request: the events that begin and end it, and those that belong to it. */
import type { RequestId } from "../../ids.ts";
import { text } from "../../events/detail.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, timeOrder } from "../event-log.ts";
import { eventsOfRequest } from "../search/subjects.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";

export const isRequest = ({ name, type }: RecordedEvent): boolean =>
  type === "local" && (name === "request" || name === "raft-request");

/** The request of an event. An event of Raft may serve several: then it is the first. */
export function requestOf(event: RecordedEvent): RequestId | undefined {
  const { request, op } = event;
  if (request !== undefined || op !== "consensus") return request;
  return (text(fieldOf(event, "request")) ?? fieldOf(event, "requests")?.[0]) as RequestId | undefined;
}

export const beginsStrong = (event: RecordedEvent): boolean =>
  event.name === "raft-request" || detailOf(event, "request").consistency === "strong";

export const isReply = ({ name }: RecordedEvent): boolean => name === "reply" || name === "raft-reply";

/** When a reply or a message left its node. That is after the flush of its step. */
export const leftAt = (event: RecordedEvent): number => event.at + (fieldOf(event, "waited")?.left ?? 0);

/** Whether the event only adds a client's view to a request. Earlier releases did not record these, so no verdict depends on them. */
export const isClientNote = (event: RecordedEvent): boolean =>
  event.op === "lab" &&
  (isLab(event, "request-ended", "client-times", "client-request", "ran-late") ||
    detailOf(event, "request-failed").call !== undefined);

/** Whether the lab says in this event that a request has failed for its client. */
export const isFailureNote = (event: RecordedEvent): boolean =>
  isLab(event, "request-failed", "request-ended") && fieldOf(event, "error") !== undefined;

/** Whether such a note says that no answer came. Otherwise the answer was an error. */
export const isUnanswered = (note: RecordedEvent): boolean =>
  note.name === "request-failed" || ["unreachable", "timed_out"].includes(fieldOf(note, "error") ?? "");

/**
 * Errors with which a request is refused before it has any effect. After any other error the operation may have had an
 * effect.
 */
export const definiteErrors: ReadonlySet<string> = new Set([
  "bad_quorum",
  "bad_context",
  "context_required",
  "bad_value",
  "too_large",
  "out_of_memory",
  "session_too_large",
  "needs_consensus",
  "not_leader",
  "compare_failed",
  "leaving",
  "busy",
]);

export interface FlowStep {
  readonly label: string;
  /** A send, or a local event. */
  readonly first: RecordedEvent;
  /** The event that completed the step; undefined when there is none yet. */
  readonly last: RecordedEvent | undefined;
  /** True for an answer that came when a majority was already complete. */
  readonly isLate?: boolean;
}

/** A request from its client to its answer. */
export interface Flow {
  readonly began: RecordedEvent;
  readonly reply: RecordedEvent | undefined;
  readonly steps: readonly FlowStep[];
}

/** One step for each message of the request. Null when the event log does not have its beginning. */
export function messageFlowOf(eventLog: EventLog, request: RequestId): Flow | null {
  const events = eventsOfRequest(eventLog, request);
  const [began, reply] = [events.find(isRequest), events.find(isReply)];
  const steps = events
    .filter(({ type }) => type === "send")
    .map((first): FlowStep => {
      const [last] = eventLog.receives(first.message!);
      const isLate = last !== undefined && reply !== undefined && timeOrder(last, reply) > 0;
      return { label: `${first.name}, ${first.node} to ${first.peer ?? "a node"}`, first, last, isLate };
    });
  return began === undefined ? null : { began, reply, steps };
}
