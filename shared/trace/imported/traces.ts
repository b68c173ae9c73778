/**
 * The traces of an imported session, and their spans. Each event is indexed once, when it arrives, because a file may
 * have a hundred thousand traces. The spans of a trace are put together only when somebody looks at it.
 */
import type { NodeId, RequestId, TimeMs } from "../../ids.ts";
import { memoise } from "../../memoise.ts";
import type { Mutable } from "../../mutable.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { Following, type EventLog, insertSorted, lowerBound, programOrder, timeOrder } from "../event-log.ts";
import { endsSpan, failureOf, isExtraEnd, parentOf, spanDurationMs, spanOf, traceOf } from "./imported.ts";

export interface Trace {
  readonly id: RequestId;
  /** In the order of time. */
  readonly events: readonly RecordedEvent[];
  readonly failures: number;
  readonly messages: number;
}

export interface Span {
  readonly node: NodeId;
  readonly start: RecordedEvent;
  /** Null when the event log ends before it. */
  readonly end: RecordedEvent | null;
  /** From its start to its end, with the further ends of their messages. */
  readonly events: readonly RecordedEvent[];
  readonly parent: Span | null;
  readonly children: readonly Span[];
}

/** The step that an event is a part of. A step's further receives stand before it, and its further sends behind it. */
export function stepEventOf(eventLog: EventLog, event: RecordedEvent): RecordedEvent {
  if (!isExtraEnd(event)) return event;
  const lane = eventLog.lane(event.node);
  let place = lowerBound(lane, (other) => programOrder(other, event) < 0);
  while (lane[place] !== undefined && isExtraEnd(lane[place]!)) place += event.type === "receive" ? 1 : -1;
  return lane[place] ?? event;
}

type Growing = Mutable<Omit<Trace, "events">> & { readonly events: RecordedEvent[] };

const indexOf = memoise((eventLog: EventLog) => {
  const [byId, all] = [new Map<string, Growing>(), [] as Growing[]];
  const file = (event: RecordedEvent): void => {
    const id = traceOf(event) ?? traceOf(stepEventOf(eventLog, event));
    if (id === null) return;
    const trace = byId.get(id) ?? { id, events: [], failures: 0, messages: 0 };
    insertSorted(trace.events, event, timeOrder);
    if (failureOf(event) !== null) trace.failures += 1;
    if (event.type === "receive") trace.messages += 1;
    if (byId.size < byId.set(id, trace).size) all.push(trace);
  };
  const following = new Following(eventLog, {
    again() {
      byId.clear();
      all.length = 0;
    },
    earlier(events) {
      events.forEach(file);
      all.sort((a, b) => timeOrder(a.events[0]!, b.events[0]!));
    },
    later: file,
  });
  return () => {
    // A recording of the lab has no traces, and may have a million events.
    if (eventLog.lab.length === 0) following.catchUp();
    return { byId, all };
  };
});

/** In the order in which they begin. The array grows with the event log. */
export const tracesOf = (eventLog: EventLog): readonly Trace[] => indexOf(eventLog)().all;

export const traceWithId = (eventLog: EventLog, id: string | null): Trace | undefined =>
  id === null ? undefined : indexOf(eventLog)().byId.get(id);

export const traceAround = (eventLog: EventLog, event: RecordedEvent): Trace | undefined =>
  traceWithId(eventLog, traceOf(event) ?? traceOf(stepEventOf(eventLog, event)));

/** The latest trace that had begun at a moment, or else the first one. */
export function traceAt(eventLog: EventLog, at: TimeMs): Trace | undefined {
  const all = tracesOf(eventLog);
  return all[lowerBound(all, ({ events }) => events[0]!.at <= at) - 1] ?? all[0];
}

export const durationOfTrace = ({ events }: Trace): number => events.at(-1)!.at - events[0]!.at;

export const durationOfSpan = ({ start, end }: Span): number | null =>
  end === null ? null : (spanDurationMs(end) ?? end.at - start.at);

type GrowingSpan = Mutable<Omit<Span, "events" | "children">> & {
  readonly events: RecordedEvent[];
  readonly children: Span[];
};

const spansByTrace = new WeakMap<Trace, ReadonlyMap<RecordedEvent, Span>>();

function spansByEvent(eventLog: EventLog, trace: Trace): ReadonlyMap<RecordedEvent, Span> {
  const known = spansByTrace.get(trace);
  if (known?.size === trace.events.length) return known;
  // The two ends of a call may have the same id.
  const byId = new Map<string | null, GrowingSpan[]>();
  const byEvent = new Map<RecordedEvent, Span>();
  for (const event of trace.events) {
    const step = stepEventOf(eventLog, event);
    const namesakes = byId.get(spanOf(step)) ?? [];
    let span = namesakes.find(({ node, end }) => node === event.node && (end === null || end === step));
    if (span === undefined) {
      span = { node: event.node, start: step, end: null, events: [], parent: null, children: [] };
      byId.set(spanOf(step), [...namesakes, span]);
    }
    span.events.push(event);
    if (endsSpan(event)) span.end = event;
    byEvent.set(event, span);
  }
  for (const span of [...byId.values()].flat()) {
    const { start } = span;
    const send = start.type === "receive" ? eventLog.send(start.message!) : undefined;
    const named = byId.get(parentOf(start))?.filter((other) => other !== span) ?? [];
    const sender = send && (byEvent.get(send) as GrowingSpan | undefined);
    const isCalled = sender !== undefined && (named.length === 0 || named.includes(sender));
    const parent = isCalled ? sender : (named.find(({ node }) => node === span.node) ?? named.at(-1));
    // A file may name spans as each other's parents.
    if (parent === undefined || timeOrder(parent.start, start) > 0) continue;
    span.parent = parent;
    parent.children.push(span);
  }
  spansByTrace.set(trace, byEvent);
  return byEvent;
}

/** In the order in which they begin. */
export const spansOf = (eventLog: EventLog, trace: Trace): Span[] => [
  ...new Set(spansByEvent(eventLog, trace).values()),
];

/** The span that an event belongs to. */
export function spanAround(eventLog: EventLog, event: RecordedEvent): Span | undefined {
  const trace = traceAround(eventLog, event);
  return trace && spansByEvent(eventLog, trace).get(event);
}
