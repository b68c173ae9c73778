/**
 * The job that explores. An exploration takes longer than a job may, so it stays in the thread between the jobs of a
 * series. Any other job ends it, which frees its memory.
 */
import type { JobParams, JobResults } from "../../../contract/algorithm.ts";
import { minimisedToYaml } from "../../../scenario/write.ts";
import { chunkStatesAlone, exploreAlone } from "../explore/alone.ts";
import { type FoundBeyond, searchBeyond, searchesBeyond } from "../explore/beyond.ts";
import { Expander } from "../explore/expander.ts";
import { Exploration } from "../explore/exploration.ts";
import { outcomeOf, storyOfTrails, widthText } from "../explore/outcome.ts";
import { leastDetail } from "../search/model.ts";
import { rulesOf } from "../search/rules.ts";
import { type Job, scenarioOf } from "./prepare.ts";
import { simulateRun } from "./runs.ts";

type Params = JobParams<"algorithm.explore">;

const sliceMs = 500;
/** A browser ends a tab that takes much more. */
const bytesMax = 2 ** 29;

let current: ReturnType<typeof begin> | null = null;

export const endExploration = (): void => void (current = null);

function begin(job: Job, params: Params) {
  const { code, variant, bounds } = params;
  // This throws when the file hides state.
  simulateRun(job, { code, variant, seed: 1 });
  const rules = rulesOf(job.algorithm, scenarioOf(job, variant).scenario)!;
  const options = { bounds, detail: leastDetail(rules), bytesMax, chunkStates: chunkStatesAlone };
  return {
    key: JSON.stringify(params),
    rules,
    searches: [] as (FoundBeyond | null)[],
    exploration: new Exploration({ ...options, threads: 1, guesses: true }),
    expander: new Expander(rules, { self: 0, threads: 1 }),
  };
}

export function exploreOn(job: Job, params: Params): JobResults["algorithm.explore"] {
  const own = current?.key === JSON.stringify(params) ? current : begin(job, params);
  const { exploration, expander, rules, searches } = own;
  // It is of no use after an exception.
  endExploration();
  const untilMs = job.elapsedMs() + sliceMs;
  const nextSearch = () => (searches.at(-1) ? undefined : searchesBeyond(exploration)[searches.length]);
  const search = nextSearch();
  if (search === undefined) exploreAlone(exploration, expander, () => job.elapsedMs() < untilMs);
  else searches.push(searchBeyond(rules, search));
  const isOver = (exploration.end !== null && nextSearch() === undefined) || exploration.trails !== null;
  if (!isOver) current = own;
  const story = exploration.trails && storyOfTrails(expander, exploration.trails);
  const scenario = story ? minimisedToYaml(story) : (searches.at(-1)?.story ?? null);
  const ending = { ...rules, stop: "interrupted", searches, isConfirmed: scenario !== null } as const;
  const { verdict, sentences, states, depth, bounds } = outcomeOf(exploration, ending);
  return { isOver, verdict, sentences, states, depth, width: widthText(bounds), scenario };
}
