/**
 * Critical paths. From the event that ended a wait, the path goes back to the message that caused its step, to the step
 * that sent this message, and so on. Where a timer caused a step, it goes to the previous event of the same work.
 *
 * Source: Chow et al. 2014, "The Mystery Machine", §3.2.
 */
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { blindSpot } from "../../trace/gaps.ts";
import { type Inquiry, placeOf } from "../explanation.ts";
import { endAfter, hopOfMessage } from "./messages.ts";
import { clippedPath, divided, type Hop, type Path, type Reason } from "./spans.ts";
import { handPeriodsAt, stallsAt, stepMs, unrecorded } from "./stalls.ts";

/** Something that a node waited for, such as the responses to a request. */
export interface Wait {
  readonly since: RecordedEvent;
  /** What came before `since` and counts against the same timeout: the way from the client to its node. */
  readonly lead?: Path | undefined;
  /** The events of the same work, in the order of time. */
  readonly events?: readonly RecordedEvent[];
  /** Whether an arrival can have caused a step of this work. When absent, any can. */
  readonly isPart?: (receive: RecordedEvent) => boolean;
  /** The exchange that a node gave up waiting for when a timer caused the step of `end`. */
  readonly awaitedAt?: (end: RecordedEvent) => Exchange | undefined;
  /** Otherwise: why a node waited until a timer caused the step of `end`. Undefined if it is not known. */
  readonly reasonFor?: (from: RecordedEvent, end: RecordedEvent) => Reason | undefined;
}

/** A node's time from one event until another, or until a time. */
export function hopAt(
  eventLog: EventLog,
  from: RecordedEvent,
  end: RecordedEvent | number,
  rest?: Reason,
): Hop {
  const isOpen = typeof end === "number";
  const [node, time] = [isOpen ? from.node : end.node, { from: from.at, to: isOpen ? end : end.at }];
  const known = [
    ...(isOpen ? endAfter(eventLog, node, from.at) : []),
    // A node that waits for something else loses nothing by a flush, or by a pause that ends in time.
    ...stallsAt(eventLog, node, time).filter(({ to }) => rest === undefined || to >= time.to - stepMs),
    ...handPeriodsAt(eventLog, node),
  ];
  const spans = divided(time, known, unrecorded(eventLog, { kind: "disk", node }, rest));
  return { node, events: isOpen ? [from] : [from, end], spans };
}

/** It begins with the wait's `lead`. */
export function pathTo(inquiry: Inquiry, wait: Wait, end: RecordedEvent): Path {
  const [{ eventLog }, { since, events = [] }] = [inquiry, wait];
  const hops: Hop[] = [];
  // The clocks of real processes differ a little, and an imported trace may have cycles.
  const visited = new Set<number>();
  for (let event = end; event.at > since.at && !visited.has(event.id);) {
    visited.add(event.id);
    const send = event.type === "receive" ? inquiry.sendOf(event) : undefined;
    const trigger = event.type === "receive" ? undefined : inquiry.triggerOf(event);
    if (send !== undefined) hops.unshift(hopOfMessage(eventLog, send, event.at, event));
    const cause = send ?? (trigger && (wait.isPart?.(trigger) ?? true) ? trigger : undefined);
    const awaited = cause === undefined ? wait.awaitedAt?.(event) : undefined;
    const earlier = cause ?? awaited?.question ?? previous(events, event, since);
    if (awaited !== undefined) hops.unshift(...abandoned(inquiry, awaited, event));
    else if (cause === undefined)
      hops.unshift(hopAt(eventLog, earlier, event, wait.reasonFor?.(earlier, event)));
    event = earlier;
  }
  return [...(wait.lead ?? []), ...contiguous(hops, since.at)];
}

function abandoned(inquiry: Inquiry, exchange: Exchange, end: RecordedEvent): Path {
  const path = pathOfExchange(inquiry, { since: exchange.question }, exchange, end.at);
  return clippedPath(path, -Infinity, end.at).map((hop) => ({ ...hop, node: end.node }));
}

/** A loss is not a step of its node. */
function previous(
  events: readonly RecordedEvent[],
  event: RecordedEvent,
  since: RecordedEvent,
): RecordedEvent {
  const earlier = events.filter(({ at, type }) => since.at <= at && at < event.at && type !== "lost");
  return earlier.findLast(({ node }) => node === event.node) ?? earlier.at(-1) ?? since;
}

/** By the clocks of real processes, a message may arrive a moment before it was sent. */
export function contiguous(path: Path, from: number): Path {
  let at = from;
  return path.map((hop) => {
    const [kept] = clippedPath([hop], at);
    at = kept!.spans.at(-1)?.to ?? at;
    return kept!;
  });
}

/** A message and what came of it. */
export interface Exchange {
  readonly question: RecordedEvent;
  readonly arrival: RecordedEvent | undefined;
  /** The send of the response. */
  readonly response: RecordedEvent | undefined;
  /** Its arrival. */
  readonly end: RecordedEvent | undefined;
}

/** A response is looked for among so many of the receiver's next events. */
const searchedMax = 20_000;

export function exchangeOf(
  eventLog: EventLog,
  question: RecordedEvent,
  isResponse: (send: RecordedEvent) => boolean,
): Exchange {
  const arrivalOf = (send?: RecordedEvent) =>
    send?.message ? eventLog.receives(send.message)[0] : undefined;
  const arrival = arrivalOf(question);
  const start = arrival && placeOf(eventLog, arrival);
  const response =
    arrival &&
    eventLog
      .lane(arrival.node)
      .slice(start, start! + searchedMax)
      .find(
        (each) =>
          each.type === "send" &&
          each.peer === question.node &&
          each.life === arrival.life &&
          isResponse(each),
      );
  return { question, arrival, response, end: arrivalOf(response) };
}

/** From the beginning of the wait until the response has arrived. Where that never happened, it is followed to `horizon`. */
export function pathOfExchange(inquiry: Inquiry, wait: Wait, exchange: Exchange, horizon: number): Path {
  const [{ eventLog }, { question, arrival, response }] = [inquiry, exchange];
  const there = [...pathTo(inquiry, wait, question), hopOfMessage(eventLog, question, horizon)];
  if (arrival === undefined) return there;
  if (response === undefined) {
    const isBlind = blindSpot(eventLog, arrival.node, arrival.at, horizon) !== null;
    const silence: Reason = { kind: isBlind ? "other" : "missing", node: arrival.node };
    return [...there, hopAt(eventLog, arrival, horizon, silence)];
  }
  const work = pathTo(inquiry, { ...wait, since: arrival, lead: [] }, response);
  return contiguous([...there, ...work, hopOfMessage(eventLog, response, horizon)], -Infinity);
}
