/**
 * What a hunt of an algorithm does beside its storms. Every seed has its storm, so a seed gives the run that it always
 * gave. Some seeds also have a search, and a few a long one: short searches try many swarms, and long ones get deep.
 *
 * A search belongs to one seed. Guidance across seeds would make the result depend on the order in which workers
 * finish. The multiples are those of primes, so that 2, 4, 8 or 10 shards get equal shares. What handlers did is
 * remembered between searches, but effort is counted in steps, so that changes only the time.
 */
import type { RunVerdict } from "../../../scenario/run.types.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import type { SimulationResult } from "../../../simulation/types.ts";
import { shippedAlgorithm } from "../shipped.ts";
import type { LoadedAlgorithm } from "../types.ts";
import { follow } from "./follow.ts";
import { type Model, withModel } from "./model.ts";
import { needsOf } from "./needs.ts";
import { stepsIn } from "./recorded.ts";
import { replayed } from "./replay.ts";
import { type Rules, rulesOf } from "./rules.ts";
import { search, type SearchOptions } from "./search.ts";
import { type Failing, type Story, storyOf } from "./story.ts";
import { SearchCache } from "./cache.ts";
import { mistake, Verdicts } from "./verdicts.ts";

/** The effort of the seeds that these numbers divide. They are made of primes, so that shards get equal shares. */
const efforts = [
  [13 * 7 * 11, 500_000],
  [13 * 7, 150_000],
  [13, 5_000],
] as const;

/** Without a property under `always`, a search can find only a mistake in a handler. */
function effortOf({ always }: Rules, seed: number): number {
  return efforts.slice(always.length === 0 ? -1 : 0).find(([divisor]) => seed % divisor === 0)?.[1] ?? 0;
}

/** After so many calls of handlers, what is remembered of them takes a few hundred MB, and is dropped. */
const callsMax = 100_000;

export interface SearchFailure {
  readonly strategy: string;
  /** That of the simulator on the steps that were found. Its first result is the broken one. */
  readonly verdict: RunVerdict;
  /** The index of the broken expectation in the hunt's scenario. Null for a mistake in a handler. */
  readonly expectation: number | null;
  readonly failing: Failing;
}

export class Searcher {
  readonly #rules: Rules;
  readonly #isTimeUp: (() => boolean) | undefined;
  #cache: SearchCache | null = null;

  constructor(rules: Rules, isTimeUp?: () => boolean) {
    this.#isTimeUp = isTimeUp;
    this.#rules = rules;
  }

  /** Null when the seed has no search, or when that finds nothing. */
  search(
    seed: number,
    visit?: SearchOptions<unknown>["visit"],
    effort = effortOf(this.#rules, seed),
  ): SearchFailure | null {
    if (effort === 0) return null;
    const confirm: SearchOptions<SearchFailure>["confirm"] = ({ strategy, ...failing }) => {
      const verdict = replayed(failing.model, failing.steps, failing.broken)?.result.verdict;
      if (verdict === undefined) return null;
      const at = this.#rules.scenario.expect.findIndex(
        (each) => "always" in each && each.always.name === failing.broken,
      );
      return { strategy, verdict, expectation: at === -1 ? null : at, failing };
    };
    return withModel(this.#rules, seed, (model) =>
      search(this.#cacheOf(model), { seed, effort, visit, confirm, isTimeUp: this.#isTimeUp }),
    );
  }

  /** That of the search before, if its model is the same. */
  #cacheOf(model: Model): SearchCache {
    const old = this.#cache?.model;
    const isSame = old?.detail.seed === model.detail.seed && old.detail.hasTime === model.detail.hasTime;
    if (!isSame || old.reactions.calls > callsMax) this.#cache = new SearchCache(model);
    return this.#cache!;
  }

  /**
   * The story of a seed that has failed. `storm` is its simulated run, with all events. Null when single steps cannot
   * tell it: the property is one under `atEnd`, or the failure depends on the storm's own times or random numbers.
   */
  story(seed: number, storm: SimulationResult, budget: number): Story | null {
    if (storm.verdict.results.some(({ verdict }) => verdict === "violated"))
      return this.#followed(seed, storm, (failing) => storyOf(failing, budget));
    const found = this.search(seed);
    return found && storyOf(found.failing, budget);
  }

  /** What the failure of a seed's storm needs (./needs.ts). `storm` is called only if single steps may tell it. */
  needs(seed: number, expectation: number | null, storm: () => SimulationResult): string[] | null {
    const expected = this.#rules.scenario.expect[expectation ?? -1];
    return expected !== undefined && "always" in expected ? this.#followed(seed, storm(), needsOf) : null;
  }

  /** Null when the model does not fail as the storm did. */
  #followed<Result>(
    seed: number,
    storm: SimulationResult,
    tell: (failing: Failing) => Result,
  ): Result | null {
    const at = storm.verdict.results.findIndex(({ verdict }) => verdict === "violated");
    const expected = this.#rules.scenario.expect[at];
    const broken = expected === undefined ? mistake : "always" in expected ? expected.always.name : null;
    if (broken === null) return null;
    return withModel(this.#rules, seed, (model) => {
      const followed = follow(model, new Verdicts(this.#rules), stepsIn(model, storm.record.events));
      return followed.broken === broken ? tell({ model, steps: followed.steps, broken }) : null;
    });
  }
}

/** Null unless the scenario asks for a search. `loaded` is the user's file that it names. */
export function searcherOf(
  scenario: Scenario,
  loaded: LoadedAlgorithm | undefined,
  isTimeUp?: () => boolean,
): Searcher | null {
  const algorithm = loaded ?? shippedAlgorithm(scenario.cluster.kind);
  const rules = algorithm && rulesOf(algorithm, scenario);
  return rules ? new Searcher(rules, isTimeUp) : null;
}
