/** The terms and indexes that Raft's messages carry, and those of a strong key's versions. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, typed } from "../../../../events/typed.ts";
import type { RequestId } from "../../../../ids.ts";
import type { Carried, HeldVersion } from "../../../../trace/decisions/numbers.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { describeEntries, entryNumbers, formatIndex } from "./state.ts";

/** The leader's term is named only if the last listed entry is from an earlier one. */
function carriedByAppend(send: RecordedEvent): Carried[] {
  const { term, previousIndex, previousTerm, entries = 0, carried = [] } = detailOf(send, "APPEND");
  if (term === undefined || previousIndex === undefined || previousTerm === undefined) return [];
  const listed = carried.map(({ term: own = 0, key, value, text }, offset): Carried => {
    const numbers = entryNumbers(previousIndex + 1 + offset, own);
    if (key === undefined) return { numbers: `${text} ${numbers}` };
    return { numbers, key, content: { op: value === undefined ? "delete" : "put", value: value ?? null } };
  });
  // Older recordings list no entries. Their cards keep the value that the lab has read from the message.
  if (listed.length === 0) return [];
  const [first, last] = [previousIndex + listed.length + 1, previousIndex + entries];
  const further = [
    first <= last && `and ${describeEntries(first, last)}`,
    previousIndex > 0 && `after ${entryNumbers(previousIndex, previousTerm)}`,
    term !== carried.at(-1)!.term && `sent in term ${term}`,
  ];
  return [...listed, ...further.flatMap((numbers) => (numbers === false ? [] : { numbers }))];
}

/** What a message has beside its term; null for one in which nothing is compared. */
function besideTerm(send: RecordedEvent): string | null {
  const { name, detail } = typed(send);
  switch (name) {
    case "PRE_VOTE":
    case "VOTE":
    case "TIMEOUT_NOW": {
      const { lastIndex, lastTerm } = detail;
      if (lastIndex === undefined || lastTerm === undefined) return null;
      return lastIndex === 0 ? "empty log" : `log up to ${entryNumbers(lastIndex, lastTerm)}`;
    }
    case "APPEND_ACK":
      return detail.match === undefined ? null : `up to #${formatIndex(detail.match)}`;
    case "APPEND_REJECT":
      return detail.previousIndex === undefined ? null : `at #${formatIndex(detail.previousIndex)}`;
    case "COMMIT":
      return detail.commit === undefined ? null : `up to #${formatIndex(detail.commit)}`;
    case "SNAPSHOT":
    case "READ_INDEX_REPLY":
      return detail.index === undefined ? null : `up to #${formatIndex(detail.index)}`;
    case "PRE_VOTE_REPLY":
    case "VOTE_REPLY":
    case "STALE_TERM":
      return "";
    default:
      return null;
  }
}

export function carriedByRaft(send: RecordedEvent): Carried[] {
  if (send.name === "APPEND") return carriedByAppend(send);
  const [term, rest] = [send.detail?.["term"], besideTerm(send)];
  if (typeof term !== "number" || rest === null) return [];
  return (rest === "" ? [`term ${term}`] : [`term ${term},`, rest]).map((numbers) => ({ numbers }));
}

/** A strong version is named by the event that applied it first (./versions.ts). The same node has appended its entry. */
export function strongNumbersOf(eventLog: EventLog, { dot }: HeldVersion): string | null {
  const applied = /^\d+$/.test(dot) ? eventLog.event(Number(dot)) : undefined;
  const { index, request } = detailOf(applied, "raft-apply");
  if (applied === undefined || index === undefined || request === undefined) return null;
  const terms = eventsOfRequest(eventLog, request as RequestId)
    .filter(({ node, at }) => node === applied.node && at <= applied.at)
    .flatMap((event) => {
      const { index: first = 0, entries = [] } = detailOf(event, "raft-append");
      const entry = entries[index - first];
      return entry?.request === request ? (entry.term ?? []) : [];
    });
  return terms.length === 0 ? null : entryNumbers(index, terms.at(-1)!);
}
