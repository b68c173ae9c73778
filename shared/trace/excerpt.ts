/** The excerpt of a long run for its page: the events of the proof, and as much of the time around them as is small. */
import type { TimeMs } from "../ids.ts";
import { type Detail, labLane, type RecordedEvent } from "../events/event.ts";
import { clusterOf, startsCluster } from "./cluster.ts";
import { timeOrder } from "./event-log.ts";
import { readerFor } from "../kinds/readers.ts";
import { fieldOf } from "../events/typed.ts";

/** A page with so many events, or as many characters of bodies and logs, opens at once. */
export const excerptEventsMax = 40_000;
const charsPerEvent = 150;

const weightOf = (event: RecordedEvent): number =>
  Math.max(1, ((fieldOf(event, "body") ?? fieldOf(event, "text"))?.length ?? 0) / charsPerEvent);

/** What the two ends of a message, or of a request, have in common. */
const subjectOf = ({ message, request }: RecordedEvent): string | undefined => message ?? request;

/** These say which nodes and faults there are, and where the recording was limited. */
const isSetting = ({ node, type, name }: RecordedEvent): boolean =>
  (node === labLane && !["request-ended", "client-times", "client-request", "ran-late"].includes(name)) ||
  (type === "local" && ["start", "role", "limited", "misbehaved"].includes(name));

/**
 * Returns `events` itself when they are few. Otherwise it returns those that are nearest in time to the events with
 * these ids, or to the end. Each message and each request is kept whole. The events keep their ids. Where the lab
 * sees only bytes, "limited" events say where something is left out, so that no reader takes it for silence.
 */
export function excerptOf(
  events: readonly RecordedEvent[],
  ids: readonly number[],
): readonly RecordedEvent[] {
  if (events.reduce((sum, event) => sum + weightOf(event), 0) <= excerptEventsMax) return events;
  const wanted = new Set(ids);
  const steps = events.filter(({ id }) => wanted.has(id));
  const times = (steps.length > 0 ? steps : events.slice(-1)).map(({ at }) => at);
  // Distances are counted in steps of a quarter of a doubling, so that no sorting is needed.
  const ringOf = (at: TimeMs) =>
    Math.floor(
      4 * Math.log2(1 + times.reduce((least, time) => Math.min(least, Math.abs(time - at)), Infinity)),
    );
  const rings = events.map(({ at }) => ringOf(at));
  const weights: (number | undefined)[] = [];
  for (const [index, ring] of rings.entries())
    weights[ring] = (weights[ring] ?? 0) + weightOf(events[index]!);
  // Half of the room is left for the other ends.
  let room = excerptEventsMax / 2;
  const beyond = weights.findIndex((weight = 0) => (room -= weight) < 0);
  const isNear = (event: RecordedEvent, index: number) => wanted.has(event.id) || rings[index]! < beyond;
  const subjects = new Set(events.filter(isNear).flatMap((event) => subjectOf(event) ?? []));
  const isKept = (event: RecordedEvent, index: number) =>
    isSetting(event) || isNear(event, index) || subjects.has(subjectOf(event)!);
  const first = events.find(startsCluster);
  if (readerFor(first ? clusterOf(first) : null).seesInside) return events.filter(isKept).map(asPart);
  // There is at most one gap between two steps.
  const gaps = Map.groupBy(
    events.filter((event, index) => !isKept(event, index)),
    ({ at }) => times.filter((time) => time <= at).length,
  );
  const marks = marksOf(gaps.values());
  return events.flatMap((event, index) =>
    isKept(event, index) ? asPart(event) : (marks.get(event.id) ?? []),
  );
}

/** Tells readers that they cannot count the requests. */
const asPart = (event: RecordedEvent): RecordedEvent =>
  event.name === "node-added" && event.node === labLane
    ? { ...event, detail: { ...event.detail, outcomes: "part" } }
    : event;

const what = "excerpt";
const begins = {
  what,
  text: "This page leaves out events from here on. session.lightcone has them.",
} as const;
const ends = { what, text: "This page has left out events until here.", isOver: true } as const;

function markAt({ id, node, life, seq, at }: RecordedEvent, detail: Detail) {
  return {
    id,
    node,
    life,
    seq,
    at,
    type: "local",
    op: "internal",
    name: "limited",
    clock: null,
    detail,
  } as const;
}

/**
 * `gaps`: for each stretch of time, the events that are left out. The marks take the places of its first and its last
 * event, and are returned by their ids. A gap of one event lasts until the end of the next gap.
 */
function marksOf(gaps: Iterable<readonly RecordedEvent[]>): ReadonlyMap<number, RecordedEvent> {
  const marks = [...gaps].flatMap((gap): RecordedEvent[] => {
    const inTime = gap.toSorted(timeOrder);
    return [markAt(inTime.at(-1)!, ends), markAt(inTime[0]!, begins)];
  });
  return new Map(marks.map((mark) => [mark.id, mark]));
}
