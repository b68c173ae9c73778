/** The entries of the Raft logs that a subject is about: those of its write, or else of its key's newest version. */
import type { TimeMs } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { conditionOf } from "../../../../trace/keys/requests.ts";
import { isRequest } from "../../../../trace/clients/requests.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import type { Subject } from "../../../../trace/search/subject.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { detailOf } from "../../../../events/typed.ts";
import { type RaftMember, termAt } from "./state.ts";
import { strongVersions } from "./versions.ts";

export interface MarkedEntry {
  readonly index: number;
  readonly term: number;
  readonly text: string;
}

/** A write that was proposed again has several entries, and one that reached no leader has none. */
export function markedEntries(
  eventLog: EventLog,
  { key, isStrong, request }: Subject,
  at: TimeMs | null,
): MarkedEntry[] {
  if (!isStrong || key === null) return [];
  const isWrite = request !== null && eventsOfRequest(eventLog, request).every(({ op }) => op !== "get");
  const write = isWrite ? request : strongVersions(eventLog, key, at).at(-1)?.request;
  const found = new Map<string, MarkedEntry>();
  const events = (write === undefined ? [] : eventsOfRequest(eventLog, write)).filter(
    (event) => at === null || event.at <= at,
  );
  const comparison = describeComparison(events);
  for (const event of events) {
    const { index: first = 0, entries = [] } = detailOf(event, "raft-append");
    for (const [offset, { term = 0, text = "", request: own }] of entries.entries())
      if (own === write)
        found.set(`${first + offset} ${term}`, { index: first + offset, term, text: text + comparison });
  }
  return [...found.values()];
}

/** The text of an entry lacks the condition of a compare-and-set. One that fails is committed, and changes no key. */
function describeComparison(events: readonly RecordedEvent[]): string {
  const began = events.find(isRequest);
  const condition = began === undefined ? "" : conditionOf(began);
  const hasFailed = events.some((event) => detailOf(event, "reply").error === "compare_failed");
  return condition !== "" && hasFailed ? `${condition}. The compare failed, so nothing changed.` : condition;
}

/** Another leader may have put another entry at the same index. */
export const marksIn = (member: RaftMember, marked: readonly MarkedEntry[]): number[] =>
  marked.filter(({ index, term }) => termAt(member, index) === term).map(({ index }) => index);
