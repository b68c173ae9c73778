/** Reads logs that have no messages: plain text, logfmt and JSON Lines. Vector clocks give their order, or else it is inferred. */
import { asKey } from "../../../ids.ts";
import { text } from "../../../events/detail.ts";
import { dayOf, midnightOf, writtenTime } from "../date.ts";
import type { Problems } from "../problems.ts";
import { bytesOf, eventBytes, type MemoryBudget } from "../room.ts";
import type { Draft } from "../settle.ts";
import { draftsOf } from "../steps.ts";
import { type Stamp, timeOf, timesOf } from "../time.ts";
import { clockedSteps } from "./clocks.ts";
import { placed, type PlacedLine } from "./lanes.ts";
import type { LogLine } from "./line.ts";
import { clockInWords } from "./lines.ts";
import { inferredSteps, type LineStep, requestChooser } from "./requests.ts";

/** A line may be a receive and a send. */
const bytesOfLine = ({ words, detail, clock }: LogLine) =>
  3 * eventBytes + bytesOf(words) + bytesOf(detail) + bytesOf(clock);

/** `sources` has the lines of each file. */
export function plainDrafts(
  sources: readonly Iterator<LogLine, unknown>[],
  room: MemoryBudget,
  problems: Problems,
): Draft[] {
  const lines = placed(room.take(sources, bytesOfLine, problems), problems);
  if (lines.length === 0) return [];
  const [times, requestOf] = [timesOfLines(lines, problems), requestChooser(lines)];
  const steps = lines.map(({ line, host, words, process }): LineStep => {
    const { place, detail } = line;
    const [request, key] = [requestOf(line.requests), text(detail["key"])];
    const step = { host, process, text: words, at: times.get(line)!, clock: null, detail, place, causes: [] };
    return { ...step, ...(request && { request }), ...(key && { key: asKey(key) }) };
  });
  const clocked = clockedSteps(
    lines.map(({ line }) => line),
    steps,
    problems,
  );
  if (clocked !== null) return draftsOf(clocked);
  for (const { line, host, words } of lines) {
    if (line.text === "")
      problems.add(line.place, "the line has no time, so no arrow leads to it or from it");
    if (typeof line.detail[host] === "number" || (clockInWords.test(words) && words.includes(`"${host}"`)))
      problems.add(
        line.place,
        "the line seems to have a vector clock, which was not used: give a pattern with the groups host, clock and event",
      );
  }
  return draftsOf(inferredSteps([...Map.groupBy(steps, ({ place }) => place.file).values()], problems));
}

function timesOfLines(lines: readonly PlacedLine[], problems: Problems): Map<LogLine, number> {
  const files = Map.groupBy(lines, ({ line }) => line.place.file).values();
  const lanes = files.flatMap((own) => Map.groupBy(own, ({ host }) => host).values()).toArray();
  const firsts = lanes.map(([first]) => timeOf(first!.line.text));
  const known = firsts.find((at) => at > 1e12);
  const stamps = lanes.map((lane, number) =>
    lane.map(({ line: { text: written, place, order } }): Stamp => {
      const stamp = { text: written, place, ...(order && { order }) };
      return known !== undefined && Number.isNaN(firsts[number]) ? withYear(stamp, known, problems) : stamp;
    }),
  );
  const advice =
    "to remove the ambiguity, give a pattern with a group named day, month or year around the date's first number";
  const times = timesOf(stamps, advice, problems).flat();
  return new Map(lanes.flat().map(({ line }, index) => [line, times[index]!]));
}

const yearMs = 365.2425 * 86_400_000;

/** Syslog writes no year. Beside a log that has one, it gets the year that puts it closest to the time `known`. */
function withYear(stamp: Stamp, known: number, problems: Problems): Stamp {
  const time = writtenTime(stamp.text);
  const day = time && dayOf(time.date, "month");
  if (day === null || day.year !== null) return stamp;
  const year = 1970 + Math.round((known - midnightOf(day, 1970)) / yearMs);
  problems.add(
    stamp.place,
    "the time has no year, so the year was taken from the other lines; without a zone it was read as UTC",
  );
  return { ...stamp, text: `${midnightOf(day, year) + time!.ms}ms` };
}
