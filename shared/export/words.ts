import { lineOf } from "../text/escape.ts";
import { text } from "../trace/detail.ts";
import { labLane, type RecordedEvent } from "../trace/event.ts";
import { faultsAt } from "../trace/faults.ts";
import type { History } from "../trace/history.ts";
import { sentenceOf } from "../trace/sentences.ts";

/** A few words for an event, on one line: "send REPLICATE cart:ada to node-2". */
export function eventText({ node, type, name, key, peer, op, detail }: RecordedEvent): string {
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
  const sentence = sentenceOf(event, history).replace(/\.$/, "");
  return lineOf(sentence.startsWith(`${event.node}: `) ? sentence.slice(event.node.length + 2) : sentence);
}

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
