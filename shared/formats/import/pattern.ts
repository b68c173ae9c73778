/** Applies a user's regular expression to a log, within a limit of time. */
import { badInput } from "../../contract/errors.ts";
import type { LogSyntax } from "../../contract/transfer.ts";
import { listed } from "../../text/listed.ts";
import { dateOrders } from "./date.ts";
import { type Reporter, unmatched } from "./entries.ts";
import { type FileLocation, refusal } from "./problems.ts";
import type { Stamp } from "./time.ts";

export interface LogOptions extends LogSyntax {
  /** Runs `work`, and returns false if it had to be stopped: a user's regular expression may never end. */
  readonly inTime: (work: () => void) => boolean;
}

const matchesAtOnce = 1_000;

/** The names of the groups of a pattern, as it was typed. */
export const groupsOf = (source: string): string[] =>
  Array.from(source.matchAll(/\(\?P?<(\w+)>/g), ([, name]) => name!);

export function compiled(source: string, what: string, needed: readonly string[]): RegExp {
  // Go and Python write a named group as (?P<name>…).
  const plain = source.replaceAll("(?P<", "(?<");
  const missing = needed.map((name) => `(?<${name}>`).filter((group) => !plain.includes(group));
  if (missing.length > 0)
    throw badInput(`The ${what} needs ${listed(missing.map((group) => `a group ${group}…)`))}.`);
  try {
    return new RegExp(plain, "dgm");
  } catch (error) {
    const reason = (error as Error).message.split(": ").at(-1)!.toLowerCase();
    throw badInput(`The ${what} is not a regular expression: ${reason}.`);
  }
}

export function* matchesOf(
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

/** The matches that are not empty. Each line of the text between them is reported. */
export function* matchesIn(
  pattern: RegExp,
  text: string,
  start: FileLocation,
  options: LogOptions,
  problems: Reporter,
): Generator<RegExpExecArray> {
  let reached = 0;
  const skipTo = (end: number) => {
    for (const { index } of text.slice(reached, end).matchAll(/\S.*/g))
      problems.add({ file: start.file, offset: start.offset + reached + index }, unmatched);
  };
  for (const match of matchesOf(pattern, text, start, options)) {
    if (match[0] === "") continue;
    skipTo(match.index);
    reached = match.index + match[0].length;
    yield match;
  }
  skipTo(text.length);
}

/** The date and the time of day may be in two groups. The first group named day, month or year tells a date's order. */
export function stampOf(fields: Readonly<Record<string, string>>, place: FileLocation): Stamp {
  const { timestamp, date, time = "" } = fields;
  const ofDay = [timestamp ?? "", time].find((text) => /^\d\d?:\d\d/.test(text));
  const whole = timestamp ?? date ?? (/\d:\d\d/.test(time) ? time : "");
  const text = ofDay === undefined || date === undefined || date.includes(":") ? whole : `${date} ${ofDay}`;
  const order = Object.keys(fields).flatMap((name) => dateOrders.filter((each) => each === name))[0];
  return { text: text.trim(), place, ...(order && { order }) };
}
