/** The messages that lead to an event, and those that belong to one round with a changed message. */
import { canHit } from "./aims.ts";
import { styleOf } from "../../../kinds/stories.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import { sendOf } from "../../story/marks.ts";
import { stepOf } from "../../../trace/steps.ts";
import { earlierAnswers } from "../diagram/causes.ts";
import type { Result, SettledRun } from "./topic.ts";

/** With the messages that have set them off, up to this depth. An answer brings the others that were counted with it. */
export function withChains(
  run: SettledRun,
  events: readonly RecordedEvent[],
  depth: number,
): RecordedEvent[] {
  const { eventLog, start } = run;
  const firsts = events.filter(({ node }) => node !== labLane).map((event) => stepOf(eventLog, event)[0]!);
  const arrivals = firsts
    .filter((first) => depth > 0 && first.type === "receive" && sendOf(eventLog, first)!.id > start.id)
    .flatMap((first) => [
      first,
      ...(styleOf(eventLog).countedAnswers?.(eventLog, first) ?? earlierAnswers(eventLog, first)),
    ]);
  const sends = [...new Set(arrivals)].map((arrival) => sendOf(eventLog, arrival)!);
  const earlier = sends.length === 0 ? [] : withChains(run, sends, depth - 1);
  return [...new Set([...events, ...firsts.filter(({ type }) => type === "local"), ...arrivals, ...earlier])];
}

/** Those that have happened since the lesson began, in order. */
export const eventsOfRow = ({ start }: SettledRun, { events = [] }: Result): RecordedEvent[] =>
  events
    .filter((event) => event !== undefined)
    .filter(({ id }) => id > start.id)
    .sort(timeOrder);

/** The like messages of the same step, with this one. */
export const fanOf = (eventLog: EventLog, send: RecordedEvent): RecordedEvent[] =>
  stepOf(eventLog, send).filter(({ type, name }) => type === "send" && name === send.name);

const answersTo = (eventLog: EventLog, question: RecordedEvent): RecordedEvent[] =>
  eventLog
    .receives(question.message!)
    .flatMap((arrival) => stepOf(eventLog, arrival))
    .filter(({ type, peer, op }) => type === "send" && peer === question.node && op === question.op);

/** The like questions of one step. The message is one of them, or answers one. */
export function questionsOf(eventLog: EventLog, send: RecordedEvent): RecordedEvent[] {
  const cause = sendOf(eventLog, stepOf(eventLog, send)[0]!);
  const isAnswer = cause?.node === send.peer && fanOf(eventLog, send).length === 1;
  return fanOf(eventLog, isAnswer ? cause! : send);
}

/** The like questions of one step with their answers, and the first message that overtakes the changed one. */
export function roundOf(eventLog: EventLog, hit: RecordedEvent): RecordedEvent[] {
  if (hit.type !== "send" || hit.op === "membership") return [];
  const questions = questionsOf(eventLog, hit).filter((send) => canHit(eventLog, send));
  const arrivalOf = ({ message }: RecordedEvent) => eventLog.receives(message!)[0]?.id ?? Infinity;
  const next = eventLog
    .lane(hit.node)
    .filter(
      ({ type, name, peer, request }) =>
        type === "send" && name === hit.name && peer === hit.peer && request === hit.request,
    )
    .find((send) => send.id > hit.id && arrivalOf(send) < arrivalOf(hit));
  return [
    ...questions,
    ...questions.filter((send) => send !== hit).flatMap((send) => answersTo(eventLog, send)),
    ...(next ? [next] : []),
  ];
}
