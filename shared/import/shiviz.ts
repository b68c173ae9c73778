/**
 * Reads logs with vector clocks, as ShiViz does. A regular expression finds the events by its groups `host`, `clock` and
 * `event`. A second one divides the log into executions, which its group `trace` names. Both come from the user, from
 * the first two lines of the file, or are the usual ones of ShiViz and GoVector.
 */
import type { VectorClock } from "../clock/vector-clock.ts";
import { LabError } from "../contract/errors.ts";
import type { LogSyntax } from "../contract/transfer.ts";
import { listed } from "../text/listed.ts";
import { isRecord } from "../trace/detail.ts";
import { brokenPlace, parseJson } from "./json.ts";
import { type InputFile, type Place, type Problems, refusal } from "./problems.ts";
import type { Step } from "./steps.ts";
import { timeOf } from "./time.ts";

export interface LogOptions extends LogSyntax {
  /** Runs `work`, and returns false if it had to be stopped: a user's regular expression may never end. */
  readonly inTime: (work: () => void) => boolean;
}

/** One execution in one file. */
export interface Section {
  readonly label: string;
  /** Reads its events. */
  steps(problems: Problems): Step[];
}

const stampLine = String.raw`[ \t]*(?:(?<timestamp>\d+) )?(?<host>\S+)[ \t]+(?<clock>\{.*)`;
const eventFirst = String.raw`^(?<event>.+)\n+${stampLine}`;
const stampFirst = String.raw`^${stampLine}\n(?<event>.*)`;
const usualDelimiter = String.raw`^=== (?<trace>.*) ===[ \t]*$`;
const groups = ["host", "clock", "event"];
const matchesAtOnce = 1_000;
const executionsMax = 100;

export function sectionsOf(file: InputFile, options: LogOptions): Section[] {
  const { text } = file;
  const head = /^\s*(?=.*\(\?P?<clock>)(.*)\n(.*)\n/.exec(text.slice(0, 4_000));
  // Some logs have their first clock where the delimiter should be.
  const hasSecond = head !== null && !/\{\s*"/.test(head[2]!);
  const start = head === null ? 0 : head[0].length - (hasSecond ? 0 : head[2]!.length + 1);
  const given = options.pattern ?? head?.[1]!.trim();
  const pattern = given === undefined ? null : compiled(given, "pattern", groups);
  const delimiter = compiled(
    options.delimiter ?? ((hasSecond && head[2]!.trim()) || usualDelimiter),
    "delimiter",
    [],
  );

  const sections: Section[] = [];
  let [from, label] = [start, ""];
  const endAt = (to: number) => {
    const [part, place] = [text.slice(from, to), { file, offset: from }];
    if (part.trim() === "") return;
    if (sections.length === executionsMax)
      throw refusal(
        place,
        `the log has more than ${executionsMax} executions: check the delimiter, or split the file`,
      );
    sections.push({
      label,
      steps: (problems) =>
        stepsOf(matchesOf(pattern ?? usualPattern(part), part, place, options), part, place, problems),
    });
  };
  for (const match of matchesOf(delimiter, text.slice(start), { file, offset: start }, options)) {
    endAt(start + match.index);
    [from, label] = [start + match.index + match[0].length, match.groups?.["trace"]?.trim() ?? ""];
  }
  endAt(text.length);
  return sections;
}

const isStamp = (line: string) => /^(\d+ )?\S+\s+\{/.test(line.trim());

/** GoVector writes the clock above the description, ShiVector below it. The ends of the log tell which it is. */
function usualPattern(text: string): RegExp {
  const lines = text.trim();
  const [first = "", second = ""] = lines.split("\n", 2);
  const endsWithStamp = isStamp(lines.slice(lines.lastIndexOf("\n") + 1));
  const isEventFirst =
    !isStamp(first) && (endsWithStamp || (isStamp(second) && !lines.includes("}\nInitialization Complete")));
  return compiled(isEventFirst ? eventFirst : stampFirst, "pattern", groups);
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
  start: Place,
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

function stepsOf(matches: Iterable<RegExpExecArray>, text: string, start: Place, problems: Problems): Step[] {
  const placeAt = (index: number): Place => ({ file: start.file, offset: start.offset + index });
  const steps: Step[] = [];
  let reached = 0;
  const skipTo = (index: number) => {
    const skipped = text.slice(reached, index).search(/\S/);
    if (skipped !== -1)
      problems.add(placeAt(reached + skipped), "the text does not match the pattern and was left out");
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
    const at = timeOf(detail["timestamp"] ?? detail["date"] ?? "");
    steps.push({ host, text: event.trim(), at, clock, detail, place, causes: [] });
  }
  skipTo(text.length);
  return steps;
}

function clockOf(written: string, host: string, place: Place, problems: Problems): VectorClock | null {
  // A clock inside of a JSON string has its quotes escaped.
  const clock = parseJson(written.trim()) ?? parseJson(written.replaceAll('\\"', '"'));
  if (clock === undefined)
    problems.add(brokenPlace(written, place), "the clock is not valid JSON, so the event was left out");
  else if (
    !isRecord(clock) ||
    !Object.values(clock).every((count) => Number.isSafeInteger(count) && Number(count) >= 0)
  )
    problems.add(place, "the clock does not consist of hosts and whole numbers, so the event was left out");
  else if (!Object.hasOwn(clock, host))
    problems.add(place, "the clock has no entry for its own host, so the event was left out");
  else return clock as VectorClock;
  return null;
}
