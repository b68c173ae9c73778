import { lineOf } from "../text/escape.ts";
import { text } from "../trace/detail.ts";
import { labLane, type RecordedEvent } from "../trace/event.ts";
import { faultsAt } from "../trace/faults.ts";
import type { History } from "../trace/history.ts";
import { sentenceOf } from "../trace/sentences.ts";
import { laneName, writtenName } from "../trace/sketched.ts";

/** A few words for an event, on one line: "send REPLICATE cart:ada to node-2". */
export function eventText(history: History, event: RecordedEvent): string {
  const { node, type, key, peer, op, detail } = event;
  const name = writtenName(history, event) || event.name;
  const about = node === labLane ? text(detail?.["node"]) : null;
  const words = [
    ...(type === "local" ? [] : [type]),
    ...(name === "request" || name === "reply" ? [name, op] : [name]),
    ...(key === undefined ? [] : [key]),
    ...(about === null ? [] : [about]),
    ...(peer === undefined ? [] : [type === "receive" ? "from" : "to", peer]),
  ];
  return lineOf(words.join(" "));
}

/** The window's sentence about an event, for a note at its lane. An event of another program keeps its own words. */
export function noteText(history: History, event: RecordedEvent): string {
  const [sentence, own] = [
    sentenceOf(event, history).replace(/\.$/, ""),
    `${laneName(history, event.node)}: `,
  ];
  return lineOf(sentence.startsWith(own) ? sentence.slice(own.length) : sentence);
}

/** The words along an arrow. */
export const messageText = (history: History, event: RecordedEvent): string =>
  writtenName(history, event) ?? withKey(event.name, event);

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

export const leftOutText = (count: number): string => `${count} more events do not fit: choose fewer.`;
