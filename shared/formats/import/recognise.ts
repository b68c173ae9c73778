/** Tells the format of a text by the shapes of the values in it, wherever in the text they stand. */
import { isHistory, onlyHistory } from "../../checks/reading/read-history.ts";
import { isRecord } from "../../events/detail.ts";
import type { Detail } from "../../events/event.ts";
import { foreignText, foreignValue } from "./foreign.ts";
import { type Found, valuesIn } from "./json-values.ts";
import { isPlainLog } from "./plain/lines.ts";
import { type InputFile, Problems } from "./problems.ts";
import { type Stream, streamsOf } from "./streams.ts";
import { hasPrintedSpans, pathsToSpans, spansIn } from "./traces/read.ts";

/** A "log" has a vector clock on each entry, as ShiViz reads it. A "plain" one has times, or clocks in its fields. */
export type Format = "trace" | "events" | "log" | "plain";

export type Recognised = { readonly file: InputFile; readonly streams: readonly Stream[] } & (
  | { readonly kind: Format }
  /** `is` follows the name of the file: what it is, and what to do. */
  | { readonly kind: "foreign"; readonly is: string }
  /** It may be a part of a run in which nothing happened, or a log that needs a pattern. */
  | { readonly kind: "unknown" }
);

/** So many values of a known shape decide. */
const votesMax = 40;
/** The shape of a value shows in its beginning. */
const charsMax = 2 ** 20;

export function recognise(file: InputFile): Recognised {
  const streams = streamsOf(file);
  const found = { file, streams };
  if (file.bytes !== undefined) return { ...found, kind: "trace" };
  if (/^.*\(\?P?<clock>/.test(file.text.slice(0, 4_000).trimStart())) return { ...found, kind: "log" };
  // Its operations may also have "node" and "name".
  if (isHistory(file.text)) return { ...found, kind: "foreign", is: onlyHistory };
  const votes = { trace: 0, events: 0, log: 0 };
  let foreign: string | null = null;
  let hasNode = false;
  for (const [stream, { value, offset }] of objectsOf(streams)) {
    const format = formatOf(value, stream, offset);
    if (format === null) {
      foreign ??= foreignValue(value);
      hasNode ||= "node" in value;
    } else if (++votes[format] === votesMax) break;
  }
  // Each description in a log has a clock, and a description may be JSON of any shape.
  if (votes.log > 0 && 2 * votes.log >= votes.trace + votes.events) return { ...found, kind: "log" };
  if (votes.events > votes.trace) return { ...found, kind: "events" };
  if (votes.trace > 0 || streams.some(hasPrintedSpans)) return { ...found, kind: "trace" };
  const is = foreign ?? foreignText(file, streams);
  if (is !== null) return { ...found, kind: "foreign", is };
  if (isPlainLog(file)) return { ...found, kind: "plain" };
  return { ...found, kind: hasNode ? "events" : "unknown" };
}

function* objectsOf(streams: readonly Stream[]): Generator<readonly [Stream, Found & { value: Detail }]> {
  for (const stream of streams)
    for (const { value, offset } of valuesIn({
      stream,
      dividedAt: pathsToSpans,
      charsMax,
      problems: new Problems(),
    }))
      if (isRecord(value)) yield [stream, { value, offset }];
}

function formatOf(value: Detail, stream: Stream, offset: number): Exclude<Format, "plain"> | null {
  if (isClock(value, stream.text.slice(Math.max(0, offset - 500), offset))) return "log";
  if ("node" in value && "name" in value) return "events";
  return spansIn(value, () => stream.placeAt(offset)) === null ? null : "trace";
}

/** A clock has only numbers, and one of them belongs to the host that is named before it on its line. */
function isClock(value: Detail, before: string): boolean {
  const prefix = before.slice(before.lastIndexOf("\n") + 1).trimEnd();
  return (
    Object.values(value).every((count) => typeof count === "number") &&
    Object.keys(value).some((host) => host !== "" && prefix.endsWith(host))
  );
}
