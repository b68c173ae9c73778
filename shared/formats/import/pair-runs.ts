/**
 * Decides which sections of logs belong to the same run.
 *
 * A position in a file says little, because a process may have missed a run. So sections are paired by their labels.
 * GoVector's labels are the dates at which each process started, and these differ a little within a run. Where the
 * labels do not settle it, the pairing is reported as a guess.
 */
import type { InputFile, FileLocation } from "./problems.ts";
import type { Section } from "./shiviz.ts";
import { dateOf } from "./time.ts";

export interface Part extends Section {
  /** The date in the label, or NaN. */
  readonly startedAt: number;
  /** The highest count of each host that has entries here. */
  readonly has: ReadonlyMap<string, number>;
  /** The highest count of each other host in the clocks. */
  readonly needs: ReadonlyMap<string, number>;
}

export interface Pairing {
  readonly parts: readonly Part[];
  readonly guess: { readonly place: FileLocation; readonly message: string } | null;
}

type Group = readonly Part[];

/** Processes that are started by hand for one run start within this time. */
const nearMs = 60_000;
/** No session has more nodes. */
export const partsMax = 256;
const advice = "to pair them otherwise, give the parts of a run the same label";

export function partOf(section: Section): Part {
  const [has, needs] = [new Map<string, number>(), new Map<string, number>()];
  for (const { host, clock } of section.entries)
    for (const [name, count] of Object.entries(clock)) raise(name === host ? has : needs, name, count);
  for (const [name, count] of needs) if (has.has(name) || count === 0) needs.delete(name);
  return {
    ...section,
    startedAt: dateOf(section.label.replace(/^(?:execution|run)\b[ #:]*/i, "")),
    has,
    needs,
  };
}

function raise(counts: Map<string, number>, host: string, count: number): void {
  counts.set(host, Math.max(count, counts.get(host) ?? 0));
}

const fileOf = ({ place }: Part) => place.file;
const guessed = (parts: Group, { place }: Part, message: string): Pairing => ({
  parts,
  guess: { place, message: `${message}; ${advice}` },
});

/** `parts` are in the order of the files. */
export function pairParts(parts: Group): Pairing[] {
  const files = [...Map.groupBy(parts, fileOf).values()];
  // A process that does not append has only its last run in its file, without a label.
  const loners = files.flatMap((own) => (own.length === 1 && own[0]!.label === "" ? own : []));
  if (loners.length === files.length) return [{ parts, guess: null }];
  const others = new Set(parts).difference(new Set(loners));
  const { dated = [], named = [] } = Object.groupBy(others, ({ startedAt }) =>
    Number.isNaN(startedAt) ? "named" : "dated",
  );
  const runs = [...byLabel(named), ...byDate(dated)];
  for (const loner of loners) {
    const index = runs.findLastIndex((run) => !clash(run.parts, [loner]));
    const joined = [...runs.at(index)!.parts, loner];
    const message =
      "the file has no executions, so it was added to the last execution that has none of the file's hosts";
    if (index === -1 && runs.length > 1) runs.push({ parts: [loner], guess: null });
    else
      runs.splice(
        index,
        1,
        runs.length === 1 ? { ...runs[0]!, parts: joined } : guessed(joined, loner, message),
      );
  }
  return runs;
}

/** What a run has only once: each host, and the file of a section that is not a single process's. */
const claimsOf = (part: Part): (string | InputFile)[] => [
  ...part.has.keys(),
  ...(part.has.size > 1 || part.label === "" ? [fileOf(part)] : []),
];

function clash(one: Group, other: Group): boolean {
  const claimed = new Set(one.flatMap(claimsOf));
  return other.some((part) => claimsOf(part).some((claim) => claimed.has(claim)));
}

/** For each part, how many earlier ones cannot be in its run. */
function positionsOf(parts: Group): Map<Part, number> {
  const counts = new Map<string | InputFile, number>();
  return new Map(
    parts.map((part) => {
      const position = claimsOf(part).reduce((most, claim) => Math.max(most, counts.get(claim) ?? 0), 0);
      for (const claim of claimsOf(part)) counts.set(claim, position + 1);
      return [part, position];
    }),
  );
}

function byLabel(parts: Group): Pairing[] {
  const files = [...Map.groupBy(parts, fileOf).values()];
  const labels = [...Map.groupBy(parts, ({ label }) => label).values()];
  const isSeveralFiles = (group: Group) => group.some((part) => fileOf(part) !== fileOf(group[0]!));
  if (files.length > 1 && !labels.some(isSeveralFiles)) {
    const message = "the files have no label in common, so their executions were paired by position";
    const groups = Map.groupBy(
      files.flatMap((own) => [...own.entries()]),
      ([position]) => position,
    );
    return [...groups.values()].map((group) => {
      const run = group.map(([, part]) => part);
      return groups.size > 1 && run.length > 1 ? guessed(run, run[1]!, message) : { parts: run, guess: null };
    });
  }
  const order = new Map(parts.map((part, index) => [part, index]));
  const runs = labels.flatMap((same) => {
    const positions = new Map(
      [...Map.groupBy(same, fileOf).values()].flatMap((own) => [...positionsOf(own)]),
    );
    const groups = [...Map.groupBy(same, (part) => positions.get(part)).values()];
    const isEven = groups.every(({ length }) => length === groups[0]!.length);
    const message = "the processes have different numbers of executions, which were paired by position";
    return groups.map((run): Pairing =>
      isEven ? { parts: run, guess: null } : guessed(run, run[0]!, message),
    );
  });
  return runs.sort((a, b) => order.get(a.parts[0]!)! - order.get(b.parts[0]!)!);
}

const startOf = (group: Group) =>
  group.reduce((least, { startedAt }) => Math.min(least, startedAt), Infinity);
const lastOf = (group: Group) => group.reduce((most, { startedAt }) => Math.max(most, startedAt), -Infinity);
const spreadOf = (group: Group) => lastOf(group) - startOf(group);

function byDate(unsorted: Group): Pairing[] {
  const parts = unsorted.toSorted((a, b) => a.startedAt - b.startedAt);
  const positions = positionsOf(parts);
  const inTurn = [...Map.groupBy(parts, (part) => positions.get(part)).values()];
  const near = clustersOf(parts);
  // If every process took part in every run, the positions are right also where the clocks of the machines differ.
  const isEven = inTurn.every(({ length }) => length === inTurn[0]!.length);
  const gain = unmetIn(near) - unmetIn(inTurn);
  const areClose = inTurn.length === 1 || inTurn.every((run) => spreadOf(run) <= nearMs);
  const runs = isEven && (gain > 0 || (gain === 0 && areClose)) ? inTurn : near;
  return withRestarts(
    runs.map((run, index) => {
      const pause = Math.min(
        startOf(run) - lastOf(runs[index - 1] ?? []),
        startOf(runs[index + 1] ?? []) - lastOf(run),
      );
      const spread = spreadOf(run);
      if (spread === 0 || (spread <= nearMs && 3 * spread <= pause)) return { parts: run, guess: null };
      const message = `the execution began ${Math.round(spread / 1_000)} s after "${run[0]!.label}", and was taken as a part of the same run`;
      return guessed(run, run.at(-1)!, message);
    }),
  );
}

/** The hosts of whose events the clocks know more than the group has. */
function unmetOf(group: Group): Map<string, number> {
  const [has, unmet] = [new Map<string, number>(), new Map<string, number>()];
  for (const part of group) for (const [host, count] of part.has) raise(has, host, count);
  for (const part of group)
    for (const [host, count] of part.needs) if (count > (has.get(host) ?? 0)) raise(unmet, host, count);
  return unmet;
}

const unmetIn = (groups: readonly Group[]) => groups.reduce((sum, group) => sum + unmetOf(group).size, 0);

/** Joins neighbours in time, the closest first. Those that are far apart join only if their clocks ask for it. */
function clustersOf(parts: Group): Group[] {
  const gapBefore = (index: number) => parts[index]!.startedAt - parts[index - 1]!.startedAt;
  const cuts = [...parts.keys()].slice(1).sort((a, b) => gapBefore(a) - gapBefore(b));
  const ends = parts.map((_, index) => index + 1);
  const starts = [0, ...parts.keys()];
  const isCut = parts.map(() => true);
  // A cut that stays is tried once more, because a later join may have brought the clock that asks for it.
  for (const cut of [...cuts, ...cuts]) {
    const [start, end] = [starts[cut]!, ends[cut]!];
    if (!isCut[cut] || end - start > partsMax) continue;
    const [before, after] = [parts.slice(start, cut), parts.slice(cut, end)];
    if (clash(before, after)) continue;
    if (gapBefore(cut) > nearMs && unmetIn([[...before, ...after]]) === unmetIn([before, after])) continue;
    [isCut[cut], ends[start], starts[end]] = [false, end, start];
  }
  return parts.flatMap((_, index) => (isCut[index] ? [parts.slice(index, ends[index])] : []));
}

/** A process that restarts begins a new section, while the others go on in theirs. */
function withRestarts(pairings: readonly Pairing[]): Pairing[] {
  const runs: Pairing[] = [];
  for (const pairing of pairings) {
    const before = runs.at(-1)?.parts ?? [];
    const absent = [...unmetOf(pairing.parts)].filter(
      ([host]) => !pairing.parts.some(({ has }) => has.has(host)),
    );
    const goesOn = ([host, count]: readonly [string, number]) =>
      before.some(({ has }) => (has.get(host) ?? 0) >= count);
    if (absent.length === 0 || !absent.every(goesOn)) runs.push(pairing);
    else {
      const message =
        "the clocks of this execution include processes that began earlier, so it was taken as a restart within their run";
      runs[runs.length - 1] = {
        parts: [...before, ...pairing.parts],
        guess: { place: pairing.parts[0]!.place, message },
      };
    }
  }
  return runs;
}
