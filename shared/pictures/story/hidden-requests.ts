/** Counts the requests that a story leaves out because they are for other keys. Each request is indexed once. */
import type { RecordedEvent } from "../../events/event.ts";
import type { TimeMs } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import { oncePer } from "../../memoise.ts";
import { allRequests, arrives, countUntil } from "../../trace/clients/latest-request.ts";
import { beginsStrong } from "../../trace/clients/requests.ts";
import { type EventLog, Following, insertSorted, joined, timeOrder } from "../../trace/event-log.ts";
import type { Subject } from "../../trace/search/subject.ts";
import type { Story } from "./types.ts";

/** In a kind that has strong keys, a strong key and an eventual key of one name are two keys. */
const nameOf = (eventLog: EventLog, key: string | null | undefined, isStrong: boolean): string =>
  `${isStrong && styleOf(eventLog).isOfStrongKey !== undefined} ${key}`;

const keyNameOf = (eventLog: EventLog, request: RecordedEvent): string =>
  nameOf(eventLog, request.key, beginsStrong(request));

export const isForSubject = (eventLog: EventLog, request: RecordedEvent, subject: Subject): boolean =>
  keyNameOf(eventLog, request) === nameOf(eventLog, subject.key, subject.isStrong);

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

/** The requests until `at` that are for another key than the subject's, and are not drawn all the same. */
export function hiddenRequests(eventLog: EventLog, subject: Subject, story: Story, at: TimeMs): number {
  if (story.key === null) return 0;
  const own = requestsByKey(eventLog)(nameOf(eventLog, subject.key, subject.isStrong));
  const drawn = story.marks.filter(
    ({ lead }) => arrives(lead) && lead.at <= at && !isForSubject(eventLog, lead, subject),
  );
  return countUntil(allRequests(eventLog)(), at) - countUntil(own, at) - drawn.length;
}
