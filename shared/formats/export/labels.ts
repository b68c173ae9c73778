import { readerOf } from "../../kinds/readers.ts";
import { withConsistency } from "../../pictures/story/consistency.ts";
import { emptyStartLabel } from "../../pictures/story/down-faults.ts";
import { isForeign } from "../../trace/steps.ts";
import {
  beliefLabel,
  eventLabel,
  outcomeLabel,
  requestLabel,
  shortened,
} from "../../pictures/story/labels.ts";
import { escapeLine } from "../../text/escape.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { faultsAt } from "../../trace/faults/in-force.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { isWritten } from "../../trace/imported/imported.ts";
import { coneCaveat, isHeld } from "../../trace/outside.ts";
import { isReply, isRequest, requestOf } from "../../trace/clients/requests.ts";
import { sentenceOf } from "../../trace/words/sentences.ts";
import { endName, laneName, writtenName } from "../../trace/imported/sketched.ts";
import { eventsOfRequest } from "../../trace/search/subjects.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import { writtenHappening } from "../../trace/imported/written.ts";

/** Whether another program wrote the event, whose words then stand as they are. */
export const hasOwnText = (eventLog: EventLog, event: RecordedEvent): boolean =>
  isForeign(eventLog) && isWritten(event);

/** A few words for an event, on one line: "send REPLICATE cart:ada to node-2". */
export function eventText(eventLog: EventLog, event: RecordedEvent): string {
  if (hasOwnText(eventLog, event)) return escapeLine(writtenHappening(event, eventLog));
  const own = readerOf(eventLog).seesInside ? null : observedText(eventLog, event);
  if (own !== null) return escapeLine(own);
  const { node, type, key, peer, op } = event;
  const name = writtenName(eventLog, event) || event.name;
  const about = node === labLane ? fieldOf(event, "node") : undefined;
  const end = endName(eventLog, event);
  const label = [
    ...(end === null ? [] : [`${end}:`]),
    ...(type === "local" ? [] : [type]),
    ...(name === "request" || name === "reply" ? [name, op] : [name]),
    ...(key === undefined ? [] : [key]),
    ...(about === undefined ? [] : [about]),
    ...(peer === undefined ? [] : [type === "receive" ? "from" : "to", laneName(eventLog, peer)]),
  ];
  return escapeLine(label.join(" "));
}

/** Null for an act of the lab. A file has no legend, so its first event says what a flow of real servers means. */
function observedText(eventLog: EventLog, event: RecordedEvent): string | null {
  const { node, type, name, message, peer } = event;
  if (node === labLane) return name === "cluster" ? `cluster. ${coneCaveat(eventLog)}` : null;
  if (type === "local")
    return `${isRequest(event) || isReply(event) ? `${name} ` : ""}${describeInStory(eventLog, event)}`;
  const send = eventLog.send(message!);
  const what = send === undefined ? name : readerOf(eventLog).messageName(send);
  if (type === "receive") return `delivered ${what} from ${peer}`;
  return `${type} ${what} to ${peer}${isHeld(event) ? " (held)" : ""}`;
}

/** The window's sentence about an event, for a note at its lane. An event of another program keeps its own words. */
export function noteText(eventLog: EventLog, event: RecordedEvent): string {
  const [sentence, own] = [
    sentenceOf(event, eventLog).replace(/\.$/, ""),
    `${laneName(eventLog, event.node)}: `,
  ];
  return escapeLine(sentence.startsWith(own) ? sentence.slice(own.length) : sentence);
}

/** A value or a text is shortened to this many letters. */
export const lettersMax = 120;
/** The same for a caption, and for the words of another program. */
export const lineLettersMax = 600;

/** The story's words for what a node does by itself: "write k = red", "read k: timed out". Null when it has none. */
export function describeInStory(eventLog: EventLog, event: RecordedEvent): string | null {
  const reader = readerOf(eventLog);
  if (!reader.reportsItself && event.node === labLane) return null;
  if (!reader.reportsItself && event.name === "start")
    return eventLog.lane(event.node)[0] === event ? "starts" : "restarted";
  const own = event.type === "local" ? (reader.words?.(eventLog, event, lettersMax) ?? null) : null;
  if (own !== null) return shortened(`${event.name === "role" ? "role: " : ""}${own}`, lettersMax);
  const asked = (request: RecordedEvent) =>
    withConsistency(eventLog, request, requestLabel(request, true, lettersMax));
  if (isRequest(event)) return asked(event);
  if (!isReply(event)) {
    const label = emptyStartLabel(eventLog, event) ?? eventLabel(event, lettersMax) ?? beliefLabel(event);
    return label?.trim() ?? (event.name === "raft-role" ? reader.label(event) : null);
  }
  return `${asked(requestFor(eventLog, event))}: ${outcomeLabel(event, lettersMax)}`;
}

/** The request that a reply answers. Without it, the reply names at least the operation and the key. */
export function requestFor(eventLog: EventLog, reply: RecordedEvent): RecordedEvent {
  const id = requestOf(reply);
  return (id && eventsOfRequest(eventLog, id).find(isRequest)) ?? reply;
}

/** The operation of an event. A driver has its own names, such as "promote", which the events count as puts. */
export const operationName = (eventLog: EventLog, event: RecordedEvent): string =>
  (!readerOf(eventLog).seesInside && detailOf(requestFor(eventLog, event), "request").f) || event.op;

/** "REPLICATE cart:ada" for a message, or "put cart:ada" for a request. */
export const withKey = (word: string, { key }: RecordedEvent): string =>
  key === undefined ? word : `${word} ${key}`;

/** The faults in force at an event, as one text; empty when there are none. */
export const faultsText = (eventLog: EventLog, event: RecordedEvent): string =>
  faultsAt(eventLog, event).join("; ");

/** The faults in force as a field of a JSON object. It is absent when there are none. */
export function faultsField(
  eventLog: EventLog,
  event: RecordedEvent,
): { readonly faults?: readonly string[] } {
  const faults = faultsAt(eventLog, event);
  return faults.length === 0 ? {} : { faults };
}
