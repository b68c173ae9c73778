/**
 * Reads logs with vector clocks, as ShiViz does. A regular expression finds the events by its groups `host`, `clock` and
 * `event`. A second one divides the log into executions, which its group `trace` names. Both come from the user, from
 * the first two lines of the file, or are the usual ones of ShiViz and GoVector.
 */
import { LabError } from "../../contract/errors.ts";
import type { LogSyntax } from "../../contract/transfer.ts";
import { listed } from "../../text/listed.ts";
import { dateOrders } from "./date.ts";
import {
  clockOf,
  type ClockEntry,
  type Layout,
  type Reporter,
  unmatched,
  usualEntries,
  withPlainSpaces,
} from "./entries.ts";
import { type InputFile, type FileLocation, refusal } from "./problems.ts";
import type { Stamp } from "./time.ts";

export interface LogOptions extends LogSyntax {
  /** Runs `work`, and returns false if it had to be stopped: a user's regular expression may never end. */
  readonly inTime: (work: () => void) => boolean;
}

/** The text between two delimiters: a run, or the part of one process in it. */
export interface Section {
  readonly label: string;
  readonly place: FileLocation;
  readonly entries: readonly ClockEntry[];
  /** They wait here until it is known to which run the section belongs. */
  readonly problems: readonly (readonly [FileLocation, string])[];
}

/** With timestamps, GoVector writes one on the line before its delimiter. A copy from a web page has no-break spaces. */
const usualDelimiter = String.raw`^(?:\d+[ \xa0]{2}\n)?===[ \xa0](?<trace>.*)[ \xa0]===[ \t\xa0]*$`;
const groups = ["host", "clock", "event"];
const matchesAtOnce = 1_000;

export function* sectionsOf(file: InputFile, options: LogOptions): Generator<Section> {
  const { text } = file;
  const head = /^\s*(?=.*\(\?P?<clock>)(.*)\n(.*)\n/.exec(text.slice(0, 4_000));
  // Some logs have their first clock where the delimiter should be.
  const hasSecond = head !== null && !/\{\s*"/.test(head[2]!);
  const start = head === null ? 0 : head[0].length - (hasSecond ? 0 : head[2]!.length + 1);
  const read = readerOf(options.pattern ?? head?.[1]!.trim(), options);
  const delimiter = compiled(
    options.delimiter ?? ((hasSecond && head[2]!.trim()) || usualDelimiter),
    "delimiter",
    [],
  );

  let [from, label, place] = [start, "", { file, offset: start }];
  function* endAt(to: number): Generator<Section> {
    const offset = from + Number(from > start && text[from] === "\n");
    const part = text.slice(offset, to);
    if (part.trim() === "") return;
    const problems: [FileLocation, string][] = [];
    const entries = read(part, { file, offset }, { add: (...problem) => problems.push(problem) });
    yield { label, place, entries, problems };
  }
  for (const match of matchesOf(delimiter, text.slice(start), place, options)) {
    yield* endAt(start + match.index);
    [from, label] = [
      start + match.index + match[0].length,
      withPlainSpaces(match.groups?.["trace"]?.trim() ?? ""),
    ];
    place = { file, offset: start + (match.indices!.groups?.["trace"]?.[0] ?? match.index) };
  }
  yield* endAt(text.length);
}

type Reader = (text: string, start: FileLocation, problems: Reporter) => ClockEntry[];

/** The patterns that ShiViz and GoVector suggest. They mean the usual layout, but fail on some of its entries. */
const usualPatterns: readonly (readonly [string, Layout])[] = [
  [String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`, "clock first"],
  [String.raw`(?<timestamp>\d+) (?<host>\S*) (?<clock>{.*})\n(?<event>.*)`, "clock first"],
  [String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`, "description first"],
];

function readerOf(source: string | undefined, options: LogOptions): Reader {
  const layout = usualPatterns.find(([usual]) => usual === source)?.[1] ?? null;
  if (source === undefined || layout !== null)
    return (text, start, problems) => usualEntries(text, start, layout, problems);
  const pattern = compiled(source, "pattern", groups);
  return (text, start, problems) =>
    entriesOf(matchesOf(pattern, text, start, options), text, start, problems);
}

function compiled(source: string, what: string, needed: readonly string[]): RegExp {
  // Go and Python write a named group as (?P<name>…).
  const plain = source.replaceAll("(?P<", "(?<");
  const missing = needed.map((name) => `(?<${name}>`).filter((group) => !plain.includes(group));
  if (missing.length > 0)
    throw new LabError(
      "bad_input",
      `The ${what} needs ${listed(missing.map((group) => `a group ${group}…)`))}.`,
    );
  try {
    return new RegExp(plain, "dgm");
  } catch (error) {
    const reason = (error as Error).message.split(": ").at(-1)!.toLowerCase();
    throw new LabError("bad_input", `The ${what} is not a regular expression: ${reason}.`);
  }
}

function* matchesOf(
  pattern: RegExp,
  text: string,
  start: FileLocation,
  { inTime }: LogOptions,
): Generator<RegExpExecArray> {
  const matches = text.matchAll(pattern);
  for (let [reached, isDone] = [0, false]; !isDone;) {
    const found: RegExpExecArray[] = [];
    const hasEnded = inTime(() => {
      for (const match of matches) {
        reached = match.index + match[0].length;
        if (found.push(match) === matchesAtOnce) return;
      }
    });
    if (!hasEnded)
      throw refusal(
        { ...start, offset: start.offset + reached },
        "the regular expression takes too long from here on: begin it with ^, and avoid nested repetitions like (a+)+",
      );
    isDone = found.length < matchesAtOnce;
    yield* found;
  }
}

function entriesOf(
  matches: Iterable<RegExpExecArray>,
  text: string,
  start: FileLocation,
  problems: Reporter,
): ClockEntry[] {
  const placeAt = (index: number): FileLocation => ({ file: start.file, offset: start.offset + index });
  const entries: ClockEntry[] = [];
  let reached = 0;
  const skipTo = (index: number) => {
    const skipped = text.slice(reached, index).search(/\S/);
    if (skipped !== -1) problems.add(placeAt(reached + skipped), unmatched);
  };
  for (const match of matches) {
    if (match[0] === "") continue;
    skipTo(match.index);
    reached = match.index + match[0].length;
    const { host = "", clock: written = "", event = "", ...fields } = match.groups!;
    const place = placeAt(match.indices!.groups!["clock"]?.[0] ?? match.index);
    const clock = clockOf(written, host, place, problems);
    if (clock === null) continue;
    const detail = Object.fromEntries(Object.entries(fields).filter(([, value]) => Boolean(value)));
    entries.push({ host, clock, description: event.trim(), stamp: stampOf(detail, place), detail });
  }
  skipTo(text.length);
  return entries;
}

/** The date and the time of day may be in two groups. The first group named day, month or year tells a date's order. */
function stampOf(fields: Readonly<Record<string, string>>, place: FileLocation): Stamp {
  const { timestamp, date, time = "" } = fields;
  const ofDay = [timestamp ?? "", time].find((text) => /^\d\d?:\d\d/.test(text));
  const whole = timestamp ?? date ?? (/\d:\d\d/.test(time) ? time : "");
  const text = ofDay === undefined || date === undefined || date.includes(":") ? whole : `${date} ${ofDay}`;
  const order = Object.keys(fields).flatMap((name) => dateOrders.filter((each) => each === name))[0];
  return { text: text.trim(), place, ...(order && { order }) };
}
