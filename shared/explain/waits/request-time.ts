/** Follows a request through all its attempts, and divides the time of each along its critical path. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import { explainerOf } from "../../kinds/questions.ts";
import { clientIn } from "../../overload/client-settings.ts";
import { longestBackoffMs, timerMs } from "../../overload/retrying.ts";
import { attemptsOf } from "../../trace/clients/attempts.ts";
import { isReply, isRequest, leftAt, requestOf } from "../../trace/clients/requests.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { isOutcome } from "../../trace/impact/figures.ts";
import { describeRefusal } from "../../trace/keys/requests.ts";
import { factsOf } from "../../trace/outline/outline.ts";
import { lastingList } from "../../trace/outside.ts";
import { eventsOfRequest } from "../../trace/search/subjects.ts";
import type { RequestTracer } from "../causes/question.ts";
import type { Inquiry } from "../explanation.ts";
import { admissionOf, type ClientWait, leadOf, replyTo } from "./client.ts";
import { endAfter } from "./messages.ts";
import { contiguous } from "./paths.ts";
import { clipped, clippedPath, Cursor, type Hop, type Path, type Span, spansOf } from "./spans.ts";
import { isSimulated, isTimed, labDelaysAt, stallsAt, stepMs, unrecorded } from "./stalls.ts";
import type { AttemptTime, RequestTime, TimePart } from "./types.ts";
import { labelOf, summaryOf } from "./words.ts";

interface Attempt extends ClientWait {
  /** Undefined if it has succeeded, or has not ended. */
  readonly error: string | undefined;
  readonly isPending?: boolean;
  readonly lateMs?: number;
  /** The lab's event about it. */
  readonly note?: RecordedEvent | undefined;
}

/** `event`: the request, its reply, one of its messages, or the lab's event about it. Null for other events, and for kinds that cannot tell. */
export function requestTimeOf(inquiry: Inquiry, event: RecordedEvent): RequestTime | null {
  const { eventLog } = inquiry;
  const { tracer } = explainerOf(eventLog);
  const attempts = tracer === undefined ? [] : attemptsAround(eventLog, event);
  const [first, last] = [attempts[0], attempts.at(-1)];
  if (first === undefined || last === undefined) return null;
  const lines = attempts.map((attempt, index) => {
    const { path, note } = traced(inquiry, tracer!, attempt);
    return { attempt, note, path: [...backoffBefore(eventLog, attempts, index), ...path] };
  });
  const waited = lines.flatMap(({ attempt, path }) => clipped(spansOf(path), -Infinity, attempt.to));
  return {
    ms: rounded(last.to - first.from),
    summary: summaryOf(waited, last.to - first.from, outcomeOf(last)),
    attempts: lines.map(({ attempt, path, note }, index) => ({
      number: index + 1,
      node: attempt.node,
      afterMs: rounded(attempt.from - first.from),
      ms: rounded(attempt.to - attempt.from),
      outcome: outcomeOf(attempt),
      parts: merged(path.flatMap((hop) => partsOf(eventLog, hop, attempt, first.from))),
      ...(note !== undefined && { note }),
    })),
  };
}

const rounded = (ms: number): number => Math.round(ms * 1_000) / 1_000;

const outcomeOf = ({ error, isPending }: Attempt): AttemptTime["outcome"] =>
  isPending ? "pending" : error === undefined ? "ok" : error === "timed_out" ? "timeout" : "failed";

function attemptsAround(eventLog: EventLog, event: RecordedEvent): Attempt[] {
  // A conflict, for example, belongs to a request and is not about its time.
  if (event.type === "local" && event.op !== "lab" && !isRequest(event) && !isReply(event)) return [];
  const request = requestOf(event);
  const began = request && eventsOfRequest(eventLog, request).find(isRequest);
  const id = fieldOf(began, "attempt");
  const note = isLab(event, "client-request")
    ? event
    : id === undefined
      ? undefined
      : eventLog.lab.findLast((each) => id.startsWith(`${detailOf(each, "client-request").id}.`));
  if (note !== undefined)
    return attemptsOf(note).map((attempt) => ({
      ...attempt,
      admitted: admissionOf(eventLog, attempt),
      note,
    }));
  if (began === undefined && !isLab(event, "request-sent", "request-failed", "request-ended")) return [];
  return [onlyAttempt(eventLog, began ?? event)];
}

/** The outline knows which of the lab's events belong to a request, and so how long its client waited. */
function onlyAttempt(eventLog: EventLog, asked: RecordedEvent): Attempt {
  const outcome = factsOf(eventLog)
    .filter(isOutcome)
    .findLast(({ events }) => events.includes(asked.id));
  const events = eventLog.withIds(outcome?.events ?? [asked.id]);
  const [admitted, note] = [events.find(isRequest), events.findLast(({ op }) => op === "lab")];
  const reply = admitted && replyTo(eventLog, admitted);
  const node = admitted?.node ?? fieldOf(asked, "node") ?? "a node";
  const from = Math.min(
    outcome?.at ?? asked.at - (fieldOf(asked, "ms") ?? 0),
    (admitted?.at ?? Infinity) - (fieldOf(admitted, "queuedMs") ?? 0),
  );
  const error =
    fieldOf(note, "error") ??
    fieldOf(reply, "error") ??
    (outcome?.isOk === false ? "unreachable" : undefined);
  const left = reply && leftAt(reply);
  const isTold = fieldOf(note, "ms") !== undefined;
  const to = isTold
    ? note!.at
    : left === undefined
      ? outcome?.endedAt
      : Math.max(left, outcome?.endedAt ?? left);
  return {
    node,
    from,
    to: Math.max(from, to ?? eventLog.last),
    admitted,
    error,
    note,
    isPending: to === undefined,
  };
}

function traced(
  inquiry: Inquiry,
  tracer: RequestTracer,
  attempt: Attempt,
): { path: Path; note: string | undefined } {
  const [{ eventLog }, { node, from, to, admitted, error }] = [inquiry, attempt];
  const lead = leadOf(eventLog, attempt).map((hop) => withTransit(eventLog, hop));
  const { path, note } = admitted === undefined ? { path: lead } : tracer.pathOf(inquiry, admitted, lead, to);
  // Only a response that came too late is followed beyond the end. What has not happened yet is left out.
  const shown = clippedPath(
    contiguous(path, from),
    from,
    error === "timed_out" ? Math.max(to, eventLog.last) : to,
  );
  const cursor = new Cursor(spansOf(shown).at(-1)?.to ?? from, to);
  const reply = admitted && replyTo(eventLog, admitted);
  const known = [
    // Once the response has left, nothing at the node can delay it.
    ...(reply ? labDelaysAt(eventLog, node, { from: leftAt(reply), to }) : endAfter(eventLog, node, from)),
    ...clipped(stallsAt(eventLog, node, { from: cursor.at, to }), -Infinity, reply ? leftAt(reply) : to),
  ];
  cursor.fill(to, known, unrecorded(eventLog, { kind: "link", node }));
  const back = { node, events: [reply ?? admitted ?? []].flat(), spans: cursor.spans };
  return {
    path: [
      ...shown.map((hop) => withTransit(eventLog, hop, ({ send }) => send !== undefined)),
      withTransit(eventLog, back),
    ],
    note: error === undefined || error === "timed_out" ? error && note : describeRefusal(error),
  };
}

/**
 * Real nodes record when a message left and when it arrived, and nothing about a link at rest. A short time in between
 * is shown as that link. A longer one has some other reason.
 */
function withTransit(eventLog: EventLog, hop: Hop, travels: (span: Span) => boolean = () => true): Hop {
  if (isSimulated(eventLog) || !isTimed(eventLog)) return hop;
  const isTransit = (span: Span) => span.kind === "other" && span.to - span.from <= stepMs && travels(span);
  return { ...hop, spans: hop.spans.map((span) => (isTransit(span) ? { ...span, kind: "link" } : span)) };
}

const loadsIn = lastingList((event) => isLab(event, "load"));

/** Recordings without `lateMs` still have the setting of the lab's load. */
function backoffLimit(eventLog: EventLog, first: Attempt, retry: number): number {
  const { clientSettings, planned } = detailOf(
    loadsIn(eventLog).findLast(({ at }) => at <= first.from),
    "load",
  );
  const client = planned ? undefined : clientIn(clientSettings);
  return client === undefined || isSimulated(eventLog) ? Infinity : longestBackoffMs(client, retry);
}

/** The wait that the client chose, and the time by which the lab overran it. */
function backoffBefore(eventLog: EventLog, attempts: readonly Attempt[], index: number): Path {
  const [{ node, from: to, lateMs }, from] = [attempts[index]!, attempts[index - 1]?.to];
  if (from === undefined) return [];
  const cursor = new Cursor(from, to);
  const chosenMs = lateMs === undefined ? backoffLimit(eventLog, attempts[0]!, index) : to - from - lateMs;
  cursor.add(to - from - chosenMs > timerMs ? chosenMs : Infinity, { kind: "backoff", node });
  cursor.fill(to, labDelaysAt(eventLog, node, { from, to }), () => ({ kind: "late-lab", node }));
  return [{ node, events: [], spans: cursor.spans }];
}

function partsOf(eventLog: EventLog, { events, spans }: Hop, { note }: Attempt, start: number): TimePart[] {
  const ids = (events.length > 0 ? events : [note ?? []].flat()).map(({ id }) => id);
  return spans.map((span) => ({
    kind: span.kind,
    afterMs: rounded(span.from - start),
    ms: rounded(span.to - span.from),
    label: labelOf(eventLog, span),
    node: span.node,
    ...(span.peer !== undefined && { peer: span.peer }),
    events: ids,
    ...(span.fault !== undefined && { fault: span.fault.id }),
  }));
}

/** Neighbours with the same label become one part, with the fault of the one that has a fault. */
function merged(parts: readonly TimePart[]): TimePart[] {
  const all: TimePart[] = [];
  for (const part of parts) {
    const last = all.at(-1);
    if (last?.label !== part.label) all.push(part);
    else {
      const events = [...new Set([...last.events, ...part.events])];
      all[all.length - 1] = {
        ...last,
        ...part,
        afterMs: last.afterMs,
        ms: rounded(last.ms + part.ms),
        events,
      };
    }
  }
  return all;
}
