/** What a reader of an imported session looks for first: its failures, its guesses, and where its messages are. */
import { memoise } from "../../memoise.ts";
import { listOf } from "../event-list.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import { failureOf, guessedMessage, guessedOrder, inferredOrder, guessesOf } from "./imported.ts";
import { type Trace, tracesOf } from "./traces.ts";

const listsOf = memoise((eventLog: EventLog) => ({
  failures: listOf(eventLog, (event) => failureOf(event) !== null),
  guessed: listOf(eventLog, (event) => guessesOf(event).length > 0),
}));

/** In the order of time. A recording of the lab has none, and is not searched. */
export const failuresIn = (eventLog: EventLog): readonly RecordedEvent[] =>
  eventLog.lab.length > 0 ? [] : listsOf(eventLog).failures();

export const guessedIn = (eventLog: EventLog): readonly RecordedEvent[] =>
  eventLog.lab.length > 0 ? [] : listsOf(eventLog).guessed();

/** Whether any order of the session rests on a guess. */
export const hasGuessedOrder = (eventLog: EventLog): boolean =>
  guessedIn(eventLog).some((event) => (guessedMessage(event) ?? guessedOrder(event)) !== null);

/** Whether the session comes from a log without messages. Events that no arrows connect may then still be ordered. */
export const lacksMessages = (eventLog: EventLog): boolean =>
  guessedIn(eventLog).some((event) =>
    (guessedMessage(event) ?? guessedOrder(event))?.startsWith(inferredOrder),
  );

/** So few traces and events fit into one picture, where it can be seen which of them are concurrent. */
const together = { tracesMax: 3, eventsMax: 30 };

const rank = ({ messages, failures }: Trace): number => messages + Math.sign(failures) / 2;

/**
 * The trace that a session opens with: the first one with messages and a failure, or else the one with the most
 * messages. Null when all events are shown together.
 */
export function firstTrace(eventLog: EventLog): Trace | null {
  const all = tracesOf(eventLog);
  const fit = all.length > 1 && all.length <= together.tracesMax && eventLog.size <= together.eventsMax;
  if (all.length === 0 || fit) return null;
  return (
    all.find(({ messages, failures }) => messages > 0 && failures > 0) ??
    all.reduce((best, trace) => (rank(trace) > rank(best) ? trace : best))
  );
}

/** The event that a picture of these events opens at: the first failure, or else the first message. */
export const firstSight = (events: readonly RecordedEvent[]): RecordedEvent | undefined =>
  events.find((event) => failureOf(event) !== null) ??
  events.find(({ message }) => message !== undefined) ??
  events[0];
