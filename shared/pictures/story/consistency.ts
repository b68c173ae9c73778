/** A strong and an eventual key of one name are two keys. Where a session uses both, each request says which it means. */
import { oncePer } from "../../memoise.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { Following, type EventLog } from "../../trace/event-log.ts";
import { beginsStrong } from "../../trace/clients/requests.ts";

const usesIn = oncePer((eventLog: EventLog) => {
  const keys = { strong: new Set<string>(), eventual: new Set<string>() };
  const later = (event: RecordedEvent): void => {
    if (event.name === "request" && event.key !== undefined) keys[consistencyOf(event)].add(event.key);
  };
  return { keys, following: new Following(eventLog, { later }) };
});

const consistencyOf = (request: RecordedEvent) => (beginsStrong(request) ? "strong" : "eventual");

/** "eventual read" for "read", if the name of the request's key is that of a strong key too. */
export function withConsistency(eventLog: EventLog, request: RecordedEvent, words: string): string {
  const [{ keys, following }, { name, key = "" }] = [usesIn(eventLog), request];
  following.catchUp();
  const isBoth = name === "request" && keys.strong.has(key) && keys.eventual.has(key);
  return isBoth ? `${consistencyOf(request)} ${words}` : words;
}
