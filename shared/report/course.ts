/** Turns a history, or the events of a run without clients, into the bars that a report's page draws. */
import { answered, asked } from "../checks/describe.ts";
import { placeInFile } from "../checks/place.ts";
import type { FaultInterval, History, Operation } from "../checks/types.ts";
import { labLane, type RecordedEvent } from "../events/event.ts";
import { naturalOrder, timeOrder } from "../trace/event-log.ts";
import { hasTimes } from "./timing.ts";
import type { Band, Bar, Course } from "./types.ts";

/** A page with more would open slowly. */
const barsMax = 500_000;

type Setting = Pick<Course, "of" | "unit" | "faults">;

/** Of too many items, those around the end of the proof are kept, or else the first. */
function courseOf<Item>(
  all: readonly Item[],
  setting: Setting,
  read: { isProof(item: Item): boolean; laneOf(item: Item): string; barOf(item: Item, lane: number): Bar },
): Course {
  const middle = all.findLastIndex((item) => read.isProof(item));
  const start = Math.max(0, Math.min(all.length - barsMax, middle - barsMax / 2));
  const items = all.slice(start, start + barsMax);
  const lanes = [...new Set(items.map((item) => read.laneOf(item)))].sort(naturalOrder);
  const places = new Map(lanes.map((lane, index) => [lane, index]));
  return {
    ...setting,
    lanes,
    bars: items.map((item) => read.barOf(item, places.get(read.laneOf(item))!)),
    proof: items.flatMap((item, index) => (read.isProof(item) ? index : [])),
    leftOut: all.length - items.length,
  };
}

export const bandOf = ({ name, from, to }: Pick<FaultInterval, "name" | "from" | "to">): Band => ({
  name,
  from,
  to: to === Infinity ? null : to,
});

const msOf = (ns: number) => Math.round(ns) / 1e6;

export function inOrderOfBars(history: History): History {
  const start = hasTimes(history) ? "invokedNs" : "invoked";
  return history.toSorted((a, b) => Math.round(a[start]) - Math.round(b[start]));
}

/**
 * `faults` are in milliseconds, or positions if the history has no times. The operations of `proof` may be copies under
 * other names, so they are known by their positions.
 */
export function courseOfHistory(
  history: History,
  calls: readonly number[],
  faults: readonly Band[],
  isVirtual = false,
): Course {
  const isTimed = hasTimes(history);
  const guilty = new Set(calls);
  const spanOf = ({ invoked, returned, invokedNs, returnedNs }: Operation): [number, number | null] =>
    isTimed
      ? [msOf(invokedNs), returnedNs === null && returned === Infinity ? null : msOf(returnedNs ?? invokedNs)]
      : [invoked, returned === Infinity ? null : returned];
  const unit = isTimed ? (isVirtual ? "virtual ms" : "ms") : "order";
  return courseOf(
    inOrderOfBars(history),
    { of: "operations", unit, faults },
    {
      isProof: ({ invoked }) => guilty.has(invoked),
      laneOf: ({ process }) => process,
      barOf(operation, lane) {
        const { outcome, f, node } = operation;
        const where = [node && `at ${node}`, placeInFile(operation)].filter(Boolean).join(", ");
        return [
          lane,
          ...spanOf(operation),
          outcome,
          f,
          `${asked(operation)}: ${answered(operation)}`,
          where,
          node ?? "",
        ];
      },
    },
  );
}

/** `start` is the time of the events from which `faults` count. */
export function courseOfEvents(
  events: readonly RecordedEvent[],
  proof: readonly number[],
  { start, faults, isVirtual }: { start: number; faults: readonly Band[]; isVirtual: boolean },
  wordsOf: (event: RecordedEvent) => string,
): Course {
  const guilty = new Set(proof);
  return courseOf(
    events.filter(({ node }) => node !== labLane).sort(timeOrder),
    { of: "events", unit: isVirtual ? "virtual ms" : "ms", faults },
    {
      isProof: ({ id }) => guilty.has(id),
      laneOf: ({ node }) => node,
      barOf(event, lane) {
        const at = msOf((event.at - start) * 1e6);
        return [lane, at, at, event.type === "lost" ? "fail" : "ok", event.type, wordsOf(event), ""];
      },
    },
  );
}
