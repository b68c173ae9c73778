/** A restart, with the node's own vector clock before and after it. */
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import { loadsClock } from "../../shared/pictures/story/numbering.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { detailOf } from "../../shared/events/typed.ts";

export interface Restart {
  /** At the last recorded event of its earlier lives; null when none is loaded. */
  readonly before: VectorClock | null;
  readonly after: VectorClock;
  readonly sentence: string;
}

/** Null unless the event is the start of a node that has run before. */
export function restartOf(eventLog: EventLog, start: RecordedEvent): Restart | null {
  if (!loadsClock(start)) return null;
  const lane = eventLog.lane(start.node);
  const before = lane.findLast(({ life, clock }) => life < start.life && clock !== null)?.clock ?? null;
  if (before === null && detailOf(start, "start").clock === "new") return null;
  return { before, after: start.clock!, sentence: sentenceOf(start, before) };
}

function sentenceOf(start: RecordedEvent, before: VectorClock | null): string {
  const { node, clock } = start;
  if (detailOf(start, "start").clock !== "restored")
    return `${node} found no clock on its disk, so it counts from 1.`;
  const read = `${node} read its clock from its disk, and counted the start.`;
  if (before === null) return read;
  const unseen = (clock![node] ?? 0) - 1 - (before[node] ?? 0);
  if (unseen === 0) return read;
  return `${read} ${unseen > 0 ? "The stored counter was ahead of its last recorded event." : "Its last events had not reached the disk."}`;
}
