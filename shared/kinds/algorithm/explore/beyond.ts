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
import type { Exploration } from "./exploration.ts";

/** One for each setting of a search. */
const seeds = [1, 2, 3, 4, 5, 6];
/** In steps of the model. */
const effort = 30_000;
/** In simulated runs. */
const storyBudget = 200;

/** A failure that the simulator has confirmed. */
export interface FoundBeyond {
  readonly broken: string;
  readonly steps: number;
  /** The text of a scenario by hand. */
  readonly story: string;
}

/** The searches that the verdict needs. A user who sets a bound asks only about the runs within it. */
export const seedsBeyond = ({ end, given, givenUp }: Exploration): readonly number[] =>
  end === "finished" && isNoneSet(given) && givenUp.length > 0 ? seeds : [];

export function searchBeyond(rules: Rules, seed: number): FoundBeyond | null {
  const failing = new Searcher(rules).search(seed, undefined, effort)?.failing;
  if (failing === undefined) return null;
  const story = storyOf(failing, storyBudget);
  return story && { broken: failing.broken, steps: story.steps[1], story: minimisedToYaml(story.scenario) };
}
