/**
 * The jobs of the place Algorithm. They run a user's code, so only a thread or Web Worker of their own may call them.
 * The installed lab and the site use this one implementation, so the same seed gives the same run in both.
 */
import {
  type JobAnswer,
  type JobName,
  type JobParams,
  type JobResults,
  mistakeOf,
} from "../../../contract/algorithm.ts";
import { messageOf } from "../../../text/phrases.ts";
import { readSteps, stepByHand } from "./by-hand.ts";
import { type Job, type JobHost, jobOf } from "./prepare.ts";
import { huntSeeds, minimiseSeed, simulateRun } from "./runs.ts";

const jobs: { readonly [Name in JobName]: (job: Job, params: JobParams<Name>) => JobResults[Name] } = {
  "algorithm.describe": ({ info }) => ({ info }),
  "algorithm.simulate": simulateRun,
  "algorithm.hunt": huntSeeds,
  "algorithm.minimise": minimiseSeed,
  "algorithm.step": stepByHand,
  "algorithm.steps": readSteps,
};

/** Never throws: whatever a job throws is a mistake, with its line if its sentence has one. */
export function answerJob<Name extends JobName>(
  name: Name,
  params: JobParams<Name>,
  host: JobHost,
): JobAnswer<Name> {
  const { code } = params;
  try {
    return jobs[name](jobOf(code, host), params);
  } catch (error) {
    return { mistake: mistakeOf(messageOf(error), code) };
  }
}
