/** Finds the entries of a log that has no messages: by their times, as JSON objects, or with the user's pattern. */
import type { Mutable } from "../../../mutable.ts";
import { isRecord } from "../../../events/detail.ts";
import { valuesIn, valueTooLarge } from "../json-values.ts";
import { type LogOptions, matchesIn, stampOf } from "../pattern.ts";
import { type InputFile, Problems } from "../problems.ts";
import { colour, wholeOf } from "../streams.ts";
import { lineOf, type LogLine } from "./line.ts";
import { printedBy, recordLine, textLine } from "./text-line.ts";

/** A list of objects, or objects over several lines. */
const isDocument = (text: string) => /^\s*(\[\s*\{\s*"|\{[ \t\r]*\n)/.test(text.slice(0, 1_000));

/** An entry keeps at most `charsMax` characters. */
export function linesOf(file: InputFile, charsMax: number, problems: Problems): Generator<LogLine> {
  return (isDocument(file.text) ? objectsOf : entriesOf)(file, charsMax, problems);
}

function* objectsOf(file: InputFile, charsMax: number, problems: Problems): Generator<LogLine> {
  for (const { value, offset } of valuesIn({
    stream: wholeOf(file),
    dividedAt: new Set(),
    charsMax,
    problems,
  }))
    if (isRecord(value)) yield recordLine(value, { file, offset });
    else problems.add({ file, offset }, "the value is not an object and was left out");
}

/** A line without a time, as in a stack trace, goes on with the entry before it. */
function* entriesOf(file: InputFile, charsMax: number, problems: Problems): Generator<LogLine> {
  let entry: Mutable<LogLine> | null = null;
  let source: string | undefined;
  for (const { 0: whole, index: offset } of file.text.matchAll(/[^\n]+/g)) {
    const place = { file, offset };
    const written = whole.slice(0, charsMax).replaceAll(colour, "").replaceAll("\u00a0", " ").trimEnd();
    if (written === "") continue;
    // With several files, tail writes the name of each above its lines.
    const heading = /^==> (.{1,200}?)(?:\.log)? <==$/.exec(written)?.[1];
    source = heading ?? source;
    if (heading !== undefined) continue;
    const line = textLine(written, place);
    if (whole.length > charsMax) problems.add(place, valueTooLarge);
    if (line !== null) {
      if (entry !== null) yield entry;
      entry = source === undefined ? line : printedBy(source, line);
    } else if (written.startsWith('{"')) problems.add(place, "the line is not valid JSON and was left out");
    else if (entry === null) problems.add(place, "the line has no time and was left out");
    else if (entry.words.length > charsMax) problems.add(place, valueTooLarge);
    else {
      entry.words += `\n${written}`;
      problems.add(place, "the line has no time and was added to the entry before it");
    }
  }
  if (entry !== null) yield entry;
}

/** The groups of the pattern are the fields of a line. */
export function* matchedLines(
  file: InputFile,
  pattern: RegExp,
  options: LogOptions,
  problems: Problems,
): Generator<LogLine> {
  for (const match of matchesIn(pattern, file.text, { file, offset: 0 }, options, problems)) {
    const place = { file, offset: match.index };
    const { host, event = match[0], ...groups } = match.groups!;
    const fields = Object.fromEntries(Object.entries(groups).filter(([, value]) => Boolean(value)));
    const line = lineOf({ ...(host && { node: host }), ...fields }, place, event.trim());
    const stamp = stampOf(fields, place);
    const requests = line.requests.length > 0 ? line.requests : lineOf({}, place, match[0]).requests;
    yield { ...line, ...(stamp.text !== "" && stamp), requests };
  }
}

const sampledChars = 2 ** 18;
const sampledLines = 200;

export const clockInWords = /\{\s*\\?"[^"\\]{1,200}\\?"\s*:\s*\d+\s*[,}]/;

/** Whether the beginning of a file looks like such a log. One with clocks in a layout of its own needs a pattern. */
export function isPlainLog({ name, text }: InputFile): boolean {
  const head = text.slice(0, sampledChars);
  const lines = linesOf({ name, text: head }, sampledChars, new Problems()).take(sampledLines).toArray();
  const timed = lines.filter((line) => line.text !== "");
  if (timed.some(({ requests }) => requests.length > 0)) return true;
  if (
    lines.some(({ clock, node, service, instance }) => clock !== undefined && (node ?? service ?? instance))
  )
    return true;
  const written = head.split("\n", sampledLines).filter((line) => /\S/.test(line));
  const hasClocks =
    3 * written.filter((line) => !/^\s*[[{]\s*["{]/.test(line) && clockInWords.test(line)).length >=
    written.length;
  return (
    !hasClocks &&
    10 * timed.filter(({ words, label }) => words !== "" || label !== undefined).length >= written.length
  );
}
