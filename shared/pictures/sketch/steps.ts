/** The steps of a sketch: one for each line, or for the lines under a caption, each with a sentence. */
import { listed } from "../../text/listed.ts";
import { atEvent } from "./names.ts";
import type { Item, Send, Sketch } from "./types.ts";

export interface SketchStep {
  readonly caption: string;
  /** At least one. */
  readonly items: readonly Item[];
}

export function stepsOf({ items, captions }: Sketch): SketchStep[] {
  const groups = Map.groupBy(
    items,
    (item) => captions.find(({ line, lastLine }) => line <= item.line && item.line <= lastLine) ?? item.line,
  );
  return [...groups].map(([written, own]) => ({
    caption: typeof written === "number" ? sentenceOf(own) : written.text,
    items: own,
  }));
}

/** A line has one event, or a message with its receives. Only Mermaid has several of these in a line. */
function sentenceOf(items: readonly Item[]): string {
  return items
    .flatMap((item) => {
      const { kind, lane, text } = item;
      if (item.kind === "send") return describeSend(item, items);
      if (item.kind !== "receive")
        return kind === "local"
          ? describeLocal(lane.name, text)
          : `${lane.name} ${kind === "crash" ? "crashes" : "restarts"}.`;
      const all = items.filter((other) => other.kind === "receive" && other.send === item.send);
      if (items.includes(item.send) || all[0] !== item) return [];
      const names = listed(all.map((other) => other.lane.name));
      return `${names} ${all.length > 1 ? "receive" : "receives"} ${quoted(text) ?? "the message"} from ${item.send.lane.name}${atEvent(item)}.`;
    })
    .join(" ");
}

const quoted = (text: string): string | null =>
  text === "" ? null : /^[\p{L}\p{N}_']+$/u.test(text) ? text : `“${text}”`;

const describeLocal = (lane: string, text: string): string =>
  text.includes(" ")
    ? `${lane}: ${text}`
    : `${text === "" ? "An event" : `Event ${quoted(text)}`} happens at ${lane}.`;

function describeSend(send: Send, step: readonly Item[]): string {
  const { lane, text, copies } = send;
  const sent = `${lane.name} sends ${quoted(text) ?? "a message"} to ${listed(copies.map(({ to }) => to.name))}${atEvent(send)}`;
  const lost = copies.filter(({ fate }) => fate === "lost").map(({ to }) => to.name);
  if (lost.length === copies.length) return `${sent}, but it is lost.`;
  if (lost.length > 0) return `${sent}. It never reaches ${listed(lost, "or")}.`;
  return step.some((item) => item.kind === "receive" && item.send === send)
    ? `${sent}.`
    : `${sent}. It is still in flight.`;
}
