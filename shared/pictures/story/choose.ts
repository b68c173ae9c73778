/**
 * Chooses the events that a story is about: those of a few keys, those of an application or another program, and what
 * explains them, such as restarts and elections. Only a bounded part around one moment is chosen, so the work does not
 * grow with the session.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import { bands, bandsUntil } from "../../trace/faults/bands.ts";
import { inOwnOrder } from "../../trace/cluster.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { type EventLog, lowerBound, timeOrder } from "../../trace/event-log.ts";
import { goneDuring } from "../../trace/faults/sides.ts";
import { isSketched, opensSketch, sketchedLanes } from "../../trace/imported/sketched.ts";
import { eventsOfKey } from "../../trace/search/subjects.ts";
import { isRestated } from "../../trace/state/present.ts";
import { tracesOf } from "../../trace/imported/traces.ts";
import { detailOf } from "../../events/typed.ts";
import { handledEvents, recordedWaiting } from "./by-hand.ts";
import { type Chosen, type Plot, type Scope, scopesByKey, type Take, withOtherEnds } from "./chosen.ts";
import { withGossip } from "./gossip.ts";
import { isForeign } from "../../trace/steps.ts";

/** So many events of each kind are chosen on either side of the moment: a few screens. */
const eventsMax = 400;
const bandsMax = 60;
const askedMax = 80;
/** Of a span, so many times as much is chosen. The rest of a still longer one comes into the story as it is scrolled. */
const spanFactor = 10;

/** The bounds of the story. They narrow with each list that is too long to be taken whole. */
class Bounds {
  from = Number.NEGATIVE_INFINITY;
  to: TimeMs;
  hasEarlier = false;
  hasLater = false;
  readonly #around: TimeMs;
  readonly #since: TimeMs;

  /** `since`: the beginning of the span that is asked for. */
  constructor(until: TimeMs, around: TimeMs, since: TimeMs) {
    [this.to, this.#around, this.#since] = [until, Math.min(around, until), since];
  }

  take<Item>(list: readonly Item[], most: number, timeOf: (item: Item) => TimeMs): readonly Item[] {
    const end = lowerBound(list, (item) => timeOf(item) <= this.to);
    // The beginning moves in strides, so that the clocks of the marks seldom change.
    const stride = most / 2;
    const middle = Math.floor(lowerBound(list, (item) => timeOf(item) < this.#around) / stride) * stride;
    const ofSpan = Math.max(
      middle - most * spanFactor,
      lowerBound(list, (item) => timeOf(item) < this.#since) - 1,
    );
    const [first, last] = [
      Math.max(0, Math.min(middle - most, ofSpan)),
      Math.min(end, middle + most + stride),
    ];
    if (first > 0) [this.from, this.hasEarlier] = [Math.max(this.from, timeOf(list[first]!)), true];
    if (last < end) [this.to, this.hasLater] = [Math.min(this.to, timeOf(list[last - 1]!)), true];
    return list.slice(first, last);
  }
}

export function choose(eventLog: EventLog, scope: Scope): Chosen {
  const style = styleOf(eventLog);
  const keys = style.followsKeys ? scope.keys : [];
  const {
    traces = [],
    until = null,
    around = null,
    also = [],
    isWhole = false,
    isStrong,
    span = null,
  } = scope;
  const since = span?.from ?? Infinity;
  const bounds = new Bounds(until ?? Infinity, around ?? Infinity, since);
  const take: Take = (list, most = eventsMax) => (isWhole ? list : bounds.take(list, most, ({ at }) => at));
  const pointedAt = also.slice(0, askedMax).flatMap((id) => eventLog.event(id) ?? []);
  const { waiting = recordedWaiting(eventLog, until) } = scope;
  const search = {
    ...scope,
    waiting,
    take,
    pointedAt,
    moment: Math.min(until ?? Infinity, around ?? Infinity),
  };
  const plot: Plot =
    traces.length === 0
      ? style.plot(eventLog, search)
      : {
          events: traces
            .flatMap(({ events }) => take(events))
            .flatMap((event) => withOtherEnds(eventLog, event)),
        };
  const oldest = eventLog.all[0]?.id ?? 0;
  const parts = scopesByKey({ ...scope, keys }).map((part) => {
    const own = style.followsKeys ? { ...search, ...part } : search;
    const ofKeys = part.keys
      .flatMap((key) => take(eventsOfKey(eventLog, key)))
      .filter(
        (event) =>
          part.isStrong === undefined ||
          (style.isOfStrongKey?.(eventLog, event) ?? part.isStrong) === part.isStrong,
      );
    const main = [...ofKeys, ...plot.events].filter((event) => event.id >= oldest && style.tells(event));
    const context = style.context?.(eventLog, own, main) ?? [];
    return { main, context, handled: style.followsKeys ? handledEvents(eventLog, own) : [] };
  });
  const [main, context, handled] = [
    parts.flatMap((part) => part.main),
    parts.flatMap((part) => part.context),
    parts.flatMap((part) => part.handled),
  ];
  // Several keys together get no more room than one.
  if (parts.length > 1) take([...new Set(main)].sort(timeOrder));
  const all = bandsUntil(bands(eventLog), until ?? Number.POSITIVE_INFINITY);
  // One act may change all links at once.
  if (!isWhole) bounds.take([...new Set(all.map(({ from }) => from))], bandsMax, (at) => at);

  const asked = pointedAt.flatMap((event) => withOtherEnds(eventLog, event));
  const waits = new Set(waiting.map(({ messageId }) => messageId));
  const waitingSince = handled.filter(({ message }) => waits.has(message!)).map(({ at }) => at);
  // A selection may make a story begin earlier, but never later.
  const beginning = Math.min(
    since,
    ...waitingSince,
    ...asked.map(({ at }) => at),
    beginningOf(eventLog, main) ?? span?.from ?? -Infinity,
  );
  const { from, gossip } = withGossip(
    eventLog,
    scope.showsGossip === true ? [...context, ...asked].filter(({ at }) => at <= bounds.to) : [],
    Math.max(bounds.from, beginning),
    bounds.from,
  );
  const shown = all.filter((band) => band.from <= bounds.to && (band.to ?? Number.POSITIVE_INFINITY) >= from);
  // A sketch records no first starts, so its restarts have no bands.
  const starts = isSketched(eventLog)
    ? eventLog.all.filter(({ name }) => name === "start")
    : shown.flatMap((band) => (band.kind === "restart" ? (eventLog.event(band.event) ?? []) : []));
  const events = [
    ...new Set([...main, ...context, ...handled, ...starts, ...joinsOf(eventLog), ...asked, ...gossip]),
  ]
    .filter((event) => event.at >= from || gossip.has(event))
    .filter(({ at, node, type }) => at <= bounds.to && node !== labLane && type !== "lost")
    .filter((event) => !isRestated(event) || asked.includes(event))
    .sort(timeOrder);
  const { to, hasEarlier, hasLater } = bounds;
  return {
    ...plot,
    keys,
    isStrong,
    followed: scope.followed,
    isThorough: scope.isThorough,
    showsGossip: scope.showsGossip,
    showsOrders: span !== null,
    events,
    asked: new Set(asked.map(({ id }) => id)),
    ...(handled.length > 0 && { kept: new Set(handled.map(({ id }) => id)) }),
    waiting,
    bands: shown,
    violations: (plot.violations ?? []).filter(({ at }) => from <= at && at <= to),
    countsHeld: true,
    from,
    to,
    until,
    hasEarlier,
    hasLater,
  };
}

/** The first starts of the nodes that were added to a running cluster. */
function joinsOf(eventLog: EventLog): readonly RecordedEvent[] {
  if (isForeign(eventLog)) return [];
  const founders =
    eventLog.lab[0]?.name === "cluster" ? (detailOf(eventLog.lab[0], "cluster").nodes ?? []) : eventLog.lanes;
  const firsts = eventLog.lanes
    .filter((node) => !founders.includes(node))
    .flatMap((node) => eventLog.lane(node)[0] ?? []);
  return firsts.filter(({ name }) => name === "start");
}

/** A story begins with the first event that it is about, or with the first step of its scenario if that is earlier. */
function beginningOf(eventLog: EventLog, events: readonly RecordedEvent[]): TimeMs | null {
  const step = eventLog.lab.find((event) => event.name === "step" || opensSketch(event));
  const times = [...(step === undefined ? [] : [step]), ...events].map(({ at }) => at);
  return times.length === 0 ? null : times.reduce((a, b) => Math.min(a, b));
}

/** The nodes that were a part of the cluster at some time of the story. */
export function nodesOf(eventLog: EventLog, { events, from, to }: Chosen): readonly NodeId[] {
  if (isSketched(eventLog)) return sketchedLanes(eventLog);
  // A file may have a hundred processes, of which a trace passes a few. Callers stand above those that they call.
  if (events.length > 0 && tracesOf(eventLog).length > 0) return [...new Set(events.map(({ node }) => node))];
  const absent = new Set<string>(goneDuring(bands(eventLog), from, Math.min(to, eventLog.last)));
  for (const act of eventLog.lab.slice(lowerBound(eventLog.lab, (event) => event.at <= to))) {
    const { node } = detailOf(act, "node-added");
    if (node !== undefined && (eventLog.lane(node as NodeId)[0]?.at ?? act.at) > to) absent.add(node);
  }
  const present = eventLog.lanes.filter((node) => !absent.has(node));
  return styleOf(eventLog).keepsNodeOrder ? inOwnOrder(eventLog, present) : present;
}
