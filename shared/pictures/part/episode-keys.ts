/** The user's other keys that the diagram of an episode draws beside its own. */
import { countUntil, ownRequests } from "../../trace/clients/latest-request.ts";
import { beginsStrong } from "../../trace/clients/requests.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { justBefore, type Subject, type TimeSpan } from "../../trace/search/subject.ts";
import { bandedMax, followedKeys } from "../story/followed.ts";
import type { FollowedKey } from "../story/types.ts";

/** More bands than these, on all lanes together, would not leave a page room for its explanation. */
const bandsMax = 12;

/** The subject's key and all those that the user asked for in the span. None if there are no others, or too many. */
export function episodeKeys(
  eventLog: EventLog,
  { key, isStrong }: Subject,
  { from, to }: TimeSpan,
): FollowedKey[] {
  if (key === null) return [];
  const requests = ownRequests(eventLog)();
  const choice = requests
    .slice(countUntil(requests, justBefore(from)), countUntil(requests, to))
    .map((request) => ({ key: request.key!, isStrong: beginsStrong(request) }));
  const keys = followedKeys(eventLog, { choice, pinned: [{ key, isStrong }], until: to });
  const fit = keys.length <= bandedMax && keys.length * eventLog.lanes.length <= bandsMax;
  // A page stands by itself, so its colours begin with the first palette.
  return keys.length > 1 && fit ? keys.map((each, palette) => ({ ...each, palette })) : [];
}
