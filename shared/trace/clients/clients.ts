/** The operations of clients whose requests and replies are recorded as events of their own. */
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import { isReply, isRequest } from "./requests.ts";
import { eventsOfRequest } from "../search/subjects.ts";
import { fieldOf } from "../../events/typed.ts";

export const clientOf = (event: RecordedEvent): string => fieldOf(event, "client") ?? "a client";

/** The request and the reply of the operation that one of them belongs to, as far as they are recorded. */
export function operationOf(
  eventLog: EventLog,
  event: RecordedEvent,
): Partial<Record<"asked" | "reply", RecordedEvent>> {
  const events = event.request === undefined ? [event] : eventsOfRequest(eventLog, event.request);
  const [asked, reply] = [events.find(isRequest), events.find(isReply)];
  return { ...(asked && { asked }), ...(reply && { reply }) };
}

/** Makes the words for a request with its outcome, from a kind's words for each: "put k = 1: ok". */
export const withOutcome =
  (requestText: (request: RecordedEvent) => string, outcomeText: (reply: RecordedEvent) => string) =>
  (eventLog: EventLog, event: RecordedEvent): string => {
    const { asked, reply } = operationOf(eventLog, event);
    return `${asked ? requestText(asked) : "reply"}: ${reply ? outcomeText(reply) : "no response"}`;
  };
