/** The sentences under a page of a diagram: how to read it, the faults in force, and what it does not show. */
import type { TimeMs } from "../../../ids.ts";
import { quotedList } from "../../../text/listed.ts";
import { faultsDuring, spansOf } from "../../../trace/faults/in-force.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { DrawnStrip } from "./draw-strip.ts";

/** A caption names faults up to this length, and counts the rest. */
const faultLettersMax = 330;

export function readingSentences(strips: readonly DrawnStrip[]): string[] {
  if (strips[0]!.columns.length === 0) return ["No request, message or fault lies in this part."];
  const isContinued = strips.some(({ leaving, arriving }) => leaving.length + arriving.length > 0);
  return [
    `Time runs to the right${strips.length > 1 ? " and goes on in the next row" : ""}, in order but not to scale.`,
    ...(isContinued ? ["A message that spans rows has the same number at both ends."] : []),
  ];
}

/** Each fault in force at some time of the span, with its times: "Faults: B killed (from 1.2 s to 3.0 s)." */
export function faultSentences(
  eventLog: EventLog,
  { from, to }: { readonly from: TimeMs; readonly to: TimeMs },
  timeText: (at: TimeMs) => string,
): string[] {
  const periods = faultsDuring(eventLog, Number.NEGATIVE_INFINITY, to);
  const phrases = spansOf(periods, ({ faults }) => faults.map((fault) => [fault, fault]))
    .filter(({ end }) => end === null || end.at >= from)
    .map(
      ({ item, begin, end }) => `${item} (from ${timeText(begin.at)}${end ? ` to ${timeText(end.at)}` : ""})`,
    );
  let letters = 0;
  const named = phrases.filter(
    (phrase, index) => (letters += phrase.length) <= faultLettersMax || index === 0,
  );
  const more = phrases.length > named.length ? [`and ${phrases.length - named.length} more`] : [];
  return phrases.length === 0 ? [] : [`Faults: ${[...named, ...more].join("; ")}.`];
}

/** A guessed message is dashed and called one. A guessed order in a lane has no sign. */
export function guessSentences(strips: readonly DrawnStrip[]): string[] {
  const { length } = strips.flatMap(({ story }) => story.marks.filter(({ guess }) => guess !== undefined));
  const steps = length === 1 ? "One step follows" : `${length} steps follow`;
  return length === 0
    ? []
    : [`${steps} the previous step in the lane only because the import guessed their order.`];
}

export function missingSentences(strips: readonly DrawnStrip[]): string[] {
  const missing = strips.flatMap((strip) => strip.missing);
  return missing.length === 0 ? [] : [`No room for ${quotedList(missing)}.`];
}
