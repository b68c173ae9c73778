/** The writes of a strong key that a node has in its log, and has not applied. They may still be overwritten. */
import type { Key, RequestId, TimeMs } from "../../../../ids.ts";
import { text } from "../../../../events/detail.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { requestOf } from "../../../../trace/clients/requests.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { logListings, unappliedIn } from "../../../../trace/keys/holdings.ts";
import type { LoggedWrite } from "../../../../trace/keys/versions.ts";
import { eventsOfKey, eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { entryNumbers, type RaftMember, termAt } from "./state.ts";

/** By index and term, which name one entry in all logs of a group. */
export type KeyEntries = ReadonlyMap<string, LoggedWrite>;

function writeOf(event: RecordedEvent): Pick<LoggedWrite, "op" | "value"> | null {
  const { name, op } = event;
  if (name === "raft-request") return { op: "transaction", value: null };
  if (name !== "request" || (op !== "put" && op !== "delete")) return null;
  return { op, value: text(fieldOf(event, "value")) ?? fieldOf(event, "digest") ?? null };
}

/** What the entry at this index writes. `appended`: the event that has put it into a log. */
export function writeOfEntry(
  eventLog: EventLog,
  appended: RecordedEvent | undefined,
  index: number,
): Pick<LoggedWrite, "op" | "value"> | undefined {
  const { index: first = 0, entries = [] } = detailOf(appended, "raft-append");
  const request = entries[index - first]?.request as RequestId | undefined;
  return request && eventsOfRequest(eventLog, request).flatMap((event) => writeOf(event) ?? [])[0];
}

/** The entries that write the key, in any log up to a moment. */
export function entriesOfKey(eventLog: EventLog, key: Key, at: TimeMs | null): KeyEntries {
  const found = new Map<string, LoggedWrite>();
  const isPast = (event: RecordedEvent): boolean => at === null || event.at <= at;
  for (const began of eventsOfKey(eventLog, key)) {
    const write = writeOf(began);
    const request = write === null ? undefined : requestOf(began);
    if (write === null || request === undefined) continue;
    for (const event of eventsOfRequest(eventLog, request)) {
      if (event.name !== "raft-append" || !isPast(event)) continue;
      const { index = 0, entries = [] } = detailOf(event, "raft-append");
      const offset = entries.findIndex((entry) => entry.request === request);
      const name = `${index + offset} ${entries[offset]?.term}`;
      if (!found.has(name)) found.set(name, { ...write, request, index: index + offset });
    }
  }
  // After a resume, the session lacks the requests.
  for (const event of logListings(eventLog).filter(isPast))
    for (const { index = 0, term, key: own, op, value } of unappliedIn(event)) {
      const name = `${index} ${term}`;
      if (own !== key || found.has(name)) continue;
      found.set(name, { op, value, request: `found-${name}` as RequestId, index, isFound: true });
    }
  return found;
}

/** In the order of the member's log. */
export function loggedAt(member: RaftMember, entries: KeyEntries): LoggedWrite[] {
  const logged: LoggedWrite[] = [];
  for (let index = member.commit + 1; index <= member.last; index++) {
    const term = termAt(member, index) ?? 0;
    const write = entries.get(`${index} ${term}`);
    if (write !== undefined) logged.push({ ...write, numbers: entryNumbers(index, term) });
  }
  return logged;
}
