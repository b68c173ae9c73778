/** Explains a request of the retrying client attempt by attempt, and a wait in a node's request queue. */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLocal } from "../../events/typed.ts";
import { explainerOf } from "../../kinds/questions.ts";
import { counted, plural } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import { attemptsOf, type RecordedAttempt } from "../../trace/clients/attempts.ts";
import { leftAt } from "../../trace/clients/requests.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { lifetimesOf } from "../../trace/faults/intervals.ts";
import { describeRefusal, keyTitle } from "../../trace/keys/requests.ts";
import type { TimeSpan } from "../../trace/search/subject.ts";
import { claiming, remark, type Sentence } from "../claims/sentence.ts";
import { distinct, type Draft, type Inquiry, is, reporting, say } from "../explanation.ts";
import { admissionOf, type ClientWait, laneFrom, leadOf, replyTo } from "../waits/client.ts";
import { largestParts } from "../waits/largest.ts";
import { labDelaysAt } from "../waits/stalls.ts";
import { claimedCause, nodeList } from "./cause.ts";
import { delaysOn, shareSentences } from "./delays.ts";
import type { Obstacles, Question } from "./question.ts";
import { namesFault } from "./undelivered.ts";

/** A node reports its queue this long after a request began to wait, at the latest. */
const reportMs = 1_000;

const rough = (ms: number): string => duration(ms < 1_000 ? Math.ceil(ms) : Math.round(ms / 100) * 100);

/**
 * What the recording shows of a request's wait in a queue: its own time there if the node has admitted it, and otherwise
 * the length of the queue. `admitted` is the node's event "request".
 */
export function queueSentences(
  eventLog: EventLog,
  node: string,
  { from, to }: TimeSpan,
  admitted: RecordedEvent | undefined,
): Sentence[] {
  if (admitted !== undefined) {
    const { queuedMs } = detailOf(admitted, "request");
    if (queuedMs === undefined || fieldOf(admitted, "type") !== undefined) return [];
    const late = admitted.at > to ? ", and ran after its client had given up" : "";
    const words = `It waited ${rough(queuedMs)} in the request queue of ${node}${late}.`;
    return [say(claiming(words, is(admitted, { node, has: { queuedMs } })), admitted)];
  }
  const report = laneFrom(eventLog, node, from).find(
    (each) => each.at > to + reportMs || isLocal(each, "queue"),
  );
  const { longest = 0 } = detailOf(report, "queue");
  if (report === undefined || longest === 0) return [];
  const words = `Up to ${counted(longest, "request")} waited in the request queue of ${node}.`;
  return [say(claiming(words, is(report, { node, has: { longest } })), report)];
}

function describeEnd({ node, from, to, error, isAbandoned }: RecordedAttempt, state: string): string {
  const asked = state === "running" ? node : `${node}, which was ${state},`;
  if (error === undefined) return `${node} responded after ${rough(to - from)}`;
  if (isAbandoned) return `${asked} did not respond within ${rough(to - from)}`;
  if (error === "unreachable") return `${asked} could not be reached`;
  return error === "busy"
    ? `${node} rejected it as busy`
    : `${node} responded with “${describeRefusal(error)}”`;
}

const stopSentences = {
  budget: "The client did not retry, because its retry budget was exhausted.",
  deadline: "The client gave up because of its deadline for all attempts.",
} as const;

/** The last event of the session until a time. It stands for that moment, at which no event may have happened. */
function momentAt(eventLog: EventLog, at: number, otherwise: RecordedEvent): RecordedEvent {
  const lasts = [labLane, ...eventLog.lanes].flatMap(
    (node) => eventLog.lane(node)[eventLog.span(node, at, at)[1] - 1] ?? [],
  );
  return { ...(lasts.sort(timeOrder).at(-1) ?? otherwise), at, detail: {} };
}

/** What kept an attempt from succeeding while its client waited. With `hasResponse`, the node has sent an error. */
export function reasonsOfAttempt(inquiry: Inquiry, attempt: ClientWait, hasResponse = false): Obstacles {
  const [{ eventLog }, { admitted, to }] = [inquiry, attempt];
  const { tracer } = explainerOf(eventLog);
  if (tracer === undefined || admitted === undefined) return { reasons: [], awaited: [] };
  const [lead, reply] = [leadOf(eventLog, attempt), replyTo(eventLog, admitted)];
  if (hasResponse && reply !== undefined) return tracer.obstaclesOf(inquiry, admitted, lead, reply);
  const isOpen = admitted.at < to && (reply?.at ?? Infinity) > to;
  const found = isOpen
    ? tracer.obstaclesOf(inquiry, admitted, lead, momentAt(eventLog, to, admitted))
    : undefined;
  if (found !== undefined && namesFault(inquiry, found.reasons)) return found;
  const { path } = tracer.pathOf(inquiry, admitted, lead, to);
  // The response may have left in time, and not have been read.
  const unread = reply === undefined ? [] : labDelaysAt(eventLog, attempt.node, { from: leftAt(reply), to });
  const [first, ...others] = unread.filter(({ kind }) => kind === "late-lab");
  const delays = [
    ...delaysOn(inquiry, path, to),
    ...shareSentences(inquiry, path, first ? [[first, ...others]] : [], to),
  ];
  return { reasons: [...delays, ...(found?.reasons ?? [])], awaited: found?.awaited ?? [] };
}

function explainAttempt(
  inquiry: Inquiry,
  event: RecordedEvent,
  attempt: RecordedAttempt,
  number: number,
): Omit<Draft, "question"> {
  const [{ eventLog }, { node, from, to, error, isAbandoned }] = [inquiry, attempt];
  const admitted = admissionOf(eventLog, attempt);
  const wait = { ...attempt, admitted };
  // A short pause at the node is one delay among others.
  const [stall] = largestParts(eventLog, leadOf(eventLog, wait), to);
  const found = lifetimesOf(eventLog).stateDuring(node, { from, to: to + 0.002 });
  const state = found === "paused" && stall?.[0].kind !== "pause" ? "running" : found;
  const ending = say(reporting(`Attempt ${number}: ${describeEnd(attempt, state)}.`, event), admitted, event);
  const { reasons, awaited } =
    error !== undefined && state === "running"
      ? reasonsOfAttempt(inquiry, wait, !isAbandoned)
      : { reasons: [], awaited: [] };
  const isQueued = reasons.some(({ delay }) => delay?.kind === "queue") || stall?.[0].kind === "queue";
  const mayHaveWaited =
    admitted === undefined ? error === "busy" || (isAbandoned && state === "running") : isQueued;
  const queued = mayHaveWaited ? queueSentences(eventLog, node, attempt, admitted) : [];
  const others = reasons.filter(({ delay }) => delay?.kind !== "queue");
  const waiting =
    isAbandoned && awaited.length > 0 && !isQueued
      ? [reporting(`${node} was waiting for ${nodeList(awaited)}.`, admitted!)]
      : [];
  const cause = admitted === undefined ? [] : claimedCause(eventLog, others, admitted, from);
  return {
    answer: [ending, ...queued, ...waiting, ...(namesFault(inquiry, others) ? cause : [])],
    sentences: [...inquiry.inTime(others), ending, ...queued],
  };
}

function explainAttempts(inquiry: Inquiry, event: RecordedEvent): Draft {
  const attempts = attemptsOf(event);
  const accounts = attempts.map((attempt, index) => explainAttempt(inquiry, event, attempt, index + 1));
  const { stoppedBy } = detailOf(event, "client-request");
  const stop = stoppedBy === undefined ? [] : [say(reporting(stopSentences[stoppedBy], event), event)];
  const isOk = attempts.at(-1)!.error === undefined;
  const isUnknown = !isOk && attempts.some((attempt) => attempt.isUnknown);
  return {
    question: `Why did “${keyTitle(event)}” ${isOk ? `need ${plural(attempts.length, "attempt")}` : "fail"}?`,
    answer: [
      ...accounts.flatMap(({ answer }) => answer),
      ...stop,
      ...(isUnknown ? [remark("The write may take effect all the same.")] : []),
    ],
    sentences: distinct([...accounts.flatMap(({ sentences }) => sentences), ...stop]),
  };
}

/** None for a request that has succeeded at once, and for any other event. */
export function attemptQuestions(inquiry: Inquiry, event: RecordedEvent): Question<Draft>[] {
  const attempts = attemptsOf(event);
  if (attempts.every(({ error }) => error === undefined)) return [];
  const kind = attempts.at(-1)!.error === undefined ? "retried request" : "failed request";
  return [{ kind, event, explain: () => explainAttempts(inquiry, event) }];
}
