/**
 * The jobs of the place Algorithm. They run a user's code, so only a thread or Web Worker of their own may call them.
 * The installed lab and the site use this one implementation, so the same seed gives the same run in both.
 */
import {
  type JobAnswer,
  type JobName,
  type JobParams,
  type JobResults,
} from "../../../contract/algorithm.ts";
import { LabError } from "../../../contract/errors.ts";
import { mistakeOf } from "../../../guard/types.ts";
import { parseScenario, ScenarioError } from "../../../scenario/parse.ts";
import { playByHand } from "../by-hand/play.ts";
import { choicesIn } from "../by-hand/scenario.ts";
import { endExploration, exploreOn } from "./exploring.ts";
import { type Job, type JobHost, jobOf } from "./prepare.ts";
import { huntSeeds, minimiseSeed, simulateRun } from "./runs.ts";

const stepByHand = (
  { algorithm, kind }: Job,
  { variant = {}, holdsAll, exact, steps }: JobParams<"algorithm.step">,
): JobResults["algorithm.step"] => playByHand(algorithm, kind, { variant, holdsAll, exact, steps });

/** A problem of the scenario is not a mistake in the code, so it is an answer of its own. */
function readSteps(
  _job: Job,
  { file, scenario: text }: JobParams<"algorithm.steps">,
): JobResults["algorithm.steps"] {
  try {
    const scenario = parseScenario(text, file);
    return { ...choicesIn(scenario), kind: scenario.cluster.kind! };
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof LabError) return { problem: error.message };
    throw error;
  }
}

const jobs: { readonly [Name in JobName]: (job: Job, params: JobParams<Name>) => JobResults[Name] } = {
  "algorithm.describe": ({ info }) => ({ info }),
  "algorithm.simulate": simulateRun,
  "algorithm.hunt": huntSeeds,
  "algorithm.minimise": minimiseSeed,
  "algorithm.explore": exploreOn,
  "algorithm.step": stepByHand,
  "algorithm.steps": readSteps,
};

/** Never throws: whatever a job throws is a mistake, with its line if it is a CodeError. */
export function answerJob<Name extends JobName>(
  name: Name,
  params: JobParams<Name>,
  host: JobHost,
): JobAnswer<Name> {
  if (name !== "algorithm.explore") endExploration();
  try {
    return jobs[name](jobOf(params.code, host), params);
  } catch (error) {
    return { mistake: mistakeOf(error) };
  }
}
