/** Orders the lines of a log by the vector clocks in their fields. A line without a usable clock keeps its place in its lane. */
import type { VectorClock } from "../../../clock/vector-clock.ts";
import { isRecord } from "../../../events/detail.ts";
import type { Json } from "../../../events/event.ts";
import { type ClockEntry, isClock } from "../entries.ts";
import { parseJson } from "../json.ts";
import { stepsOf } from "../log-steps.ts";
import type { FileLocation, Problems } from "../problems.ts";
import type { ForeignStep } from "../steps.ts";
import type { LogLine } from "./line.ts";

/** A logger may write a clock as a text, or each of its counts. */
function valueOf({ clock }: LogLine): Json | undefined {
  const value = unquoted(clock);
  return isRecord(value)
    ? Object.fromEntries(Object.entries(value).map(([host, count]) => [host, unquoted(count)!]))
    : value;
}

const unquoted = (value: Json | undefined) =>
  typeof value === "string" ? (parseJson(value) ?? value) : value;

/** `steps` has one for each line. Null if no clock can be used. */
export function clockedSteps(
  lines: readonly LogLine[],
  steps: readonly ForeignStep[],
  problems: Problems,
): ForeignStep[] | null {
  const clocks = lines.map(valueOf);
  const hosts = new Set(clocks.values().flatMap((clock) => (isRecord(clock) ? Object.keys(clock) : [])));
  const hostOf = ({ node, service, instance, pid, label }: LogLine) =>
    [node, service, instance, label?.name, pid].find((name) => name !== undefined && hosts.has(name));
  const named = steps.map((step, index) => ({ ...step, host: hostOf(lines[index]!) ?? step.host }));
  const usable = named.map(({ host, place }, index) => usableClock(clocks[index], host, place, problems));
  if (usable.every((clock) => clock === null)) return null;
  for (const [index, { place }] of named.entries())
    if (clocks[index] === undefined)
      problems.add(
        place,
        "the line has no clock, so it is ordered only after the previous line of the same node",
      );
  return ordered(named, usable, problems);
}

function usableClock(
  clock: Json | undefined,
  host: string,
  place: FileLocation,
  problems: Problems,
): VectorClock | null {
  if (clock === undefined) return null;
  if (!isClock(clock))
    problems.add(
      place,
      'the clock was not used, because it is not an object of nodes and whole numbers, like {"shop": 2, "bank": 1}',
    );
  else if (!Object.hasOwn(clock, host))
    problems.add(place, "the clock was not used, because it has no entry for its own node");
  else return clock;
  return null;
}

function ordered(
  steps: readonly ForeignStep[],
  clocks: readonly (VectorClock | null)[],
  problems: Problems,
): ForeignStep[] {
  const entries: ClockEntry[] = [];
  const latest = new Map<string, ClockEntry>();
  const byPlace = new Map(steps.map((step) => [step.place, step]));
  /** By the place of an entry, or by a host for those before its first. */
  const followers = new Map<FileLocation | string, ForeignStep[]>();
  for (const [index, step] of steps.entries()) {
    const { host, text: description, at, detail, place } = step;
    const [clock, before] = [clocks[index]!, latest.get(host)];
    // Some programs count only their messages, and write the same clock on all lines between two of them.
    const isRepeated =
      before !== undefined &&
      before.description !== description &&
      JSON.stringify(before.clock) === JSON.stringify(clock);
    if (clock === null || isRepeated) {
      const leader = before?.stamp.place ?? host;
      if (!followers.has(leader)) followers.set(leader, []);
      followers.get(leader)!.push(step);
      continue;
    }
    entries.push({
      host,
      clock,
      description,
      detail,
      stamp: { text: Number.isNaN(at) ? "" : `${at}ms`, place },
    });
    latest.set(host, entries.at(-1)!);
  }
  const first = [...followers].flatMap(([leader, own]) => (typeof leader === "string" ? own : []));
  const rest = stepsOf([entries], false, problems).flatMap((step) => {
    const { request, key } = byPlace.get(step.place)!;
    const behind = (followers.get(step.place) ?? []).map((follower) => ({ ...follower, life: step.life! }));
    return [Object.assign(step, request && { request }, key && { key }), ...behind];
  });
  return [...first, ...rest];
}
