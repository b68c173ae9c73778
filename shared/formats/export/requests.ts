/** The clients' requests as viewers of traces need them: no end without its beginning, and a reason for each failure. */
import { outcomeLabel } from "../../pictures/story/labels.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { failureOf } from "../../trace/imported/imported.ts";
import { isReply, isRequest, requestOf } from "../../trace/clients/requests.ts";
import { fieldOf } from "../../events/typed.ts";
import { reasonOf } from "../../trace/words/words.ts";
import { operationName, withKey } from "./labels.ts";

export interface RequestEnd {
  readonly end: "request" | "reply";
  readonly id: string;
  /** The same at both ends. */
  readonly name: string;
  readonly request: RecordedEvent;
}

/** By the id of the event. `events` come from `inOrder`. */
export function requestEnds(
  eventLog: EventLog,
  events: readonly RecordedEvent[],
): ReadonlyMap<number, RequestEnd> {
  const ends = new Map<number, RequestEnd>();
  const open = new Map<string, RequestEnd>();
  for (const event of events) {
    const id = requestOf(event);
    if (id === undefined || event.type !== "local") continue;
    const place = `${event.node} ${id}`;
    const begun = open.get(place);
    if (begun === undefined && isRequest(event)) {
      const name = withKey(
        event.op === "consensus" ? (fieldOf(event, "text") ?? "") : operationName(eventLog, event),
        event,
      );
      ends.set(event.id, { end: "request", id, name, request: event });
      open.set(place, ends.get(event.id)!);
    } else if (begun !== undefined && isReply(event)) {
      ends.set(event.id, { ...begun, end: "reply" });
      open.delete(place);
    }
  }
  return ends;
}

/** Why an event counts as an error, which may be empty. Null for all others. */
export function errorOf(event: RecordedEvent): string | null {
  if (event.type === "lost") return `lost: ${reasonOf(event)}`;
  return fieldOf(event, "ok") === false ? outcomeLabel(event) : failureOf(event);
}
