/**
 * Finds the acknowledged writes that a read of real servers has missed. It names only those that it can prove. The
 * outline's finding is not enough: that has one write, and the outline forgets old values to bound its memory.
 */
import { memoise } from "../../../memoise.ts";
import { operationOf } from "../../../trace/clients/clients.ts";
import { lacksOperations } from "../../../trace/outside.ts";
import { valueText } from "../../../trace/words/words.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { Json, RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isRequest } from "../../../trace/clients/requests.ts";
import { detailOf } from "../../../events/typed.ts";

export interface Write {
  readonly asked: RecordedEvent;
  readonly reply: RecordedEvent | undefined;
}

const requestsIn = memoise((eventLog: EventLog) =>
  listOf(eventLog, (event) => isRequest(event) && event.op !== "get"),
);

const isAcknowledged = ({ reply }: Write): boolean =>
  detailOf(reply, "reply").ok === true && detailOf(reply, "reply").value !== false;

const hadNoEffect = (write: Write): boolean =>
  detailOf(write.reply, "reply").definite === true ||
  (detailOf(write.reply, "reply").ok === true && !isAcknowledged(write));

/** The value or element that a request writes; undefined for an operation whose meaning is not known. */
export function writtenBy(asked: RecordedEvent): Json | undefined {
  const { f, value = null } = detailOf(asked, "request");
  if (f === "cas") return Array.isArray(value) ? (value[1] as Json) : undefined;
  return f === "delete" ? null : f === "put" || f === "add" ? value : undefined;
}

/** The writes that began before the reply, and that may have changed what it reads. */
function writesBefore(eventLog: EventLog, reply: RecordedEvent, isOfSet: boolean): Write[] {
  return requestsIn(eventLog)()
    .filter(
      (each) =>
        each.at <= reply.at && each.key === reply.key && (detailOf(each, "request").f === "add") === isOfSet,
    )
    .filter((asked) => writtenBy(asked) !== undefined)
    .map((asked) => ({ asked, reply: operationOf(eventLog, asked).reply }))
    .filter((write) => !hadNoEffect(write));
}

export interface Reading {
  /** The writes of the value that was read. Empty for a set. */
  readonly sources: readonly Write[];
  /** The elements that a set lacks, oldest first, or the writes that had replaced the value. */
  readonly missed: readonly Write[];
}

/** Null unless the event is the recorded answer to a read. */
export function readingOf(eventLog: EventLog, reply: RecordedEvent): Reading | null {
  const { asked } = operationOf(eventLog, reply);
  const { ok, size, value = null } = detailOf(reply, "reply");
  if (asked === undefined || reply.op !== "get" || ok !== true || size !== undefined) return null;
  const isOfSet = detailOf(asked, "request").f === "read" && Array.isArray(value);
  const writes = writesBefore(eventLog, reply, isOfSet);
  const seen = new Set((isOfSet ? (value as Json[]) : [value]).map(valueText));
  const isSeen = (write: Write) => seen.has(valueText(writtenBy(write.asked)));
  const unseen = writes.filter(
    (write) => isAcknowledged(write) && write.reply!.at < asked.at && !isSeen(write),
  );
  if (isOfSet) return { sources: [], missed: unseen };
  // A write that is left out may have written the same value.
  if (lacksOperations(eventLog, reply.at)) return { sources: [], missed: [] };
  const sources = writes.filter(isSeen);
  // Another client may have written the value, and a write without an answer may take effect at any time.
  if ((sources.length === 0 && value !== null) || !sources.every(isAcknowledged))
    return { sources, missed: [] };
  const replacedAt = sources.reduce((latest, source) => Math.max(latest, source.reply!.at), -Infinity);
  return { sources, missed: unseen.filter((write) => write.asked.at > replacedAt) };
}
