/** The jobs that simulate: one run, the seeds of a hunt, and the minimising of a failure. */
import type { JobParams, JobResults, MinimisedRun, Unseen } from "../../../contract/algorithm.ts";
import { explainRun } from "../../../report/explained.ts";
import { withVerdicts } from "../../../scenario/verdict-events.ts";
import { huntsRarePaths, takesRarePaths } from "../../../scenario/rare-paths.ts";
import type { RunVerdict } from "../../../scenario/run.types.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { isMinimisedYaml, minimisedToYaml } from "../../../scenario/write.ts";
import { expand } from "../../../scenario/plan.ts";
import { minimise, type Sizes, sizesOf } from "../../../simulation/minimise.ts";
import { Lookout } from "../search/lookout.ts";
import { searcherOf } from "../search/searcher.ts";
import { type Story, storyOf } from "../search/story.ts";
import { wayOfFailing } from "../simulation/minimise.ts";
import { assertSameRun } from "../simulation/repeatable.ts";
import { simulate, simulateForWindow } from "../../../simulation/simulate.ts";
import type { SimulationResult } from "../../../simulation/types.ts";
import { type Job, scenarioOf } from "./prepare.ts";

const huntMs = 200;
const minimiseMs = 4_000;
const minimiseBudget = 2_000;
/** A job must end within 15 s. So a long search ends early on a slow machine, and its story has a small budget. */
const searchMs = 8_000;
const storyBudget = 500;

function play(job: Job, scenario: Scenario, seed: number): SimulationResult {
  const { algorithm, version } = job;
  const buggify = takesRarePaths(scenario);
  return simulateForWindow({ scenario, algorithm, seed, version, buggify, hasher: job.hasher() });
}

/** The same run as that of `lightcone simulate`. A user's code runs twice, which finds state that outlives a run. */
export function simulateRun(
  job: Job,
  { code, variant, scenario: given, seed }: JobParams<"algorithm.simulate">,
): JobResults["algorithm.simulate"] {
  const { text, scenario } = scenarioOf(job, variant, given);
  const atTop = job.algorithm.takePrinted?.() ?? [];
  const result = play(job, scenario, seed);
  const printed = [...atTop, ...(job.algorithm.takePrinted?.() ?? [])];
  const { verdict, record, traceSha256 } = result;
  if (typeof code !== "string" && verdict.broken === null)
    assertSameRun(job.algorithm, result, play(job, scenario, seed));
  const name = `${scenario.name}, seed ${seed}, simulated`;
  // The window explains any other run from its events, when somebody asks.
  const events = isMinimisedYaml(text)
    ? explainRun(record, verdict, true).events
    : withVerdicts(record, verdict);
  return { name, scenario: text, events, verdict, traceSha256, printed };
}

function judged({ algorithm, version }: Job, scenario: Scenario, seed: number): SimulationResult {
  const buggify = huntsRarePaths(scenario);
  return simulate({ scenario, algorithm, seed, version, buggify, hasher: null, keepEvents: "judged" });
}

const verdictOf = (job: Job, scenario: Scenario, seed: number): RunVerdict =>
  judged(job, scenario, seed).verdict;

export function huntSeeds(
  job: Job,
  { variant, from, to }: JobParams<"algorithm.hunt">,
): JobResults["algorithm.hunt"] {
  const { scenario } = scenarioOf(job, variant);
  const searcher = searcherOf(scenario, job.algorithm, () => job.elapsedMs() > searchMs);
  const lookout = new Lookout(job.algorithm);
  for (let last = from; ; last++) {
    const { verdict, record } = judged({ ...job, algorithm: lookout.algorithm }, scenario, last);
    if (verdict.verdict !== "holds") return { last, hasFailed: true };
    lookout.storm(record);
    const found = searcher?.search(last, lookout.visit);
    lookout.endSeed();
    const story = found && storyOf(found.failing, storyBudget);
    if (story) return { last, hasFailed: true, minimised: byHand(story, sizesOf(story.scenario)) };
    if (last >= to || job.elapsedMs() > huntMs) return { last, hasFailed: false, ...unseenBy(lookout) };
  }
}

function unseenBy({ coverage: { sometimes, unreached } }: Lookout): { unseen?: Unseen } {
  const unseen = {
    sometimes: sometimes.flatMap(({ name, seeds }) => (seeds === 0 ? name : [])),
    handlers: unreached,
  };
  return unseen.sometimes.length + unreached.length > 0 ? { unseen } : {};
}

const minimisedRun = (scenario: Scenario, before: Sizes, after: Sizes): MinimisedRun => ({
  scenario: minimisedToYaml(scenario),
  faults: [before.faults, after.faults],
  actions: [before.operations, after.operations],
});

const byHand = ({ scenario, steps }: Story, before: Sizes): MinimisedRun => ({
  ...minimisedRun(scenario, before, sizesOf(scenario)),
  steps,
});

/** The smaller run fails in the same way. */
export function minimiseSeed(
  job: Job,
  { variant, seed }: JobParams<"algorithm.minimise">,
): JobResults["algorithm.minimise"] {
  const { scenario } = scenarioOf(job, variant);
  const storm = play(job, scenario, seed);
  const story = searcherOf(scenario, job.algorithm, () => job.elapsedMs() > searchMs)?.story(
    seed,
    storm,
    storyBudget,
  );
  if (story) return byHand(story, sizesOf(expand(scenario, seed)));
  const verdict = verdictOf(job, scenario, seed);
  const way = wayOfFailing({ verdict });
  if (verdict.verdict !== "violated") return { scenario: null, faults: [0, 0], actions: [0, 0] };
  const small = minimise({
    scenario,
    seed,
    budget: minimiseBudget,
    fails: (candidate) => wayOfFailing({ verdict: verdictOf(job, candidate, seed) }) === way,
    eventsOf: (candidate) => play(job, candidate, seed).record.events,
    goOn: () => job.elapsedMs() < minimiseMs,
  });
  return minimisedRun(small.scenario, small.before, small.after);
}
