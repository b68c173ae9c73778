/** The kind of a key that is only named. A strong and an eventual key of one name are separate. */
import type { Key } from "../../ids.ts";
import type { EventLog } from "../event-log.ts";
import { logListings, recoveredDots, reportedGroups, unappliedIn } from "./holdings.ts";
import { beginsStrong, isRequest } from "../clients/requests.ts";
import { eventsOfKey, listingsFor } from "../search/subjects.ts";

/** Its latest write decides, or else what the nodes hold, or else its latest read. Null when there is none of these. */
export function kindOfKey(eventLog: EventLog, key: Key): "strong" | "eventual" | null {
  const events = eventsOfKey(eventLog, key);
  const write = events.findLast((event) => isRequest(event) && event.op !== "get");
  if (write === undefined) {
    const listings = listingsFor(eventLog, key);
    const isStrong =
      listings.flatMap(reportedGroups).some(({ values }) => values.has(key)) ||
      logListings(eventLog).some((event) => unappliedIn(event).some((each) => each.key === key));
    if (isStrong !== listings.some((event) => recoveredDots(event, key)?.length))
      return isStrong ? "strong" : "eventual";
  }
  const request = write ?? events.findLast(isRequest);
  return request === undefined ? null : beginsStrong(request) ? "strong" : "eventual";
}
