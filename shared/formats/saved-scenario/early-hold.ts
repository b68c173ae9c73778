/**
 * Repeats the beginning of delivery by hand when it caught a request halfway.
 *
 * No timing can stop a new cluster at the same point. So the repetition holds the messages before that request, and
 * then delivers those that had arrived by themselves, in their order. The others wait, as they did in the recording.
 *
 * Timers stand meanwhile. So the comparison still refuses where one had acted, such as a heartbeat of Raft.
 */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import { withoutAbsent } from "../../fields.ts";
import type { TimeMs } from "../../ids.ts";
import { isRequest, requestOf } from "../../trace/clients/requests.ts";
import type { TimedStep } from "./types.ts";

const isNamed = ({ actions }: TimedStep, name: string): boolean => actions[0]!.name === name;

/** `steps` and `events` are in the order of time. A hold that is moved is a new object. */
export function withEarlyHolds(steps: readonly TimedStep[], events: readonly RecordedEvent[]): TimedStep[] {
  const result: TimedStep[] = [];
  for (const step of steps) {
    const free = result.slice(result.findLastIndex((each) => isNamed(each, "release")) + 1);
    const first = isNamed(step, "hold") ? firstCaught(free, step.at, events) : undefined;
    if (first === undefined) result.push(step);
    else {
      const caught = [...result.splice(result.indexOf(first)), ...ownWays(first.at, step.at, events)];
      result.push({ ...step, at: first.at }, ...caught.sort((a, b) => a.at - b.at));
    }
  }
  return result;
}

/** The earliest of the steps that must be taken by hand: its request was open at `heldAt`, or its messages in flight. */
function firstCaught(
  steps: readonly TimedStep[],
  heldAt: TimeMs,
  events: readonly RecordedEvent[],
): TimedStep | undefined {
  const waited = new Set(events.map((event) => detailOf(event, "waiting").messageId));
  const since = steps[0]?.at ?? Infinity;
  const causes = events
    .filter(({ type, at, message }) => type === "send" && since <= at && at < heldAt && waited.has(message))
    .map(({ request, op, at }) =>
      // Messages of Raft name no request. Repairs and hints have none.
      op === "consensus" ? at : (arrivalOf(request, events) ?? -Infinity),
    )
    .map((at) => steps.findLastIndex((step) => step.request !== undefined && step.at <= at));
  let index = Math.min(steps.length, ...causes.filter((each) => each >= 0));
  while ((steps[index - 1]?.request?.answeredAt ?? 0) > (steps[index]?.at ?? heldAt)) index -= 1;
  return steps[index];
}

const arrivalOf = (request: string | undefined, events: readonly RecordedEvent[]): TimeMs | undefined =>
  request === undefined
    ? undefined
    : events.find((event) => isRequest(event) && requestOf(event) === request)?.at;

/** A step for each message that was sent in this time, and arrived or was lost without waiting. */
function ownWays(from: TimeMs, to: TimeMs, events: readonly RecordedEvent[]): TimedStep[] {
  const earlier = new Set(
    events.flatMap((event) => (event.at < from && isRequest(event) && requestOf(event)) || []),
  );
  const sends = new Map<string | undefined, RecordedEvent>();
  const steps: TimedStep[] = [];
  for (const event of events) {
    const { type, at, message, request } = event;
    if (type === "send" && from <= at && at < to && !earlier.has(request!)) sends.set(message, event);
    if (isLab(event, "waiting")) sends.delete(detailOf(event, "waiting").messageId);
    const send = type === "receive" || type === "lost" ? sends.get(message) : undefined;
    if (send?.peer === undefined) continue;
    sends.delete(message);
    const value = { message: send.name, from: send.node, to: send.peer, ...withoutAbsent({ key: send.key }) };
    const action = { name: type === "lost" ? "drop" : "deliver", value } as const;
    steps.push({ at: Math.min(at, to), actions: [action], isRestored: true });
  }
  return steps;
}
