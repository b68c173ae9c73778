/**
 * The contest of reductions: which one is kept, and which gets the next new run.
 *
 * The search believes one failed run, so its smallest reduction may fail only now and then. It is therefore measured
 * against steadier and larger ones. Each is run until it misses. The first that never does is kept, or else the one
 * that has failed most often.
 */
import { haveOverlapped } from "./margins.ts";
import { fewOperations, type Seen } from "./operations.ts";
import type { Reduction } from "./reduction.ts";
import { delayed, type Searched, steadied } from "./steady.ts";

export interface Contender {
  readonly cut: Reduction;
  /** True when some run of it has failed, also one of the search. */
  readonly hasFailed: boolean;
  /** Its new runs, and those of them that have failed in the same way. */
  readonly rate: { readonly runs: number; readonly failed: number };
}

/** In the order in which they are preferred. `found`: what the search has seen to fail, the smallest last. */
export function rivalsOf(
  searched: Searched,
  found: readonly Reduction[],
  load: readonly Seen[],
): Reduction[] {
  const best = found.at(-1)!;
  const isRace = best.operations !== undefined && haveOverlapped(load);
  // If the operations fail one after the other too, no timing matters.
  const inTurn =
    isRace && load.length <= 3 * fewOperations ? [steadied(searched, best, load, "in-turn")] : [];
  const withDelay = best.delayMs === undefined ? delayed(searched, best) : best;
  // A larger plan without the delay may fail only because this machine is busy.
  const larger = found
    .slice(0, -1)
    .toReversed()
    .map((cut) => (best.delayMs !== undefined && cut.delayMs === undefined ? delayed(searched, cut) : cut));
  return [...new Set([...inTurn, ...(isRace ? [withDelay, best] : [best, withDelay]), ...larger])];
}

/** Laplace's rule, so that 2 of 2 counts for less than 5 of 5. */
const chanceOf = ({ rate }: Contender): number => (rate.failed + 1) / (rate.runs + 2);

/** The contender to keep if no more runs are made. One of them must have failed. */
export function leaderOf<Each extends Contender>(all: readonly Each[]): Each {
  const failing = all.filter(({ hasFailed }) => hasFailed);
  const measured = failing.filter(({ rate }) => rate.failed > 0);
  if (measured.length === 0) return failing[0]!;
  return measured.toSorted((a, b) => chanceOf(b) - chanceOf(a))[0]!;
}

/** Undefined when the contest is over. A contender needs `wanted` runs, and the budget has `left`. */
export function nextOf<Each extends Contender>(
  all: readonly Each[],
  wanted: number,
  left: number,
): Each | undefined {
  const missing = ({ rate }: Each) => wanted - rate.runs;
  const leader = leaderOf(all);
  // If one that has never failed misses at once, the leader must still get its runs.
  const isAffordable = (each: Each) => missing(each) <= left && (each.hasFailed || missing(leader) < left);
  const flawless = all.find((each) => each.rate.failed === each.rate.runs && isAffordable(each));
  const next = flawless ?? leader;
  return missing(next) > 0 && left > 0 ? next : undefined;
}
