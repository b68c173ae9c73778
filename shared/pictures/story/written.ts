/** The story of another program: its own words at marks and arrows, and its spans as bars on the lanes. */
import type { NodeId } from "../../ids.ts";
import { duration } from "../../text/time.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import {
  failureOf,
  guessedMessage,
  guessedOrder,
  isExtraEnd,
  isUnanswered,
  isWritten,
} from "../../trace/imported/imported.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { durationOfSpan, type Span, spanAround, stepEventOf } from "../../trace/imported/traces.ts";
import {
  abandonedCallOf,
  describeFailure,
  mayBeAnswered,
  messageKindOf,
  writtenHappening,
  writtenText,
} from "../../trace/imported/written.ts";
import type { Arrow, Mark, Meaning, SpanBar } from "./types.ts";
import { shortened } from "./labels.ts";

const labelLettersMax = 48;
const callerMax = 20;

const short = (text: string): string => shortened(text, labelLettersMax);

/** Whether the event's words name its message: both ends have the same, or the other end is not in the file. */
function namesMessage(eventLog: EventLog, event: RecordedEvent): boolean {
  if (event.message === undefined || isExtraEnd(event) || spanAround(eventLog, event) !== undefined)
    return false;
  const send = eventLog.send(event.message);
  return (
    send?.peer !== undefined &&
    isWritten(send) &&
    eventLog.receives(event.message).every(({ name }) => name === send.name)
  );
}

const isCall = (eventLog: EventLog, event: RecordedEvent): boolean =>
  event.type === "send" && messageKindOf(eventLog, event) === "call";

/** How a span ended, if there is more to say than that it did. */
function endingOf(eventLog: EventLog, span: Span): string | null {
  const [failure, call] = [span.end && failureOf(span.end), abandonedCallOf(span)];
  if (span.end !== null && isUnanswered(span.end)) return short(failure ? `gave up: ${failure}` : "gave up");
  if (failure !== null) return short(describeFailure(failure));
  if (call === null) return null;
  const name = laneName(eventLog, call.node);
  const caller = name.length > callerMax ? "its caller" : name;
  return span.end !== null && span.end.at > call.end!.at
    ? `done anyway, after ${caller} gave up`
    : `done, but ${caller} ${mayBeAnswered(call) ? "gave up" : "got no response"}`;
}

/** Whether a span only passes on the failure of one below it, in the same words. */
const repeatsFailure = ({ end, children }: Span): boolean =>
  end !== null &&
  failureOf(end) !== null &&
  !isUnanswered(end) &&
  children.some((child) => child.end !== null && failureOf(child.end) === failureOf(end));

function labelOf(eventLog: EventLog, event: RecordedEvent, span: Span | undefined): string | null {
  if (isExtraEnd(event)) return null;
  if (span?.end === event) {
    const ending = endingOf(eventLog, span);
    if (ending !== null)
      return `${short(writtenText(span.start))}, ${duration(durationOfSpan(span)!)}, ${ending}`;
    return event.type === "local" ? short(writtenHappening(event, eventLog)) : null;
  }
  const isAtArrow = span?.start === event ? isCall(eventLog, event) : namesMessage(eventLog, event);
  return isAtArrow && failureOf(event) === null ? null : short(writtenHappening(event, eventLog)) || null;
}

/** `events`: those of one step. */
export function writtenMeaning(eventLog: EventLog, [lead]: readonly RecordedEvent[]): Meaning {
  const [event, span] = [lead!, spanAround(eventLog, lead!)];
  const step = stepEventOf(eventLog, event);
  const guess = guessedOrder(event);
  return {
    lead: event,
    kind: failureOf(event) === null ? "step" : "failure",
    label: labelOf(eventLog, event, span),
    value: null,
    request: event.request ?? null,
    ...((span?.start === step || span?.end === step) && { isSpanEdge: true }),
    ...(guess !== null && { guess }),
  };
}

/** The words of a message, if they are not at its ends. */
export const writtenMessageLabel = (eventLog: EventLog, send: RecordedEvent): string | null =>
  namesMessage(eventLog, send) ? short(writtenText(send)) : null;

export function writtenArrow(eventLog: EventLog, send: RecordedEvent, from: Mark, to: Mark): Arrow {
  const [step, role, guess] = [
    stepEventOf(eventLog, send),
    messageKindOf(eventLog, to.events[0]!),
    guessedMessage(to.events[0]!),
  ];
  const answer = failureOf(step) === null ? "answer" : "error";
  const label =
    role === "answer"
      ? answer
      : role === "call"
        ? short(writtenText(step))
        : writtenMessageLabel(eventLog, send);
  return {
    from,
    to,
    value: null,
    label,
    ...(role !== "message" && { role }),
    ...(guess !== null && { guess }),
  };
}

/** `marks`: from left to right. A span lies below its parent, and below the other spans that go on when it begins. */
export function spanBarsOf(eventLog: EventLog, marks: readonly Mark[]): SpanBar[] {
  const marksOf = Map.groupBy(marks, ({ lead }) => spanAround(eventLog, lead));
  const ends = new Map<NodeId, number[]>();
  const bars = new Map<Span | null, SpanBar>();
  for (const [span, own] of marksOf) {
    if (span === undefined) continue;
    const [first, last] = [own[0]!, own.at(-1)!];
    const end = own.find(({ lead }) => lead === span.end) ?? null;
    const taken = ends.get(span.node) ?? [];
    const parent = bars.get(span.parent);
    let depth = parent?.node === span.node && (parent.to ?? Infinity) > first.x ? parent.depth + 1 : 0;
    while ((taken[depth] ?? -Infinity) > first.x) depth += 1;
    taken[depth] = end === null ? Infinity : last.x;
    ends.set(span.node, taken);
    bars.set(span, {
      node: span.node,
      marks: own,
      from: own.some(({ lead }) => lead === span.start) ? first.x : first.x - 0.5,
      to: end === null ? null : last.x,
      depth,
      name: short(writtenText(span.start)),
      duration: end === null ? null : duration(durationOfSpan(span)!),
      outcome:
        end === null
          ? "open"
          : isUnanswered(end.lead)
            ? "no answer"
            : end.kind === "failure"
              ? "failed"
              : "ok",
      ending: end === null ? null : endingOf(eventLog, span),
      repeatsFailure: repeatsFailure(span),
    });
  }
  return [...bars.values()];
}
