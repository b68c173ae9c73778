/** A request of the retrying client, as its event "client-request" records it. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import { attemptId } from "../../overload/retrying.ts";
import { type EventLog, Following } from "../event-log.ts";
import type { TimeSpan } from "../search/subject.ts";

export interface RecordedAttempt extends TimeSpan {
  /** The field `attempt` of the node's "request". */
  readonly id: string;
  readonly node: string;
  /** Undefined if it has succeeded. */
  readonly error: string | undefined;
  readonly isAbandoned: boolean;
  /** It is a write that has not succeeded, and may take effect all the same. */
  readonly isUnknown: boolean;
  /** How long after the end of its backoff it was sent. Absent if it was on time, and in older recordings. */
  readonly lateMs?: number;
}

export const beginningOf = (event: RecordedEvent): TimeMs =>
  event.at - (detailOf(event, "client-request").ms ?? 0);

/** Empty for any other event. */
export function attemptsOf(event: RecordedEvent): RecordedAttempt[] {
  const { id = "", attempts = [] } = detailOf(event, "client-request");
  const beganAt = beginningOf(event);
  return attempts.map(
    ({ node = "a node", afterMs = 0, ms = 0, error, abandoned, unknown, lateMs }, index) => ({
      id: attemptId(id, index + 1),
      node,
      from: beganAt + afterMs,
      to: beganAt + afterMs + ms,
      error,
      isAbandoned: abandoned === true,
      isUnknown: unknown === true,
      ...(lateMs !== undefined && { lateMs }),
    }),
  );
}

const abandonedIn = oncePer((eventLog: EventLog) => {
  const ids = new Set<string>();
  const following = new Following(eventLog, {
    later(event) {
      if (!isLab(event, "client-request")) return;
      for (const { id, isAbandoned } of attemptsOf(event)) if (isAbandoned) ids.add(id);
    },
  });
  return { ids, following };
});

/** Whether a node's event "request" is an attempt whose client has stopped waiting for it. */
export function wasAbandoned(eventLog: EventLog, request: RecordedEvent): boolean {
  const id = fieldOf(request, "attempt");
  if (id === undefined) return false;
  const { ids, following } = abandonedIn(eventLog);
  following.catchUp();
  return ids.has(id);
}

export const isUnansweredAttempt = ({ isAbandoned, error }: RecordedAttempt): boolean =>
  isAbandoned || error === "unreachable";

/** An attempt, with the event "client-request" that records it. */
export interface EndedAttempt extends RecordedAttempt {
  readonly record: RecordedEvent;
}

const recordsIn = oncePer((eventLog: EventLog) => {
  const records = new Map<string | undefined, RecordedEvent>();
  const following = new Following(eventLog, {
    later(event) {
      if (isLab(event, "client-request")) records.set(detailOf(event, "client-request").id, event);
    },
  });
  return { records, following };
});

/** The id of the client's request and the number of the attempt, from the field `attempt` of a node's "request". */
export function partsOfAttempt(id: string): { readonly of: string; readonly number: number } {
  const dot = id.lastIndexOf(".");
  return { of: id.slice(0, dot), number: Number(id.slice(dot + 1)) };
}

/** The client's view of a node's event "request". Undefined unless it is an attempt of a request that has ended. */
export function endedAttemptOf(eventLog: EventLog, request: RecordedEvent): EndedAttempt | undefined {
  const id = fieldOf(request, "attempt");
  if (id === undefined) return undefined;
  const { records, following } = recordsIn(eventLog);
  following.catchUp();
  const { of, number } = partsOfAttempt(id);
  const record = records.get(of);
  const attempt = record && attemptsOf(record)[number - 1];
  return attempt && { ...attempt, record };
}
