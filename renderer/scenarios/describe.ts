/** Texts for runs, verdicts and hunts. */
import type { HuntState, ScenarioInfo, ScenarioRunState, World } from "../../shared/contract/studio.ts";
import type { ExpectationResult, RunVerdict } from "../../shared/scenario/run.types.ts";
import { capitalised } from "../../shared/text/phrases.ts";
import { groupedCount, plural } from "../base/format.ts";

const worldLabels: Record<World, string> = {
  simulated: "simulated",
  real: "on real processes",
  recorded: "recorded on real servers",
};

/** "simulated, seed 3". A recording has no seed that would repeat it. */
export const describeWorld = ({ world, seed }: ScenarioRunState): string =>
  world === "recorded" ? worldLabels[world] : `${worldLabels[world]}, seed ${seed}`;

export const verdictTitles: Record<ExpectationResult["verdict"], string> = {
  holds: "Holds",
  violated: "Violated",
  unknown: "Unknown",
};

/** "All 4 expectations hold.", or how many do not. */
export function describeVerdict({ results, broken, reachedEnd }: RunVerdict): string {
  if (broken !== null)
    return `${reachedEnd ? "Found after the last step" : "The run ended early"}: ${broken}`;
  const count = (verdict: ExpectationResult["verdict"]) =>
    results.filter((result) => result.verdict === verdict).length;
  const [violated, unknown, of] = [
    count("violated"),
    count("unknown"),
    plural(results.length, "expectation"),
  ];
  if (violated + unknown === 0) {
    if (results.length === 1) return "The one expectation holds.";
    return results.length === 2 ? "Both expectations hold." : `All ${of} hold.`;
  }
  const parts = [
    ...(violated > 0 ? [`${groupedCount(violated)} of ${of} ${violated === 1 ? "is" : "are"} violated`] : []),
    ...(unknown > 0 ? [`${groupedCount(unknown)} of ${of} cannot be decided`] : []),
  ];
  return `${parts.join(", ")}.`;
}

/** "Step 2 of 5: kill A". Before the first step, it says what is being prepared. */
export function describeProgress({ progress, world }: Pick<ScenarioRunState, "progress" | "world">): string {
  const { step, of, words } = progress;
  if (step === 0) return world === "real" ? `${capitalised(words)}, as real processes` : capitalised(words);
  return `Step ${step} of ${of}: ${words}`;
}

/** Why the typed text is not a seed; null when it is a seed. */
export function seedProblem(text: string): string | null {
  const isWhole = /^\d+$/.test(text.trim()) && Number.isSafeInteger(Number(text));
  return isWhole ? null : "A seed is a whole number from 0 to 9007199254740991.";
}

/** Why a hunt over these seeds cannot start; null when it can. */
export function rangeProblem(from: string, to: string): string | null {
  const problem = seedProblem(from) ?? seedProblem(to);
  if (problem !== null) return problem;
  return Number(from) > Number(to) ? "The first seed is greater than the last: swap them." : null;
}

/** "1 240 of 10 000 seeds, 310 seeds/s, about 28 s left". */
export function describeHunt({ from, to, done, seedsPerSecond, status, opened }: HuntState): string {
  const all = to - from + 1;
  const rate = `${plural(Math.round(seedsPerSecond), "seed")}/s`;
  const tried = `${groupedCount(done)} of ${plural(all, "seed")}`;
  if (opened !== undefined) return tried;
  if (status !== "running" || seedsPerSecond === 0) return `${tried}, ${rate}`;
  if (done >= all) return `${tried}, ${rate}, minimising the failures`;
  return `${tried}, ${rate}, about ${leftText((all - done) / seedsPerSecond)} left`;
}

/** The remaining time, rounded for people: 8 s, 12 min, 3 h. */
export function leftText(seconds: number): string {
  if (seconds < 90) return `${Math.max(1, Math.round(seconds))} s`;
  const minutes = seconds / 60;
  return minutes < 90 ? `${Math.round(minutes)} min` : `${groupedCount(minutes / 60)} h`;
}

export interface RarePath {
  readonly path: string;
  readonly runs: number;
  /** Share of the finished runs. */
  readonly share: number;
}

/** The rare paths that the runs reached, the rarest first. */
export function rarestFirst({ reached, done }: Pick<HuntState, "reached" | "done">): readonly RarePath[] {
  return Object.entries(reached)
    .map(([path, runs]) => ({ path, runs, share: done === 0 ? 0 : runs / done }))
    .toSorted((a, b) => a.runs - b.runs || (a.path < b.path ? -1 : 1));
}

/** 0.02 %, 3 %, 100 %. */
export function shareText(share: number): string {
  const percent = share * 100;
  return `${percent < 1 ? Number(percent.toPrecision(1)) : Math.round(percent)}\u202f%`;
}

const place = ({ lesson }: ScenarioInfo) => lesson ?? Number.POSITIVE_INFINITY;

/** Lessons in their order, and then the other scenarios by name. */
export function inOrder(scenarios: readonly ScenarioInfo[]): readonly ScenarioInfo[] {
  return scenarios.toSorted((a, b) =>
    place(a) === place(b) ? (a.name < b.name ? -1 : 1) : place(a) - place(b),
  );
}

/** The next lesson that can be played. Null after the last one, and for a scenario that is not a lesson. */
export function lessonAfter(scenarios: readonly ScenarioInfo[], id: string): ScenarioInfo | null {
  const lessons = scenarios.filter(({ lesson, error }) => lesson !== null && error === null);
  const index = lessons.findIndex((each) => each.id === id);
  return index === -1 ? null : (lessons[index + 1] ?? null);
}

/** The folder for a person's own scenarios. It is in the lab's data directory, beside the folder of the sessions. */
export function scenarioFolder(sessionPath: string): string {
  const separator = sessionPath.includes("\\") ? "\\" : "/";
  return [...sessionPath.split(separator).slice(0, -2), "scenarios"].join(separator);
}
