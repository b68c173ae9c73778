/**
 * Leaves out the messages that tell nothing new. A node repeats a message until it gets through, and hands a write to
 * stand-ins when its owners do not answer. In a partition these detours outnumber the writes themselves.
 */
import { text } from "../../trace/detail.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import type { History } from "../../trace/history.ts";
import { isReply, requestOf } from "../../trace/requests.ts";
import { eventsOfRequest } from "../../trace/subjects.ts";
import { stepOf } from "./steps.ts";

const isHint = ({ name, detail }: RecordedEvent) => name === "hint-kept" || detail?.["hintFor"] !== undefined;

/** `events` are in the order of time. */
export function withoutDetours(history: History, events: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const lostOf = ({ type, message }: RecordedEvent) =>
    type === "send" && message !== undefined ? history.lost(message) : undefined;
  const cutOff = new Set(
    events.flatMap((event) =>
      !isHint(event) && lostOf(event)?.detail?.["reason"] === "blocked" ? [event.request] : [],
    ),
  );
  const delivered = new Set(
    events.flatMap((event) => {
      const [first] = event.name === "stored" ? stepOf(history, event) : [];
      return first?.name === "HINTS" ? [`${first.peer}>${first.node}`] : [];
    }),
  );
  const lostBefore = new Set<string>();
  return events.filter((event) => {
    const { name, type, node, peer, detail } = event;
    const request = requestOf(event);
    if (request === undefined) return true;
    // Nobody waits for the acknowledgement of a read repair.
    if (name === "REPLICATE_ACK" && event.op === "get") return false;
    if (!isHint(event))
      return (
        lostOf(event) === undefined ||
        lostBefore.size < lostBefore.add(`${node} ${name} ${peer} ${request}`).size
      );
    const isAck = name === "REPLICATE_ACK";
    const holder = type !== "local" && (type === "send") !== isAck ? peer : node;
    const answered = eventsOfRequest(history, request).find(isReply)?.detail?.["answered"];
    if (Array.isArray(answered) && answered.includes(holder ?? "") && type !== "local") return true;
    if (isAck || lostOf(event) !== undefined) return false;
    // Where a cross at the cut says that an owner lacks the write, its hint matters only when it is delivered.
    return (
      !cutOff.has(request) ||
      delivered.has(`${holder}>${text(detail?.["hintFor"]) ?? text(detail?.["target"])}`)
    );
  });
}
