/**
 * Finds out which orders of an imported session hold only because the import has guessed.
 *
 * A message and a step along a lane are proven unless they are marked as guesses. The order within a span is always
 * proven, and so is the start of a span after that of its parent, unless it is a poll. Times that are too close to tell
 * leave no doubt about events that are further apart.
 */
import type { Causality } from "../../trace/order/causality.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { hasGuessedOrder } from "../../trace/imported/highlights.ts";
import { type EventLog, lowerBound, programOrder } from "../../trace/event-log.ts";
import { describesPoll, guessedMessage, guessedOrder, orderDoubtMs } from "../../trace/imported/imported.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { type Span, spanAround } from "../../trace/imported/traces.ts";
import { messageKindOf } from "../../trace/imported/written.ts";
import { placeOf, say } from "../explanation.ts";
import { type Sentence, remark } from "../claims/sentence.ts";

/** A direct cause and its effect. */
export interface Link {
  readonly cause: RecordedEvent;
  readonly effect: RecordedEvent;
  readonly isMessage: boolean;
  /** Why the import assumed it; null when the file proves it. */
  readonly guess: string | null;
}

const inLane = (cause: RecordedEvent, effect: RecordedEvent, guess: string | null = null): Link => ({
  cause,
  effect,
  isMessage: false,
  guess,
});

const message = (cause: RecordedEvent, effect: RecordedEvent): Link => ({
  cause,
  effect,
  isMessage: true,
  guess: guessedMessage(effect),
});

const neighbour = (events: readonly RecordedEvent[], event: RecordedEvent, step: 1 | -1) =>
  events[lowerBound(events, (other) => programOrder(other, event) < 0) + step];

const followsParentInLane = ({ node, start, parent }: Span): boolean =>
  parent?.node === node && !describesPoll(start.detail);

function linksFrom(eventLog: EventLog, event: RecordedEvent): Link[] {
  const [next, span] = [eventLog.lane(event.node)[placeOf(eventLog, event) + 1], spanAround(eventLog, event)];
  const children = span?.start === event ? span.children.filter(followsParentInLane) : [];
  const proven = [span && neighbour(span.events, event, 1), ...children.map(({ events }) => events[0])];
  return [
    ...proven.flatMap((effect) => (effect === undefined ? [] : inLane(event, effect))),
    ...beyondCloseTimes(eventLog, event, 1).map((effect) => inLane(event, effect)),
    ...(next === undefined ? [] : [inLane(event, next, guessedOrder(next))]),
    ...(event.type === "send" ? eventLog.receives(event.message!).map((end) => message(event, end)) : []),
  ];
}

function linksTo(eventLog: EventLog, event: RecordedEvent): Link[] {
  const [last, span] = [eventLog.lane(event.node)[placeOf(eventLog, event) - 1], spanAround(eventLog, event)];
  const parent = span && followsParentInLane(span) ? span.parent!.start : undefined;
  const proven = span && (neighbour(span.events, event, -1) ?? parent);
  const send = event.type === "receive" ? eventLog.send(event.message!) : undefined;
  return [
    ...(proven === undefined ? [] : [inLane(proven, event)]),
    ...beyondCloseTimes(eventLog, event, -1).map((cause) => inLane(cause, event)),
    ...(last === undefined || last === proven ? [] : [inLane(last, event, guessedOrder(event))]),
    ...(send === undefined ? [] : [message(send, event)]),
  ];
}

/** A way from one event to a later one, with as few guesses as possible. Null in a session without guesses. */
export function surestWay(
  eventLog: EventLog,
  order: Causality,
  from: RecordedEvent,
  to: RecordedEvent,
): Link[] | null {
  if (!hasGuessedOrder(eventLog)) return null;
  const reachedBy = new Map<RecordedEvent, Link | null>([[from, null]]);
  const enter = (link: Link, front: RecordedEvent[]) => {
    const { effect } = link;
    if (reachedBy.has(effect) || (effect !== to && order.relation(effect.id, to.id) !== "before")) return;
    reachedBy.set(effect, link);
    front.push(effect);
  };
  // Each round reaches all that one more guess allows.
  for (let front = [from]; front.length > 0 && !reachedBy.has(to);) {
    const guessed: Link[] = [];
    for (const event of front)
      for (const link of linksFrom(eventLog, event))
        if (link.guess === null) enter(link, front);
        else guessed.push(link);
    front = [];
    for (const link of guessed) enter(link, front);
  }
  const way: Link[] = [];
  for (let link = reachedBy.get(to); link != null; link = reachedBy.get(link.cause)) way.push(link);
  return way.length === 0 ? null : way.toReversed();
}

function guessSentence(eventLog: EventLog, { cause, effect, isMessage, guess }: Link): Sentence {
  const [from, to] = [laneName(eventLog, cause.node), laneName(eventLog, effect.node)];
  const what = isMessage
    ? `The ${messageKindOf(eventLog, effect)} from ${from} to ${to}`
    : `The order of events ${cause.id} and ${effect.id} at ${to}`;
  return say(remark(`${what} is a guess. ${guess}`), cause, effect);
}

/** One sentence for each guess among the links. */
export const guessesAmong = (eventLog: EventLog, links: readonly Link[]): Sentence[] =>
  links.filter(({ guess }) => guess !== null).map((link) => guessSentence(eventLog, link));

/** The guesses among the direct causes of an event. */
export const guessesBefore = (eventLog: EventLog, event: RecordedEvent): Sentence[] =>
  guessesAmong(eventLog, linksTo(eventLog, event));

/** A larger cone is not walked, so that a click stays quick. */
const walkedMax = 20_000;

/** How many events are in the past and in the future of an event only through guesses. Null where that is not known. */
export function guessedInCone(
  eventLog: EventLog,
  order: Causality,
  event: RecordedEvent,
): { readonly past: number | null; readonly future: number | null } {
  if (!hasGuessedOrder(eventLog)) return { past: 0, future: 0 };
  const guessedCount = (all: number, linksOf: typeof linksTo, end: "cause" | "effect") => {
    const reached = new Set([event]);
    for (const each of reached) {
      if (reached.size > walkedMax) return null;
      for (const link of linksOf(eventLog, each)) if (link.guess === null) reached.add(link[end]);
    }
    return all - (reached.size - 1);
  };
  const { past, future } = order.counts(event.id);
  return { past: guessedCount(past, linksTo, "cause"), future: guessedCount(future, linksFrom, "effect") };
}

/** How far the search goes beyond the neighbour of an event. Both limits keep a walk over a session linear. */
const [reachMs, countMax] = [8, 64];

/**
 * Leads past a place in a lane where times are too close to tell the order: to the events that surely follow this one
 * (`step` 1), or surely precede it (`step` −1). Otherwise one such place would make a guess of every order across it.
 */
function beyondCloseTimes(eventLog: EventLog, event: RecordedEvent, step: 1 | -1): RecordedEvent[] {
  const [lane, place] = [eventLog.lane(event.node), placeOf(eventLog, event)];
  const found: RecordedEvent[] = [];
  let doubtMs = -1;
  for (let count = 1; count <= countMax && doubtMs < Infinity; count++) {
    const other = lane[place + step * count];
    if (other === undefined) break;
    const later = step === 1 ? other : lane[place - count + 1]!;
    if (guessedOrder(later) !== null) doubtMs = Math.max(doubtMs, orderDoubtMs(later));
    if (doubtMs >= 0 && Math.abs(other.at - event.at) > doubtMs) found.push(other);
    if (Math.abs(other.at - lane[place + step]!.at) > reachMs) break;
  }
  return found;
}
