/**
 * Takes a line of text apart: its time, what loggers write around the time (level, thread, host, program), its fields
 * as `name=value` or as JSON at the end, and its words. Nothing is dropped: what is not understood stays in the words.
 */
import { isRecord, text } from "../../../events/detail.ts";
import type { Detail, Json } from "../../../events/event.ts";
import { parseJson, scan, valueOf } from "../json.ts";
import type { FileLocation } from "../problems.ts";
import type { Fields } from "../spans/details.ts";
import { compose, kubectl } from "../streams.ts";
import { rolesIn } from "./fields.ts";
import { isLevel, value, withoutHead, withoutNewSyslog } from "./head.ts";
import { lineOf, type LogLine } from "./line.ts";

const month = "(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]{0,6}";
const zone = String.raw`(?:Z|[+-]\d\d(?::?\d\d)?| [+-]\d\d:?\d\d)?(?: (?:UTC|GMT|[CEMP][SD]T|[CEW]ES?T|JST))?`;
const timeOfDay = String.raw`\d\d?:\d\d:\d\d(?:[.,]\d{1,9}|:\d{3})?(?: [AP]M)?${zone}`;
const dated = [
  String.raw`\d{1,4}[-/.](?:\d\d?|${month})[-/.]\d{1,4}(?:[T_:]|,?\s+)${timeOfDay}`,
  String.raw`[A-Z][a-z]{2} ${month} +\d\d? ${timeOfDay} \d{4}`,
  String.raw`(?:[A-Z][a-z]{2},? )?(?:${month} +\d\d?|\d\d? ${month})(?:,? \d{4})?,? ${timeOfDay}`,
  String.raw`(?:[IWEF]\d{4}|\d\d-\d\d|\d{8})[ T-]${timeOfDay}`,
  String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d${zone}`,
  String.raw`\d{8}T\d{6}(?:\.\d+)?Z?`,
].join("|");
/** A time of day or a number is a line's own time only at its beginning. */
const leading = String.raw`(?<=^\s*\[?)(?:${timeOfDay}|1\d{9}(?:\.\d+|\d{3}|\d{6}|\d{9})?)`;
const stamp = new RegExp(String.raw`\[?(?<![\w.:/=-])(${dated}|${leading})(?!\w)\]?`);
/** Further on, a time is a part of the words. */
const stampCharsMax = 160;

const pairs = new RegExp(String.raw`(?<![\w.?&/-])([A-Za-z_@][\w.-]{0,99})=(${value})`, "g");
/** With several files, grep writes the name of each before its lines. */
const grep = String.raw`(?<log>[\w./-]{1,200})\.(?:log|out|jsonl)(?:\.\d+)?:(?:\d+:)?`;
const container = new RegExp(`^(?:${compose}|${kubectl}|${grep})`);

/** Null if the line has no time. */
export function textLine(written: string, place: FileLocation): LogLine | null {
  const { 0: frame = "", groups: { service = "", pod, log } = {} } = container.exec(written) ?? {};
  const from = pod ?? log ?? (/^\p{L}/u.test(service) && !isLevel(service) ? service : undefined);
  const line = printedLine(from === undefined ? written : written.slice(frame.length), place);
  return line === null || from === undefined ? line : printedBy(from, line);
}

/** `source` is a container or a file. */
export const printedBy = (source: string, line: LogLine): LogLine =>
  (line.service ?? line.node) === undefined ? { ...line, service: source } : { ...line, instance: source };

/** Docker's own log files have what was printed in the field `log`. */
export function recordLine(fields: Detail, place: FileLocation): LogLine {
  const printed = "stream" in fields ? text(fields["log"])?.trimEnd() : undefined;
  if (printed === undefined) return lineOf(fields, place);
  const own = printedLine(printed, place);
  if (own !== null && own.text !== "") return own;
  return printedLine(`${text(fields["time"])} ${printed}`, place) ?? lineOf(fields, place);
}

function printedLine(printed: string, place: FileLocation): LogLine | null {
  const [before, json] = withoutJson(printed);
  if (json !== null && before.trim() === "") return recordLine(json, place);
  const fields = pairsIn(before);
  const isLogfmt = /^\s*[\w.@-]+=/.test(before) && rolesIn(fields).time !== undefined;
  if (isLogfmt) return lineOf(fields, place, betweenPairs(before));
  const found = stamp.exec(before.slice(0, stampCharsMax));
  const prefix = before.slice(0, found?.index);
  // A line of a stack trace may mention a time.
  if (found === null || /^\s+\S/.test(prefix))
    return json && rolesIn(json).time ? lineOf(json, place, before.trim()) : null;
  const suffix = before.slice(found.index + found[0].length).replace(/^ std(?:out|err) [FP] /, " ");
  const own: Fields = { timestamp: found[1]! };
  if (/^[IWEF]\d{4}/.test(found[1]!)) own["level"] = found[1]![0]!;
  const rest = /^<\d+>1 $/.test(prefix)
    ? withoutNewSyslog(suffix.trim(), own)
    : `${prefix.replace(/^<\d+>/, "").trimEnd()} ${suffix.trimStart()}`;
  const [words, label] = withoutHead(rest, own);
  const hasMessage = "msg" in fields || "message" in fields;
  const line = lineOf({ ...own, ...fields, ...json }, place, hasMessage ? betweenPairs(words) : words, label);
  return { ...line, text: found[1]! };
}

function withoutJson(printed: string): [before: string, json: Detail | null] {
  const start = printed.search(/(?<=^|\s)\{\s*"/);
  const json = start === -1 ? undefined : jsonFrom(printed, start);
  return isRecord(json) ? [printed.slice(0, start), json] : [printed, null];
}

/** Also with the NaN that Python writes. */
function jsonFrom(printed: string, start: number): Json | undefined {
  const extent = scan(printed, start);
  return extent.isWhole && extent.end === printed.trimEnd().length ? valueOf(printed, extent) : undefined;
}

const pairsIn = (words: string): Fields =>
  Object.fromEntries(
    words.matchAll(pairs).map(([, key, written]) => {
      const isQuoted = /^(["']).*\1$/s.test(written!);
      return [key!, isQuoted ? (parseJson(written!) ?? written!.slice(1, -1)) : written!];
    }),
  );

/** What stands between the fields. */
const betweenPairs = (line: string): string => line.replaceAll(pairs, "").replaceAll(/\s+/g, " ").trim();
