/** Says what the step of an algorithm's event did. At the story level, a mark stands for the whole step. */
import { stepOf } from "../../../../shared/pictures/story/steps.ts";
import { effectSentence, handlerOf } from "../../../../shared/kinds/algorithm/trace/sentences.ts";
import { labLane, type RecordedEvent } from "../../../../shared/trace/event.ts";
import type { History } from "../../../../shared/trace/history.ts";
import { sentenceOf } from "../../../../shared/trace/sentences.ts";

/** The sentence for the event that began a step, without the body of a message. */
export const causeSentence = (history: History, cause: RecordedEvent): string =>
  cause.type === "receive"
    ? `${cause.node} received ${cause.name} from ${cause.peer === cause.node ? "itself" : (cause.peer ?? "a node")}.`
    : sentenceOf(cause, history);

export function stepSentence(history: History, event: RecordedEvent): string | undefined {
  if (event.node === labLane) return undefined;
  const step = event.type === "lost" || event.type === "send" ? null : stepOf(history, event);
  if (step === null || handlerOf(step) === null) return sentenceOf(event, history);
  const mistake = step.find(({ type, name }) => type === "local" && name === "error");
  const told = mistake === undefined ? "" : ` ${sentenceOf(mistake, history)}`;
  return `${causeSentence(history, step[0]!)}${told} ${effectSentence(step)}`;
}
