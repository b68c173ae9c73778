/** The scope of the story that the timeline tells about a subject. */
import type { EventLog } from "../../trace/event-log.ts";
import { isRequest } from "../../trace/clients/requests.ts";
import type { Subject } from "../../trace/search/subject.ts";
import { eventsOfRequest } from "../../trace/search/subjects.ts";
import type { Scope } from "./chosen.ts";

export function scopeOf(eventLog: EventLog, { key, isStrong, request, span }: Subject): Scope {
  const followed = key ?? (request && eventsOfRequest(eventLog, request).find(isRequest)?.key);
  return {
    keys: followed == null ? [] : [followed],
    isStrong,
    span,
    showsMajorities: true,
    isThorough: true,
    thinsRepeats: true,
  };
}
