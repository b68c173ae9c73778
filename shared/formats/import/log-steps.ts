/** Turns the entries of one run into steps: in the lives and the program order of each host, with times and causes. */
import { importDetail } from "../../trace/imported/imported.ts";
import { addCauses, type Life } from "./clock-causes.ts";
import { countIn, type ClockEntry } from "./entries.ts";
import { livesOf } from "./lives.ts";
import type { Problems } from "./problems.ts";
import type { ForeignStep } from "./steps.ts";
import { timesOf } from "./time.ts";

const countOf = ({ clock, host }: ClockEntry) => countIn(clock, host);
const contentOf = ({ description, clock, stamp }: ClockEntry) =>
  JSON.stringify([description, clock, stamp.text]);
const dateAdvice =
  "to remove the ambiguity, put a group named day, month or year around the date's first number in the pattern";

/**
 * A host that has entries in several of `starts` was started once for each. `isAppended`: GoVector has appended the run
 * to its files, and then it does not write the first event of a process.
 */
export function stepsOf(
  starts: readonly (readonly ClockEntry[])[],
  isAppended: boolean,
  problems: Problems,
): ForeignStep[] {
  const byHost = starts.flatMap((entries) => [...Map.groupBy(entries, ({ host }) => host).values()]);
  const hosts = [...Map.groupBy(byHost, ([first]) => first!.host)].map(([host, parts]) => {
    const lives = parts.flatMap((entries) => livesOf(entries, { countOf, contentOf }));
    const sorted = lives.map((life) => byCount(life, problems));
    findGaps(sorted, Number(isAppended), problems);
    return { host, lives: sorted };
  });
  const stamps = hosts.map(({ lives }) => lives.flat().map(({ stamp }) => stamp));
  const times = timesOf(stamps, dateAdvice, problems);
  const lanes = new Map(
    hosts.map(({ host, lives }, index) => [host, laneOf(lives, times[index]!, problems)]),
  );
  addCauses(lanes, problems);
  return [...lanes.values()].flat(2);
}

function byCount(life: ClockEntry[], problems: Problems): ClockEntry[] {
  life.sort((a, b) => countOf(a) - countOf(b));
  return life.filter((entry, index) => {
    const before = life[index - 1];
    if (before === undefined || countOf(before) < countOf(entry)) return true;
    const isCopy = contentOf(entry) === contentOf(before);
    problems.add(
      entry.stamp.place,
      isCopy
        ? "the event is in the log twice and was kept once"
        : "the host has used this number before; if the log has several executions, give their delimiter",
    );
    return !isCopy;
  });
}

/** `times` has one number for each entry. */
function laneOf(
  lives: readonly (readonly ClockEntry[])[],
  times: readonly number[],
  problems: Problems,
): Life[] {
  let position = 0;
  const timed = lives.map((entries) => ({
    entries,
    times: times.slice(position, (position += entries.length)),
  }));
  const isInOneFile = new Set(lives.map(([first]) => first!.stamp.place.file)).size === 1;
  const hasTimes = timed.every((life) => !Number.isNaN(life.times[0]));
  if (hasTimes && !isInOneFile) timed.sort((a, b) => a.times[0]! - b.times[0]!);
  return timed.map(({ entries, times: own }, number) => {
    const steps = entries.map(({ host, description: text, clock, detail, stamp: { place } }, index) => {
      return { host, life: number + 1, text, at: own[index]!, clock, detail, place, causes: [] };
    });
    if (number === 0) return steps;
    const first = steps[0]!;
    if (isInOneFile || own[0]! >= timed[number - 1]!.times.at(-1)!)
      problems.add(
        first.place,
        "the host's counter starts over, so it was taken to have restarted; its messages show only where a receiver's clock rises. If the log has several executions, give their delimiter",
      );
    else {
      const why = `Several files have a host ${first.host}, and nothing shows that one began after the other had ended.`;
      first.detail = { ...first.detail, [importDetail.guessedOrder]: why };
      problems.add(
        first.place,
        "another file has a host of the same name, so this host was assumed to be the same process after a restart: if they are two processes, rename one",
      );
    }
    return steps;
  });
}

/** A restarted host may jump up to a count of an earlier life, because others tell it of that count. */
function findGaps(lives: readonly (readonly ClockEntry[])[], unwritten: number, problems: Problems): void {
  let highest = unwritten;
  for (const entry of lives.flat()) {
    if (countOf(entry) > highest + 1)
      problems.add(entry.stamp.place, "events of the host are missing before this one");
    highest = Math.max(highest, countOf(entry));
  }
}
