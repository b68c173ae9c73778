/** Explains a request of the retrying client attempt by attempt, and a wait in a node's request queue. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLocal } from "../../events/typed.ts";
import type { NodeId } from "../../ids.ts";
import { counted, plural } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import { attemptsOf, type RecordedAttempt } from "../../trace/clients/attempts.ts";
import { isRequest } from "../../trace/clients/requests.ts";
import { type EventLog, lowerBound } from "../../trace/event-log.ts";
import { lifetimesOf } from "../../trace/faults/intervals.ts";
import { describeRefusal, keyTitle } from "../../trace/keys/requests.ts";
import type { TimeSpan } from "../../trace/search/subject.ts";
import { claiming, remark, type Sentence } from "../claims/sentence.ts";
import { type Draft, type Inquiry, is, reporting, say } from "../explanation.ts";
import type { Question } from "./question.ts";

/** A node reports its queue this long after a request began to wait, at the latest. */
const reportMs = 1_000;

const rough = (ms: number): string => duration(ms < 1_000 ? Math.ceil(ms) : Math.round(ms / 100) * 100);

function laneFrom(eventLog: EventLog, node: string, from: number): readonly RecordedEvent[] {
  const lane = eventLog.lane(node as NodeId);
  return lane.slice(lowerBound(lane, ({ at }) => at < from));
}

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

function explainAttempts({ eventLog }: Inquiry, event: RecordedEvent): Draft {
  const attempts = attemptsOf(event);
  const lifetimes = lifetimesOf(eventLog);
  const accounts = attempts.map((attempt, index): Sentence[] => {
    const { id, node, from, to, error, isAbandoned } = attempt;
    const state = lifetimes.stateDuring(node, { from, to: to + 0.002 });
    const admitted = laneFrom(eventLog, node, from).find(
      (each) => isRequest(each) && fieldOf(each, "attempt") === id,
    );
    const mayHaveWaited = admitted !== undefined || error === "busy" || (isAbandoned && state === "running");
    return [
      say(reporting(`Attempt ${index + 1}: ${describeEnd(attempt, state)}.`, event), admitted, event),
      ...(mayHaveWaited ? queueSentences(eventLog, node, attempt, admitted) : []),
    ];
  });
  const { stoppedBy } = detailOf(event, "client-request");
  if (stoppedBy !== undefined) accounts.push([say(reporting(stopSentences[stoppedBy], event), event)]);
  const isOk = attempts.at(-1)!.error === undefined;
  const isUnknown = !isOk && attempts.some((attempt) => attempt.isUnknown);
  return {
    question: `Why did “${keyTitle(event)}” ${isOk ? `need ${plural(attempts.length, "attempt")}` : "fail"}?`,
    answer: [...accounts.flat(), ...(isUnknown ? [remark("The write may take effect all the same.")] : [])],
    sentences: accounts.flat(),
  };
}

/** None for a request that has succeeded at once, and for any other event. */
export function attemptQuestions(inquiry: Inquiry, event: RecordedEvent): Question<Draft>[] {
  const attempts = attemptsOf(event);
  if (attempts.every(({ error }) => error === undefined)) return [];
  const kind = attempts.at(-1)!.error === undefined ? "retried request" : "failed request";
  return [{ kind, event, explain: () => explainAttempts(inquiry, event) }];
}
