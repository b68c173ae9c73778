/**
 * The words for the events of another program. What its file says stands as it was written. What the lab knows besides
 * follows in sentences of its own, because nobody can tell how another's words would fit into one.
 */
import { capitalised } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import type { RecordedEvent, TraceEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import {
  endsSpan,
  failureOf,
  guessedMessage,
  isExtraEnd,
  isUnanswered,
  otherGuess,
  spanKindOf,
} from "./imported.ts";
import { text } from "../../events/detail.ts";
import { laneName } from "./sketched.ts";
import { isTimed } from "./times.ts";
import { durationOfSpan, type Span, spanAround, stepEventOf, type Trace } from "./traces.ts";

/** The words in the file. An import quotes single words, so that they are not taken for the lab's own. */
export function writtenText(event: TraceEvent): string {
  const name = (isExtraEnd(event) ? text(event.detail?.["for"]) : null) ?? event.name;
  return name.replace(/^“([a-z-]*)”$/, "$1");
}

/** What the message of a send or a receive is to the spans at its ends. */
export function messageKindOf(eventLog: EventLog, end: RecordedEvent): "call" | "answer" | "message" {
  const receive = end.type === "receive" ? end : eventLog.receives(end.message!)[0];
  const step = receive && stepEventOf(eventLog, receive);
  if (step === undefined) return "message";
  return endsSpan(step) ? "answer" : spanKindOf(step) === "server" ? "call" : "message";
}

/** "failed", or "failed: card refused". */
export const describeFailure = (failure: string): string =>
  failure === "" ? "failed" : `failed: ${failure}`;

/** The call that a span served, if its caller got no answer. */
export const abandonedCallOf = ({ node, parent }: Span): Span | null =>
  parent?.end != null && parent.node !== node && isUnanswered(parent.end) ? parent : null;

/** Whether a call without an answer may still have got one. The import says so on the end of a server's span. */
export const mayBeAnswered = ({ node, children }: Span): boolean =>
  children.some((child) => child.node !== node && child.end !== null && otherGuess(child.end) !== null);

export const describeNoAnswer = (call: Span | undefined): string =>
  call !== undefined && mayBeAnswered(call) ? "Probably no response arrived" : "No response arrived";

/** What happened, without the lane and the message. */
export function writtenHappening(event: RecordedEvent, eventLog: EventLog): string {
  const step = stepEventOf(eventLog, event);
  const [span, failure] = [spanAround(eventLog, step), failureOf(step)];
  const label = writtenText(step);
  if (span?.end !== step || span.start === step)
    return failure === null ? label : `${label} (${describeFailure(failure)})`;
  const how = `${failure === null ? "ended" : "failed"} after ${duration(durationOfSpan(span)!)}`;
  return `${writtenText(span.start)} ${how}${failure ? `: ${failure}` : ""}`;
}

function messageRemark(event: RecordedEvent, eventLog: EventLog): string | null {
  const { type, message, peer } = event;
  if (message === undefined) return null;
  const [send, receives] = [eventLog.send(message), eventLog.receives(message)];
  const kind = messageKindOf(eventLog, event);
  const isGuessed = (type === "receive" ? [event] : receives).some((end) => guessedMessage(end) !== null);
  const what = isGuessed ? `Guessed ${kind}` : capitalised(kind);
  const other =
    peer === undefined ? "" : ` ${type === "receive" ? "from" : "to"} ${laneName(eventLog, peer)}`;
  if (type === "lost") return `${what}${other}, which was lost.`;
  if (type === "send") return `${what}${other}${receives.length === 0 ? ", with no recorded arrival" : ""}.`;
  const hasDelay = send !== undefined && isTimed(eventLog, send, event);
  return `${what}${other}${hasDelay ? `, sent ${duration(event.at - send.at)} earlier` : ""}.`;
}

/** What the lab knows besides: the other end of its message, and that an answer is missing. May be empty. */
export function writtenRemarks(event: RecordedEvent, eventLog: EventLog): string {
  const span = endsSpan(event) ? spanAround(eventLog, event) : undefined;
  const call = span && abandonedCallOf(span);
  return [
    event.key !== undefined && `Key ${event.key}.`,
    messageRemark(event, eventLog),
    isUnanswered(event) && `${describeNoAnswer(span)}.`,
    call &&
      `Its caller ${laneName(eventLog, call.node)} ${mayBeAnswered(call) ? "probably " : ""}got no response.`,
  ]
    .filter(Boolean)
    .join(" ");
}

export const withFullStop = (label: string): string => (/[.!?…。！？]$/.test(label) ? label : `${label}.`);

export function writtenSentence(event: RecordedEvent, eventLog: EventLog): string {
  const happening = writtenHappening(event, eventLog) || "an event without text";
  return `${laneName(eventLog, event.node)}: ${withFullStop(happening)} ${writtenRemarks(event, eventLog)}`.trimEnd();
}

/** A trace is called after its first span. */
export const traceName = ({ events }: Trace): string => writtenText(events[0]!);
