/** The jobs of Step by hand. */
import type { JobParams, JobResults } from "../../../contract/algorithm.ts";
import { LabError } from "../../../contract/errors.ts";
import { parseScenario, ScenarioError } from "../../../scenario/parse.ts";
import { playByHand } from "../by-hand/play.ts";
import { choicesIn } from "../by-hand/scenario.ts";
import type { Job } from "./prepare.ts";

export const stepByHand = (
  { algorithm, kind }: Job,
  { variant = {}, holdsAll, steps }: JobParams<"algorithm.step">,
): JobResults["algorithm.step"] => playByHand(algorithm, kind, { variant, holdsAll, steps });

/** A problem of the scenario is not a mistake in the code, so it is an answer of its own. */
export function readSteps(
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
