/**
 * Shortens long waits on the time axis, for recordings of scenarios and for imports.
 *
 * A message of a simulated run takes a millisecond, but between two steps half a second may pass until a node is taken
 * for dead. On an even axis all messages would be a single stroke. So a stretch without events is drawn no longer than
 * a few messages, and everything else keeps its length. Live sessions, storms and recordings without steps are
 * shortened only on request.
 */
import type { TimeMs } from "../ids.ts";
import { labLane, type RecordedEvent } from "../events/event.ts";
import { Following, type EventLog, lowerBound } from "./event-log.ts";
import { isWritten } from "./imported/imported.ts";
import { hasTimes } from "./imported/times.ts";
import { durationOfTrace, tracesOf } from "./imported/traces.ts";
import { detailOf, fieldOf } from "../events/typed.ts";
import { handPeriod } from "./hand.ts";
import { labNotes } from "../events/names.ts";
import { processReports } from "./faults/processes.ts";

export interface Wait {
  readonly from: TimeMs;
  readonly to: TimeMs;
  /** Where the wait begins on the axis; `end` is where it ends. */
  readonly place: number;
  readonly end: number;
}

/**
 * A gap counts as a wait when it is longer than this many messages. It is drawn as long as `messagesShown` messages.
 */
const messagesMin = 6;
const messagesShown = 2.5;

export class Scale {
  readonly waits: readonly Wait[];

  /** Each stretch goes from one moment to another, in order, and is drawn `shownMs` long. */
  constructor(stretches: readonly (readonly [from: TimeMs, to: TimeMs])[], shownMs: number) {
    let saved = 0;
    this.waits = stretches.map(([from, to]) => {
      const place = from - saved;
      saved += to - from - shownMs;
      return { from, to, place, end: place + shownMs };
    });
  }

  /** Places on the axis are in milliseconds too. Before the first wait they equal the times. */
  placeOf(at: TimeMs): number {
    if (this.waits.length === 0) return at;
    const wait = this.waits[lowerBound(this.waits, ({ from }) => from <= at) - 1];
    if (wait === undefined) return at;
    const { from, to, place, end } = wait;
    return at < to ? place + ((at - from) / (to - from)) * (end - place) : end + at - to;
  }

  /** Up to this moment, both scales give the same places. */
  sameUntil({ waits }: Scale): TimeMs {
    const found = this.waits.findIndex(
      ({ to, end }, index) => waits[index]?.to !== to || waits[index].end !== end,
    );
    const index = found === -1 ? this.waits.length : found;
    return Math.min(this.waits[index]?.from ?? Infinity, waits[index]?.from ?? Infinity);
  }

  timeAt(place: number): TimeMs {
    if (this.waits.length === 0) return place;
    const wait = this.waits[lowerBound(this.waits, (each) => each.place <= place) - 1];
    if (wait === undefined) return place;
    const { from, to, end } = wait;
    return place < end ? from + ((place - wait.place) / (end - wait.place)) * (to - from) : to + place - end;
  }
}

export const evenScale = new Scale([], 0);

/** In a storm there are far more acts than steps, so the steps do not tell its story. */
const actsPerStepMax = 4;
const noActs: ReadonlySet<string> = new Set([
  "cluster",
  "effect",
  "load",
  "capacity",
  "zone-latency",
  ...labNotes,
  "node-added",
  ...processReports,
]);

/** Whether this is the recording of a scenario whose steps describe what happened. */
export function isPlayedInSteps({ lab }: EventLog): boolean {
  const steps = lab.filter(({ name }) => name === "step").length;
  // One act on every link is recorded as one event for each link.
  const acts = new Set(lab.filter(({ name }) => !noActs.has(name)).map(({ at }) => at)).size;
  return steps > 0 && acts <= actsPerStepMax * steps;
}

const known = new WeakMap<EventLog, { readonly version: number; readonly scale: Scale }>();

/** Returns the same object until the event log changes. */
export function scaleOf(eventLog: EventLog): Scale {
  const before = known.get(eventLog);
  if (before?.version === eventLog.version) return before.scale;
  const scale = isPlayedInSteps(eventLog)
    ? measured(eventLog)
    : isTimedImport(eventLog)
      ? betweenWork(eventLog)
      : evenScale;
  known.set(eventLog, { version: eventLog.version, scale });
  return scale;
}

function measured(eventLog: EventLog): Scale {
  const moments = [...happenings(eventLog).map(({ at }) => at), eventLog.last];
  moments.sort((a, b) => a - b);
  const message = messageMs(eventLog);
  const waits = moments
    .slice(1)
    .map((to, index) => [moments[index]!, to] as const)
    .filter(([from, to]) => to - from > messagesMin * message);
  return new Scale(waits, messagesShown * message);
}

const isTimedImport = (eventLog: EventLog): boolean =>
  eventLog.lab.length === 0 && eventLog.size > 0 && isWritten(eventLog.all[0]!) && hasTimes(eventLog);

const median = (numbers: number[]): number => numbers.sort((a, b) => a - b)[numbers.length >> 1] ?? 0;

/** The waits of an import lie between its traces, so the spans of one trace keep their proportions. */
function betweenWork(eventLog: EventLog): Scale {
  const traces = tracesOf(eventLog);
  const busy =
    traces.length > 0
      ? traces.map(({ events }) => [events[0]!.at, events.at(-1)!.at] as const)
      : eventLog.all.map(({ at }) => [at, at] as const);
  const gaps: (readonly [from: TimeMs, to: TimeMs])[] = [];
  let until = eventLog.first;
  for (const [from, to] of busy.sort(([a], [b]) => a - b)) {
    if (from > until) gaps.push([until, from]);
    until = Math.max(until, to);
  }
  const distributed = traces.filter(({ messages }) => messages > 0);
  const usual =
    traces.length > 0
      ? (distributed.length > 0 ? distributed : traces).map((trace) => durationOfTrace(trace) / messagesMin)
      : gaps.map(([from, to]) => to - from);
  const unit = Math.max(messageMs(eventLog, eventLog.all.slice(-sampled)), median(usual));
  const waits = gaps.filter(([from, to]) => to - from > messagesMin * unit);
  return waits.length === 0 ? evenScale : new Scale(waits, messagesShown * unit);
}

/** The lab records these by the clock, and not when something happens. */
const isTally = ({ name }: RecordedEvent): boolean => ["effect", "client-times", "ran-late"].includes(name);

/** Events that a viewer can see. For membership, each piece of news counts once, when the first node has it. */
function happenings(eventLog: EventLog): readonly RecordedEvent[] {
  const seen = new Set<string>();
  return eventLog.all.filter((each) => {
    const { node, name, op, type } = each;
    if (node === labLane) return !isTally(each);
    if (op !== "membership") return true;
    if (type !== "local") return false;
    const { about, status } = detailOf(each, "member");
    const news = JSON.stringify([name, about, status, fieldOf(each, "incarnation")]);
    return seen.size < seen.add(news).size;
  });
}

/** The usual travel time of a message. Only few messages of a scenario are slow on purpose. */
function messageMs(eventLog: EventLog, events = eventLog.all): number {
  const times = events.flatMap(({ type, message, at }) => {
    const send = type === "receive" && message !== undefined ? eventLog.send(message) : undefined;
    return send === undefined || handPeriod(eventLog, send) !== undefined ? [] : [at - send.at];
  });
  return Math.max(0.05, times.length === 0 ? 1 : median(times));
}

/** The travel time of messages is taken from this many of the newest events. */
const sampled = 5_000;

/** Finds the idle time of any session while it grows: the stretches in which no event is drawn. */
export class IdleTime {
  readonly #eventLog: EventLog;
  readonly #following: Following;
  #stretches: (readonly [from: TimeMs, to: TimeMs])[] = [];
  #fresh: TimeMs[] = [];
  #span: { from: TimeMs; to: TimeMs } | null = null;
  #messageMs: number | null = null;
  #scale = evenScale;

  constructor(eventLog: EventLog, isDrawn: (event: RecordedEvent) => boolean) {
    this.#eventLog = eventLog;
    const later = (event: RecordedEvent) => {
      if (event.node === labLane ? !isTally(event) : isDrawn(event)) this.#fresh.push(event.at);
    };
    // A moment that is taken twice changes nothing.
    this.#following = new Following(eventLog, { later });
  }

  /** The same object until the idle time changes. */
  get scale(): Scale {
    this.#following.catchUp();
    if (this.#fresh.length === 0) return this.#scale;
    const message = (this.#messageMs ??= messageMs(this.#eventLog, this.#eventLog.all.slice(-sampled)));
    let isChanged = false;
    for (const at of this.#fresh.splice(0)) isChanged = this.#take(at, messagesMin * message) || isChanged;
    if (isChanged) this.#scale = new Scale(this.#stretches, messagesShown * message);
    return this.#scale;
  }

  /** A moment at either end may add a stretch, and a late one splits the stretch in which it lies. */
  #take(at: TimeMs, shortestMs: number): boolean {
    const span = (this.#span ??= { from: at, to: at });
    const index = lowerBound(this.#stretches, ([, to]) => to <= at);
    const around = this.#stretches[index];
    const isInside = around !== undefined && around[0] < at;
    const [from, to] = isInside ? around : [span.to, span.from];
    const parts = [[from, at] as const, [at, to] as const].filter(([start, end]) => end - start > shortestMs);
    [span.from, span.to] = [Math.min(span.from, at), Math.max(span.to, at)];
    this.#stretches.splice(index, Number(isInside), ...parts);
    return isInside || parts.length > 0;
  }
}
