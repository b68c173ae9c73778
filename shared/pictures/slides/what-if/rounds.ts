/** Rounds: the questions that one step sends, and their answers. A what-if draws a round whole, and on one slide. */
import { messageStyleOf } from "../../../kinds/messages.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { sendOf } from "../../story/marks.ts";
import { stepOf } from "../../story/steps.ts";

const sendsWith = (eventLog: EventLog, event: RecordedEvent): RecordedEvent[] =>
  stepOf(eventLog, event).filter(({ type }) => type === "send");

/** The like messages of the same step, with this one. */
export const broadcastOf = (eventLog: EventLog, send: RecordedEvent): RecordedEvent[] =>
  sendsWith(eventLog, send).filter(({ name }) => name === send.name);

/** The send that this one answers. An answer goes only to the node that asked, and is not answered itself. */
export function questionOf(eventLog: EventLog, send: RecordedEvent): RecordedEvent | undefined {
  const cause = sendOf(eventLog, stepOf(eventLog, send)[0]!);
  if (cause === undefined || messageStyleOf(send).beginsRound === true) return undefined;
  const goesBack = sendsWith(eventLog, send).every(
    ({ name, peer }) => name !== send.name || peer === cause.node,
  );
  return goesBack && questionOf(eventLog, cause) === undefined ? cause : undefined;
}

/** They are named after it, as VOTE_REPLY is after VOTE. */
export const answersTo = (eventLog: EventLog, question: RecordedEvent): RecordedEvent[] =>
  eventLog
    .receives(question.message!)
    .flatMap((arrival) => sendsWith(eventLog, arrival))
    .filter(({ name }) => name.startsWith(`${question.name}_`));

/** The sends of the rounds that the steps of these events begin. */
export function roundsFrom(eventLog: EventLog, events: readonly RecordedEvent[]): RecordedEvent[] {
  return events
    .flatMap((event) => sendsWith(eventLog, event))
    .filter((send) => messageStyleOf(send).beginsRound === true)
    .flatMap((question) => [question, ...answersTo(eventLog, question)]);
}
