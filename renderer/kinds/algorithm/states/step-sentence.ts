/** Says what the step of an algorithm's event did. At the story level, a mark stands for the whole step. */
import { stepOf } from "../../../../shared/trace/steps.ts";
import { effectSentence, handlerOf } from "../../../../shared/kinds/algorithm/trace/sentences.ts";
import { labLane, type RecordedEvent } from "../../../../shared/events/event.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { sentenceOf } from "../../../../shared/trace/words/sentences.ts";

/** The sentence for the event that began a step, without the body of a message. */
export const causeSentence = (eventLog: EventLog, cause: RecordedEvent): string =>
  cause.type === "receive"
    ? `${cause.node} received ${cause.name} from ${cause.peer === cause.node ? "itself" : (cause.peer ?? "a node")}.`
    : sentenceOf(cause, eventLog);

export function stepSentence(eventLog: EventLog, event: RecordedEvent): string | undefined {
  if (event.node === labLane) return undefined;
  const step = event.type === "lost" || event.type === "send" ? null : stepOf(eventLog, event);
  if (step === null || handlerOf(step) === null) return sentenceOf(event, eventLog);
  const mistake = step.find(({ type, name }) => type === "local" && name === "error");
  const told = mistake === undefined ? "" : ` ${sentenceOf(mistake, eventLog)}`;
  return `${causeSentence(eventLog, step[0]!)}${told} ${effectSentence(step)}`;
}
