/**
 * Looks beyond the bounds that an exploration has chosen by itself, with a few of a hunt's searches.
 *
 * Paxos without a disk fails with two proposals and a crash. Breadth first, that lies past the budget, while a search
 * gets there at once. Seeds and effort are fixed, so the result is the same on each machine.
 */
import { minimisedToYaml } from "../../../scenario/write.ts";
import type { Rules } from "../search/rules.ts";
import { Searcher } from "../search/searcher.ts";
import { storyOf } from "../search/story.ts";
import { isNoneSet } from "./bounds.ts";
import type { CutRuns, Exploration } from "./exploration.ts";
import { stuckCutRun, stuckRandomRun } from "./played-out.ts";

/** One for each setting of a search. */
const seeds = [1, 2, 3, 4, 5, 6];
/** Each of these plays some runs to their ends instead. */
const seedsOfEnds = [7, 8, 9, 10, 11, 12];
/** In steps of the model. */
const effort = 30_000;
/** In simulated runs. */
const storyBudget = 200;

/** A seed, or runs to play to their ends. */
export type Search = number | CutRuns;

/** A failure that the simulator has confirmed. */
export interface FoundBeyond {
  readonly broken: string;
  readonly steps: number;
  /** The text of a scenario by hand. */
  readonly story: string;
}

/** Whether `atEnd` has held where runs ended, while bounds that the user has not set have cut others. */
export const playsCutRuns = ({ given, finished, evidence }: Exploration): boolean =>
  isNoneSet(given) &&
  evidence.held.size + evidence.heldLast.size > 0 &&
  finished.every(({ cut, needs }) => cut.length > 0 && needs.length === 0);

/** The searches that the verdict needs. A user who sets a bound asks only about the runs within it. */
export function searchesBeyond(exploration: Exploration): readonly Search[] {
  const { end, given, givenUp, cutRuns } = exploration;
  if (end !== "finished" || !isNoneSet(given)) return [];
  return [
    ...(givenUp.length > 0 ? seeds : []),
    ...(playsCutRuns(exploration) ? [...cutRuns, ...seedsOfEnds] : []),
  ];
}

export function searchBeyond(rules: Rules, search: Search): FoundBeyond | null {
  if (typeof search !== "number" || seedsOfEnds.includes(search)) {
    const stuck = typeof search === "number" ? stuckRandomRun(rules, search) : stuckCutRun(rules, search);
    return (
      stuck && {
        broken: stuck.broken,
        steps: stuck.scenario.steps.length,
        story: minimisedToYaml(stuck.scenario),
      }
    );
  }
  const failing = new Searcher(rules).search(search, undefined, effort)?.failing;
  if (failing === undefined) return null;
  const story = storyOf(failing, storyBudget);
  return story && { broken: failing.broken, steps: story.steps[1], story: minimisedToYaml(story.scenario) };
}
