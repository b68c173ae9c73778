import { readerOf } from "../../kinds/readers.ts";
import { withConsistency } from "../../pictures/story/consistency.ts";
import { emptyStartLabel } from "../../pictures/story/down-faults.ts";
import { isForeign } from "../../pictures/story/steps.ts";
import {
  beliefLabel,
  eventLabel,
  outcomeLabel,
  requestLabel,
  shortened,
} from "../../pictures/story/labels.ts";
import { lineOf } from "../../text/escape.ts";
import { labLane, type RecordedEvent } from "../../trace/event.ts";
import { faultsAt } from "../../trace/faults.ts";
import type { History } from "../../trace/history.ts";
import { isWritten } from "../../trace/imported.ts";
import { coneCaveat, isHeld } from "../../trace/outside.ts";
import { isReply, isRequest, requestOf } from "../../trace/requests.ts";
import { sentenceOf } from "../../trace/sentences.ts";
import { laneName, writtenName } from "../../trace/sketched.ts";
import { eventsOfRequest } from "../../trace/subjects.ts";
import { detailOf, fieldOf } from "../../trace/typed.ts";
import { writtenHappening } from "../../trace/written.ts";

/** Whether another program wrote the event, whose words then stand as they are. */
export const hasOwnText = (history: History, event: RecordedEvent): boolean =>
  isForeign(history) && isWritten(event);

/** A few words for an event, on one line: "send REPLICATE cart:ada to node-2". */
export function eventText(history: History, event: RecordedEvent): string {
  if (hasOwnText(history, event)) return lineOf(writtenHappening(event, history));
  const own = readerOf(history).seesInside ? null : observedText(history, event);
  if (own !== null) return lineOf(own);
  const { node, type, key, peer, op } = event;
  const name = writtenName(history, event) || event.name;
  const about = node === labLane ? fieldOf(event, "node") : undefined;
  const label = [
    ...(type === "local" ? [] : [type]),
    ...(name === "request" || name === "reply" ? [name, op] : [name]),
    ...(key === undefined ? [] : [key]),
    ...(about === undefined ? [] : [about]),
    ...(peer === undefined ? [] : [type === "receive" ? "from" : "to", laneName(history, peer)]),
  ];
  return lineOf(label.join(" "));
}

/** Null for an act of the lab. A file has no legend, so its first event says what a flow of real servers means. */
function observedText(history: History, event: RecordedEvent): string | null {
  const { node, type, name, message, peer } = event;
  if (node === labLane) return name === "cluster" ? `cluster. ${coneCaveat(history)}` : null;
  if (type === "local")
    return `${isRequest(event) || isReply(event) ? `${name} ` : ""}${describeInStory(history, event)}`;
  const send = history.send(message!);
  const what = send === undefined ? name : readerOf(history).messageName(send);
  if (type === "receive") return `delivered ${what} from ${peer}`;
  return `${type} ${what} to ${peer}${isHeld(event) ? " (held)" : ""}`;
}

/** The window's sentence about an event, for a note at its lane. An event of another program keeps its own words. */
export function noteText(history: History, event: RecordedEvent): string {
  const [sentence, own] = [
    sentenceOf(event, history).replace(/\.$/, ""),
    `${laneName(history, event.node)}: `,
  ];
  return lineOf(sentence.startsWith(own) ? sentence.slice(own.length) : sentence);
}

/** A value or a text is shortened to this many letters. */
export const lettersMax = 120;
/** The same for a caption, and for the words of another program. */
export const lineLettersMax = 600;

/** The story's words for what a node does by itself: "write k = red", "read k: timed out". Null when it has none. */
export function describeInStory(history: History, event: RecordedEvent): string | null {
  const reader = readerOf(history);
  if (!reader.reportsItself && event.node === labLane) return null;
  if (!reader.reportsItself && event.name === "start")
    return history.lane(event.node)[0] === event ? "starts" : "restarted";
  const own = event.type === "local" ? (reader.words?.(history, event, lettersMax) ?? null) : null;
  if (own !== null) return shortened(`${event.name === "role" ? "role: " : ""}${own}`, lettersMax);
  const asked = (request: RecordedEvent) =>
    withConsistency(history, request, requestLabel(request, true, lettersMax));
  if (isRequest(event)) return asked(event);
  if (!isReply(event)) {
    const label = emptyStartLabel(history, event) ?? eventLabel(event, lettersMax) ?? beliefLabel(event);
    return label?.trim() ?? (event.name === "raft-role" ? reader.label(event) : null);
  }
  return `${asked(requestFor(history, event))}: ${outcomeLabel(event, lettersMax)}`;
}

/** The request that a reply answers. Without it, the reply names at least the operation and the key. */
export function requestFor(history: History, reply: RecordedEvent): RecordedEvent {
  const id = requestOf(reply);
  return (id && eventsOfRequest(history, id).find(isRequest)) ?? reply;
}

/** The operation of an event. A driver has its own names, such as "promote", which the events count as puts. */
export const operationName = (history: History, event: RecordedEvent): string =>
  (!readerOf(history).seesInside && detailOf(requestFor(history, event), "request").f) || event.op;

/** "REPLICATE cart:ada" for a message, or "put cart:ada" for a request. */
export const withKey = (word: string, { key }: RecordedEvent): string =>
  key === undefined ? word : `${word} ${key}`;

/** The faults in force at an event, as one text; empty when there are none. */
export const faultsText = (history: History, event: RecordedEvent): string =>
  faultsAt(history, event).join("; ");

/** The faults in force as a field of a JSON object. It is absent when there are none. */
export function faultsField(history: History, event: RecordedEvent): { readonly faults?: readonly string[] } {
  const faults = faultsAt(history, event);
  return faults.length === 0 ? {} : { faults };
}
