/** The events that a comparison is about, whether they were clicked in the story or in the outline. */
import type { EventLog } from "../../shared/trace/event-log.ts";
import { isReply, isRequest } from "../../shared/trace/clients/requests.ts";
import { eventsOfRequest } from "../../shared/trace/search/subjects.ts";

function arrivalOf(eventLog: EventLog, id: number): number | undefined {
  const event = eventLog.event(id);
  if (event?.request === undefined || !(isRequest(event) || isReply(event))) return undefined;
  return eventsOfRequest(eventLog, event.request).find(isRequest)?.id;
}

interface Compared {
  readonly anchor: number;
  readonly selection: { readonly kind: "event"; readonly id: number };
}

/** Two requests are compared by their arrivals, and not by their answers. Other events stand for themselves. */
export function compared(eventLog: EventLog, anchor: number, id: number): Compared {
  const first = arrivalOf(eventLog, anchor);
  const second = arrivalOf(eventLog, id);
  return first === undefined || second === undefined || first === second
    ? { anchor, selection: { kind: "event", id } }
    : { anchor: first, selection: { kind: "event", id: second } };
}
