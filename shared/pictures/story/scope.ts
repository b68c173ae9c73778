/** The scope of the story that the timeline tells about a subject. */
import { styleOf } from "../../kinds/stories.ts";
import type { OutlineRow } from "../../trace/outline/types.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { isRequest } from "../../trace/clients/requests.ts";
import type { Subject } from "../../trace/search/subject.ts";
import { eventsOfRequest } from "../../trace/search/subjects.ts";
import type { Scope } from "./chosen.ts";

/** A row as the views show it. `followed`: the subject until now, whose key a row may keep. */
export const shownRow = (eventLog: EventLog, row: OutlineRow, followed?: Subject): OutlineRow =>
  styleOf(eventLog).shownRow?.(eventLog, row, followed) ?? row;

export function scopeOf(eventLog: EventLog, { key, isStrong, request, span, downtime }: Subject): Scope {
  const followed = key ?? (request && eventsOfRequest(eventLog, request).find(isRequest)?.key);
  return {
    keys: followed == null ? [] : [followed],
    isStrong,
    span,
    ...(span !== null && downtime !== undefined && { downtime }),
    showsMajorities: true,
    isThorough: true,
    showsGossip: true,
    thinsRepeats: true,
  };
}
