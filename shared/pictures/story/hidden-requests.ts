/** Counts the requests that a story leaves out because they are for other keys. Each request is indexed once. */
import type { RecordedEvent } from "../../events/event.ts";
import type { TimeMs } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import { allRequests, arrives, countUntil } from "../../trace/clients/latest-request.ts";
import { beginsStrong } from "../../trace/clients/requests.ts";
import { type EventLog, Following, insertSorted, joined, timeOrder } from "../../trace/event-log.ts";
import type { NamedKey, Subject } from "../../trace/search/subject.ts";
import { keyIdOf } from "./followed.ts";
import type { Story } from "./types.ts";

const keyNameOf = (eventLog: EventLog, request: RecordedEvent): string =>
  keyIdOf(eventLog, { key: request.key!, isStrong: beginsStrong(request) });

export const isForKeys = (eventLog: EventLog, request: RecordedEvent, keys: readonly NamedKey[]): boolean =>
  keys.some((each) => each.key === request.key && keyIdOf(eventLog, each) === keyNameOf(eventLog, request));

/** The keys that the story of this subject follows. */
export function drawnKeys({ keys }: Story, { key, isStrong }: Subject): readonly NamedKey[] {
  return keys ?? (key === null ? [] : [{ key, isStrong }]);
}

const requestsByKey = oncePer((eventLog: EventLog) => {
  const lists = new Map<string, RecordedEvent[]>();
  const following = new Following(eventLog, {
    again: () => lists.clear(),
    earlier(events) {
      for (const [name, list] of Map.groupBy(events.filter(arrives), (each) => keyNameOf(eventLog, each)))
        lists.set(name, joined(list.sort(timeOrder), lists.get(name) ?? [], timeOrder));
    },
    later(event) {
      if (!arrives(event)) return;
      const name = keyNameOf(eventLog, event);
      if (!lists.has(name)) lists.set(name, []);
      insertSorted(lists.get(name)!, event, timeOrder);
    },
  });
  return (name: string): readonly RecordedEvent[] => {
    following.catchUp();
    return lists.get(name) ?? [];
  };
});

/** The requests until `at` that are for other keys than the followed ones, and are not drawn all the same. */
export function hiddenRequests(eventLog: EventLog, subject: Subject, story: Story, at: TimeMs): number {
  if (story.key === null) return 0;
  const keys = drawnKeys(story, subject);
  const own = keys.reduce(
    (sum, each) => sum + countUntil(requestsByKey(eventLog)(keyIdOf(eventLog, each)), at),
    0,
  );
  const drawn = story.marks.filter(
    ({ lead }) => arrives(lead) && lead.at <= at && !isForKeys(eventLog, lead, keys),
  );
  return countUntil(allRequests(eventLog)(), at) - own - drawn.length;
}
