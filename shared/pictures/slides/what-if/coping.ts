/** Coping: what follows from a lost or late message, for any kind of node. Each sentence is read from the changed run. */
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { stepOf } from "../../story/steps.ts";
import { messageName } from "../diagram/words.ts";
import { type SettledRun, type Statement, stating } from "./facts.ts";

/** The id of the event in which a message arrives, or infinity. */
export const arrivalOf = ({ eventLog }: SettledRun, send: RecordedEvent): number =>
  eventLog.receives(send.message!)[0]?.id ?? Infinity;

/** The send of the message whose arrival leads to this event. */
export function triggerOf({ eventLog }: SettledRun, event: RecordedEvent): RecordedEvent | undefined {
  const [first] = stepOf(eventLog, event);
  return first?.type === "receive" ? eventLog.send(first.message!) : undefined;
}

/** True if the message sets off a chain of messages that ends in an event of these statements. */
export function leadsTo(run: SettledRun, send: RecordedEvent, statements: readonly Statement[]): boolean {
  const follows = (event: RecordedEvent): boolean => {
    const trigger = event.node === labLane ? undefined : triggerOf(run, event);
    return trigger !== undefined && (trigger === send || follows(trigger));
  };
  return statements.some(({ events = [] }) => events.some(follows));
}

/** The later sends on the same link that arrive before this one does. */
export const overtakersOf = (run: SettledRun, send: RecordedEvent): RecordedEvent[] =>
  run.eventLog
    .lane(send.node)
    .filter(({ type, peer, id }) => type === "send" && peer === send.peer && id > send.id)
    .filter((later) => arrivalOf(run, later) < arrivalOf(run, send));

const contentOf = ({ name, key, request, detail }: RecordedEvent): string =>
  JSON.stringify([name, key, request, detail]);

/** An answer is repeated only because its question is. */
export function sentAgain(run: SettledRun, send: RecordedEvent): Statement[] {
  const again = overtakersOf(run, send).find((later) => contentOf(later) === contentOf(send));
  if (again === undefined) return [];
  const question = triggerOf(run, again);
  return question !== undefined && question.node === send.peer && question.name === triggerOf(run, send)?.name
    ? stating(`${send.peer} tries again, and this time the answer of ${send.node} arrives.`, question, again)
    : stating(
        `${send.node} sends “${messageName(run.scenario, run.eventLog, send)}” again, and ${send.peer} gets that one.`,
        again,
      );
}

/** `answers`: the arrivals that a node has counted. True if the message is one of them, or has asked for one. */
export const isCounted = (run: SettledRun, send: RecordedEvent, answers: readonly RecordedEvent[]): boolean =>
  answers
    .flatMap(({ message }) => run.eventLog.send(message!) ?? [])
    .some((answer) => answer === send || triggerOf(run, answer) === send);
