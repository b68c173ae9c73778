/**
 * Chooses the events that a story is about: those of a few keys, those of an application or another program, and what
 * explains them, such as restarts and elections. Only a bounded part around one moment is chosen, so the work does not
 * grow with the session.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import { memoise } from "../../memoise.ts";
import { bands, bandsUntil } from "../../trace/bands.ts";
import { clusterIn, inOwnOrder, isStore } from "../../trace/cluster.ts";
import { text, texts } from "../../trace/detail.ts";
import { labLane, type RecordedEvent } from "../../trace/event.ts";
import { type History, lowerBound, timeOrder } from "../../trace/history.ts";
import { beginsStrong, requestOf } from "../../trace/requests.ts";
import { goneDuring } from "../../trace/sides.ts";
import { isSketched, opensSketch, sketchedLanes } from "../../trace/sketched.ts";
import { eventsOfKey, eventsOfRequest } from "../../trace/subjects.ts";
import { listOf } from "../../trace/event-list.ts";
import { isWritten } from "../../trace/imported.ts";
import { isRestated } from "../../trace/present.ts";
import { tracesOf } from "../../trace/traces.ts";
import { runsAlgorithm } from "../../kinds/algorithm/trace/session.ts";
import { violationsIn } from "../../kinds/algorithm/trace/verdicts.ts";
import { type Chosen, type Subject, withOtherEnds } from "./chosen.ts";
import { isForeign } from "./steps.ts";
import { isAlgorithmPlot, withTimers } from "../../kinds/algorithm/story/meaning.ts";
import { withoutRepeats } from "../../kinds/algorithm/story/repeats.ts";
import { runsProgram } from "../../kinds/program/trace/session.ts";
import { programBarRoom } from "../../kinds/program/story/meaning.ts";
import { isProgramPlot, programPlot } from "../../kinds/program/story/plot.ts";
import { runsSystem } from "../../kinds/system/trace/session.ts";
import { systemBarRoom } from "../../kinds/system/story/meaning.ts";
import { systemPlot } from "../../kinds/system/story/plot.ts";

/** So many events of each kind are chosen on either side of the moment: a few screens. */
const eventsMax = 400;
/** So many events of an algorithm are searched for repetitions. */
const repeatedMax = 4_000;
const bandsMax = 60;
const askedMax = 80;

const ofApplication: ReadonlySet<string> = new Set([
  "event",
  "minted",
  "broadcast",
  "held",
  "delivered",
  "reducer",
  "raft-request",
  "snapshot-cut",
  "TELL",
  "BROADCAST",
  "ORDER",
]);
/** These name a key, but nothing happens to it. */
const reports: ReadonlySet<string> = new Set([
  "exchange-ended",
  "hints-delivered",
  "pruned",
  "OFFER",
  "WANTED",
]);

const isElection = ({ name, detail }: RecordedEvent): boolean =>
  name === "VOTE" || (name === "raft-role" && ["candidate", "leader"].includes(text(detail?.["role"]) ?? ""));

const isDoubt = ({ name, detail }: RecordedEvent): boolean =>
  name === "refute" ||
  (name === "member" &&
    [detail?.["status"], detail?.["previous"]].some((is) => is === "suspect" || is === "dead"));

/** Nothing is known about the messages of other kinds of node, so those that belong to no key are all drawn. */
const isPlot = (history: History, event: RecordedEvent): boolean =>
  isStore(clusterIn(history))
    ? isForeign(history) || ofApplication.has(event.name)
    : runsAlgorithm(history)
      ? isAlgorithmPlot(event)
      : runsProgram(history)
        ? isProgramPlot(event)
        : event.key === undefined && event.message !== undefined;

const listsOf = memoise((history: History) => ({
  plot: listOf(history, (event) => isPlot(history, event)),
  elections: listOf(history, isElection),
  doubts: listOf(history, isDoubt),
}));

/** The bounds of the story. They narrow with each list that is too long to be taken whole. */
class Bounds {
  from = Number.NEGATIVE_INFINITY;
  to: TimeMs;
  hasEarlier = false;
  hasLater = false;
  readonly #around: TimeMs;

  constructor(until: TimeMs, around: TimeMs) {
    [this.to, this.#around] = [until, Math.min(around, until)];
  }

  take<Item>(list: readonly Item[], most: number, timeOf: (item: Item) => TimeMs): readonly Item[] {
    const end = lowerBound(list, (item) => timeOf(item) <= this.to);
    // The beginning moves in strides, so that the clocks of the marks seldom change.
    const stride = most / 2;
    const middle = Math.floor(lowerBound(list, (item) => timeOf(item) < this.#around) / stride) * stride;
    const [first, last] = [Math.max(0, middle - most), Math.min(end, middle + most + stride)];
    if (first > 0) [this.from, this.hasEarlier] = [Math.max(this.from, timeOf(list[first]!)), true];
    if (last < end) [this.to, this.hasLater] = [Math.min(this.to, timeOf(list[last - 1]!)), true];
    return list.slice(first, last);
  }
}

export function choose(history: History, subject: Subject): Chosen {
  const isSystem = runsSystem(history);
  // Nobody knows what a real server holds of a key.
  const keys = isSystem ? [] : subject.keys;
  const { traces = [], until = null, around = null, also = [], isWhole = false } = subject;
  const bounds = new Bounds(until ?? Number.POSITIVE_INFINITY, around ?? Number.POSITIVE_INFINITY);
  const take = (list: readonly RecordedEvent[]) =>
    isWhole ? list : bounds.take(list, eventsMax, ({ at }) => at);
  const { plot, elections, doubts } = listsOf(history);
  const oldest = history.all[0]?.id ?? 0;
  const ofTraces = traces.flatMap((trace) =>
    take(trace.events).flatMap((event) => withOtherEnds(history, event)),
  );
  const isAlgorithm = runsAlgorithm(history);
  const thinned =
    isAlgorithm && subject.thinsRepeats === true
      ? withoutRepeats(
          history,
          bounds.take(plot(), repeatedMax, ({ at }) => at),
        )
      : null;
  const isProgram = runsProgram(history);
  const told =
    isSystem || (isProgram && subject.thinsRepeats === true)
      ? (isSystem ? systemPlot : programPlot)(
          history,
          (list, most) => (isWhole ? list : bounds.take(list, most, ({ at }) => at)),
          Math.min(until ?? Infinity, around ?? Infinity),
          also.slice(0, askedMax).flatMap((id) => history.event(id) ?? []),
        )
      : null;
  const ofPlot =
    told !== null
      ? told.events.flatMap((event) => withOtherEnds(history, event))
      : isAlgorithm
        ? withTimers(history, take(thinned?.events ?? plot()))
        : traces.length === 0
          ? take(plot())
          : ofTraces;
  const main = [...keys.flatMap((key) => take(eventsOfKey(history, key))), ...ofPlot].filter(
    (event) =>
      event.id >= oldest &&
      (event.op !== "membership" || isSystem) &&
      (isAlgorithm || isProgram || isSystem || isWritten(event) || !reports.has(event.name)),
  );
  // A busy machine makes nodes suspect each other too. That is not a story until somebody has broken something.
  const brokenFrom = history.lab.some(({ name }) => name === "step")
    ? -Infinity
    : (bands(history)[0]?.from ?? Infinity);
  const hasBeliefs =
    subject.beliefs === true || (keys.length === 0 && !isProgram && !isSystem && plot().length === 0);
  const isAboutRaft =
    (keys.length === 0 && !isAlgorithm && !isProgram && !isSystem) ||
    main.some(({ op }) => op === "consensus") ||
    main.some(beginsStrong);
  const context = [
    ...(isAboutRaft ? take(elections()) : []),
    ...(hasBeliefs ? take(doubts()).filter(({ at }) => at >= brokenFrom) : []),
  ];
  const all = bandsUntil(bands(history), until ?? Number.POSITIVE_INFINITY);
  // One act may change all links at once.
  if (!isWhole) bounds.take([...new Set(all.map(({ from }) => from))], bandsMax, (at) => at);

  const asked = also.slice(0, askedMax).flatMap((id) => withOtherEnds(history, history.event(id)));
  const from = Math.max(bounds.from, beginningOf(history, [...main, ...asked]));
  const shown = all.filter((band) => band.from <= bounds.to && (band.to ?? Number.POSITIVE_INFINITY) >= from);
  // A sketch records no first starts, so its restarts have no bands.
  const starts = isSketched(history)
    ? history.all.filter(({ name }) => name === "start")
    : shown.flatMap((band) => (band.kind === "restart" ? (history.event(band.event) ?? []) : []));
  const ofRaft = main.filter(beginsStrong).flatMap((event) => eventsOfRequest(history, requestOf(event)!));
  const events = [...new Set([...main, ...ofRaft, ...context, ...starts, ...joinsOf(history), ...asked])]
    .filter(({ at, node, type }) => at >= from && at <= bounds.to && node !== labLane && type !== "lost")
    .filter((event) => !isRestated(event) || asked.includes(event))
    .sort(timeOrder);
  const { to, hasEarlier, hasLater } = bounds;
  const violations = violationsIn(history).filter(({ at }) => from <= at && at <= to);
  const ids = new Set(asked.map(({ id }) => id));
  return {
    keys,
    events,
    asked: ids,
    bands: shown,
    violations,
    repeats: thinned?.repeats,
    way: told?.way,
    countsHeld: true,
    isSampled: told?.isSampled,
    ...(told && {
      barRoom: (reply: RecordedEvent) => (isSystem ? systemBarRoom : programBarRoom)(history, reply),
    }),
    from,
    to,
    until,
    hasEarlier,
    hasLater,
  };
}

/** The first starts of the nodes that were added to a running cluster. */
function joinsOf(history: History): readonly RecordedEvent[] {
  if (isForeign(history)) return [];
  const founders =
    history.lab[0]?.name === "cluster" ? texts(history.lab[0].detail?.["nodes"]) : history.lanes;
  const firsts = history.lanes
    .filter((node) => !founders.includes(node))
    .flatMap((node) => history.lane(node)[0] ?? []);
  return firsts.filter(({ name }) => name === "start");
}

/** A story begins with the first event that it is about, or with the first step of its scenario if that is earlier. */
function beginningOf(history: History, events: readonly RecordedEvent[]): TimeMs {
  const step = history.lab.find((event) => event.name === "step" || opensSketch(event));
  const times = [...(step === undefined ? [] : [step]), ...events].map(({ at }) => at);
  return times.length === 0 ? Number.NEGATIVE_INFINITY : times.reduce((a, b) => Math.min(a, b));
}

/** The nodes that were a part of the cluster at some time of the story. */
export function nodesOf(history: History, { events, from, to }: Chosen): readonly NodeId[] {
  if (isSketched(history)) return sketchedLanes(history);
  // A file may have a hundred processes, of which a trace passes a few. Callers stand above those that they call.
  if (events.length > 0 && tracesOf(history).length > 0) return [...new Set(events.map(({ node }) => node))];
  const absent = new Set<string>(goneDuring(bands(history), from, Math.min(to, history.last)));
  for (const { name, at, detail } of history.lab.slice(lowerBound(history.lab, (event) => event.at <= to)))
    if (name === "node-added" && (history.lane(detail?.["node"] as NodeId)[0]?.at ?? at) > to)
      absent.add(text(detail?.["node"]) ?? "");
  const present = history.lanes.filter((node) => !absent.has(node));
  return runsAlgorithm(history) || runsProgram(history) || runsSystem(history)
    ? inOwnOrder(history, present)
    : present;
}
