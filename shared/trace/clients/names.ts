/** The names that clients give with a put, get or delete. A session that has only the first client does not show it. */
import { oncePer } from "../../memoise.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, Following } from "../event-log.ts";
import { fieldOf } from "../../events/typed.ts";

export const numberedClient = (number: number): string => `client ${number}`;
export const firstClient = numberedClient(1);

export const isFurtherClient = (client: string | undefined): boolean =>
  client !== undefined && client !== firstClient;

const furtherClientsIn = oncePer((eventLog: EventLog) => {
  let isFound = false;
  const following = new Following(eventLog, {
    later(event) {
      isFound ||= event.name === "request" && isFurtherClient(fieldOf(event, "client"));
    },
  });
  return () => {
    if (!isFound) following.catchUp();
    return isFound;
  };
});

/** The client of a request, if the session shows names. */
export function shownClient(eventLog: EventLog, asked: RecordedEvent): string | undefined {
  const client = fieldOf(asked, "client");
  return client !== firstClient || furtherClientsIn(eventLog)() ? client : undefined;
}
