/**
 * One search of a hunt: many short walks. Each draws a strategy and a swarm, and most go on from a state that an earlier
 * one has reached first (./archive.ts). Seed and effort determine a search, so cores and shards do not change it.
 */
import { type Draw, drawFrom } from "../../../draw.ts";
import { Archive } from "./archive.ts";
import type { View } from "./cells.ts";
import type { State } from "./model.ts";
import type { Failing } from "./story.ts";
import { shares, strategies } from "./strategies.ts";
import { swarmOf } from "./swarm.ts";
import type { SearchCache } from "./cache.ts";
import { firstPlace, type Place, stepsOf, Walk } from "./walk.ts";

interface Found extends Failing {
  readonly strategy: string;
}

export interface SearchOptions<Result> {
  readonly seed: number;
  /** In steps of the model. A step with a large state counts as several. */
  readonly effort: number;
  /** Decides whether what was found counts. The search goes on after null. */
  readonly confirm: (found: Found) => Result | null;
  /** Ends the search early, where a job has only so much time. */
  readonly isTimeUp?: (() => boolean) | undefined;
  /** Sees the state after each step. */
  readonly visit?: ((state: State) => void) | undefined;
}

/**
 * What all walks of a search have in common. Each suits other bugs, so the seeds take them in turn: by chance, one might
 * not come up for a long time.
 */
const settings: readonly { readonly view: View; readonly hasKills: boolean; readonly decay: number }[] = [
  { view: "all", hasKills: false, decay: 0.7 },
  { view: "label", hasKills: false, decay: 0.8 },
  { view: "label", hasKills: true, decay: 0.5 },
  { view: "label", hasKills: false, decay: 0.55 },
  { view: "disk", hasKills: false, decay: 0.7 },
  { view: "disk", hasKills: true, decay: 0.6 },
];

/** The share of walks that begin at the first state. */
const freshShare = 0.03;
/** Longer paths are not gone on from. */
const lengthMax = 300;
const charactersPerStep = 1_000;
/** A search ends when so many walks in a row have met nothing new. */
const idleWalksMax = 500;
const confirmationsMax = 5;

class Search<Result> {
  readonly #cache: SearchCache;
  readonly #options: SearchOptions<Result>;
  readonly #draw: Draw;
  readonly #view: View;
  readonly #hasKills: boolean;
  readonly #archive: Archive;
  #spent = 0;
  #confirmations = 0;
  #result: Result | null = null;

  constructor(cache: SearchCache, options: SearchOptions<Result>) {
    const { view, hasKills, decay } = settings[options.seed % settings.length]!;
    this.#draw = drawFrom(options.seed);
    this.#cache = cache;
    this.#options = options;
    this.#view = view;
    this.#hasKills = hasKills;
    this.#archive = new Archive(decay);
  }

  run(): Result | null {
    for (let idle = 0; idle < idleWalksMax && this.#spent < this.#options.effort;) {
      const { size } = this.#archive;
      this.#walk();
      if (this.#result !== null || this.#confirmations >= confirmationsMax || this.#options.isTimeUp?.())
        break;
      idle = this.#archive.size > size ? 0 : idle + 1;
    }
    return this.#result;
  }

  #walk(): void {
    const [{ model }, draw] = [this.#cache, this.#draw];
    const strategy = draw.weighted(shares);
    const isFresh = this.#archive.size === 0 || draw.chance(freshShare);
    const from = isFresh ? firstPlace(model) : this.#archive.next(draw);
    if (isFresh && !this.#holds(from, strategy)) return;
    const swarm = swarmOf(model.rules, this.#hasKills, draw);
    const walk = new Walk(model, draw, swarm, from, (place, before) => this.#visit(place, before, strategy));
    while (!walk.isOver && walk.takeOneOf(model.betrayals(walk.state)));
    strategies[strategy](walk);
  }

  /** False when a property is broken. */
  #visit(place: Place, before: State, strategy: string): boolean {
    const { state } = place;
    const { last, locals } = state;
    this.#spent += 1;
    this.#options.visit?.(state);
    if (last === null) return true;
    const { node, seen } = last.next;
    const old = before.locals[node]!.seen;
    if (old === locals[node]!.seen && !last.isMistake) return true;
    if (!this.#holds(place, strategy)) return false;
    this.#spent += Math.floor(seen.json.length / charactersPerStep) * 10;
    if (place.length <= lengthMax)
      this.#archive.offer(place, this.#cache.cellOf(state, this.#view), this.#cache.moveOf(old, last));
    return true;
  }

  #holds(place: Place, strategy: string): boolean {
    const { model, verdicts } = this.#cache;
    const broken = verdicts.brokenIn(place.state);
    if (broken === null) return true;
    this.#confirmations += 1;
    this.#result = this.#options.confirm({ model, steps: stepsOf(place), broken, strategy });
    return false;
  }
}

/** Throws NeedsDetail. */
export const search = <Result>(cache: SearchCache, options: SearchOptions<Result>): Result | null =>
  new Search(cache, options).run();
