/** The source of steps: what a kind of node contributes to a list. ./list.ts chooses among them, and adds the rest. */
import type { Operation } from "../../checks/types.ts";
import type { Value } from "../../checks/value.ts";
import type { TimeMs } from "../../ids.ts";
import type { EventLog } from "../../trace/event-log.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { Arrow, Step } from "./types.ts";

/** What was violated: some keys, or some elements. With neither, the workload has one object, which all steps touch. */
export interface Topic {
  readonly keys: readonly string[];
  readonly elements: readonly Value[];
}

/** An operation with its events. One that sent several messages has the first request and the last reply. */
export interface TracedOperation {
  readonly operation: Operation;
  readonly request: RecordedEvent;
  /** The request again, when nothing else was recorded. */
  readonly reply: RecordedEvent;
  /** The node that served it. The lane of a server's client is only its location. */
  readonly node: string;
}

export interface Scope {
  readonly topic: Topic;
  readonly from: TimeMs;
  readonly to: TimeMs;
  /** The events of all lanes between these times, in the order of time. */
  readonly events: readonly RecordedEvent[];
  /** The clients' operations on the topic. */
  readonly operations: readonly TracedOperation[];
}

/** A step that may get a row. */
export interface Candidate extends Omit<Step, "at" | "fold"> {
  /** The event at whose time it stands. By default it is the first of `events`. */
  readonly arrival?: number;
  /** The event at which the server answered. The answer gets its own row if a statement of another connection stands before that. */
  readonly reply?: number;
  /** It names a key or element of the topic, or concerns all of them, as a change of the leader does. */
  readonly touches: boolean;
  /** If one step of a group touches the topic, all do. By default it is the `transaction`. */
  readonly group?: string;
  /** A step repeats an earlier one with the same text here, and is folded first. By default it is all that the row says. */
  readonly likeness?: string;
  /** It is among the last to be folded, as a new leader is. */
  readonly isNotable?: boolean;
  /** It only prepares a connection or a statement, so it folds as start-up unless it touches the topic. */
  readonly isSetup?: boolean;
  /** It is a log line that the system's file has chosen. */
  readonly isChosen?: boolean;
  /** It is a message of a protocol that the lab cannot read. */
  readonly isUndecoded?: boolean;
  /** It is a message that is listed although it lacks the element. Its repeats fold however short the list is. */
  readonly lacksTopic?: boolean;
  /** It writes a key or element of the topic, so it is folded later than the reads and the waiting around it. */
  readonly isWrite?: boolean;
}

/**
 * All steps of the nodes in a scope, also those of other keys. Operations, faults and log lines are added for every
 * kind; a fault or a log line only if no candidate has its event.
 */
export type StepSource = (eventLog: EventLog, scope: Scope) => Candidate[];

export const isEverything = ({ keys, elements }: Topic): boolean => keys.length + elements.length === 0;

/** Whether one of the operations was open at the node at that time, or until `graceMs` before it. */
export const isServing = (
  operations: readonly TracedOperation[],
  lane: string | null,
  at: TimeMs,
  graceMs = 0,
): boolean =>
  operations.some(
    ({ node, request, reply }) => node === lane && request.at <= at && at <= reply.at + graceMs,
  );

/** The arrow of a "send". */
export const arrowOf = (eventLog: EventLog, { node, peer, message }: RecordedEvent): Arrow => ({
  from: node,
  to: peer ?? node,
  ...(message !== undefined && eventLog.lost(message) !== undefined && { lost: "message" }),
});
