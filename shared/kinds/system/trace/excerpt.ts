/** Marks what the excerpt of a run of real servers leaves out, so that no reader takes it for silence. */
import { texts } from "../../../trace/detail.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { timeOrder } from "../../../trace/history.ts";
import type { SystemEventDetails } from "./names.ts";

const what = "excerpt";
const begins = {
  what,
  text: "This page leaves out events from here on. session.lightcone has them.",
} as const;
const ends = { what, text: "This page has left out events until here.", isOver: true } as const;

export const isOfSystem = (events: readonly RecordedEvent[]): boolean =>
  texts(events.find(({ name }) => name === "cluster")?.detail?.["features"]).includes("system");

function markAt({ id, node, life, seq, at }: RecordedEvent, detail: SystemEventDetails["limited"]) {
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
export function marksOf(gaps: Iterable<readonly RecordedEvent[]>): ReadonlyMap<number, RecordedEvent> {
  const marks = [...gaps].flatMap((gap): RecordedEvent[] => {
    const inTime = gap.toSorted(timeOrder);
    return [markAt(inTime.at(-1)!, ends), markAt(inTime[0]!, begins)];
  });
  return new Map(marks.map((mark) => [mark.id, mark]));
}
