/** How far `merkle.differ` has come, read from the events: it announces its keys, and its node records each response. */
import { labLane } from "../../../../events/event.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import type { NodeId } from "../../../../ids.ts";
import type { EventLog } from "../../../../trace/event-log.ts";

export interface Progress {
  readonly written: number;
  readonly total: number;
}

/** Of a command that was sent to `from` after the event with the id `after`. Null until it has chosen its keys. */
export function progressIn(eventLog: EventLog, from: NodeId, after: number): Progress | null {
  const announcement = eventLog
    .lane(labLane)
    .findLast((act) => act.id <= after || isLab(act, "demonstration"));
  if (announcement === undefined || announcement.id <= after) return null;
  const open = new Set(detailOf(announcement, "demonstration").keys);
  const [total, lane] = [open.size, eventLog.lane(from)];
  for (const event of lane.slice(lane.findLastIndex(({ id }) => id < announcement.id) + 1))
    if (event.op === "put" && detailOf(event, "reply").ok === true) open.delete(event.key!);
  return { written: total - open.size, total };
}
