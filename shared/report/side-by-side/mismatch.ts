/**
 * Whether the simulation of a recording's own setting resembles the recording. If it does not, every other column looks
 * better or worse than the recording for a reason that is not its setting.
 */
import type { Figures } from "../../trace/impact/figures.ts";
import { describeMs, describePercent, percentFrom } from "../../trace/impact/table.ts";

const factorMax = 1.5;
/** Simulated nodes take no CPU time, and one stall of a real machine sets the p99 of a short phase. */
const noiseMs = 500;

/** The same phase, or the whole run, in the recording and under each seed. */
export interface Compared {
  /** "in phase 3". */
  readonly where: string;
  readonly recorded: Figures;
  readonly simulated: readonly Figures[];
}

interface Difference {
  readonly size: number;
  readonly words: string;
}

/** By how much the larger exceeds what the factor and its noise allow. */
const excess = (a: number, b: number, noise: number): number =>
  Math.max(a, b) - factorMax * Math.min(a, b) - noise;

/** Of the seed that is nearest to the recording. Empty if one resembles it, or if it lies between the seeds. */
function nearest(
  recorded: number,
  seeds: readonly (Difference & { readonly value: number })[],
): Difference[] {
  const isAmong = seeds.some(({ value }) => value < recorded) && seeds.some(({ value }) => value > recorded);
  return isAmong || seeds.some(({ size }) => size <= 0)
    ? []
    : seeds.toSorted((a, b) => a.size - b.size).slice(0, 1);
}

/** The noise of a count is twice its square root. */
function ofFailures({ where, recorded, simulated }: Compared): Difference[] {
  const seeds = simulated
    .filter(({ requests }) => requests > 0)
    .map((seed) => {
      const value = (seed.failed * recorded.requests) / seed.requests;
      return {
        value,
        size: excess(recorded.failed, value, 2 * Math.sqrt(Math.max(recorded.failed, value))),
        words: `${where}, ${describePercent(recorded)} failed in the recording and ${describePercent(seed)} in the simulation`,
      };
    });
  return nearest(recorded.failed, seeds);
}

function ofLatencies({ where, recorded, simulated }: Compared): Difference[] {
  if (recorded.requests < percentFrom) return [];
  return (["reads", "writes"] as const).flatMap((kind) => {
    const ms = recorded[kind]?.p99Ms;
    if (ms === undefined) return [];
    const seeds = simulated
      .flatMap((seed) => seed[kind]?.p99Ms ?? [])
      .map((value) => ({
        value,
        size: Math.abs(ms - value) > noiseMs ? excess(ms, value, 0) : 0,
        words: `${where}, the p99 of ${kind} was ${describeMs(ms)} in the recording and ${describeMs(value)} in the simulation`,
      }));
    return nearest(ms, seeds);
  });
}

/** The largest difference in failures, and that in latency. The whole run counts only if no phase has one. */
export function differencesIn(phases: readonly Compared[], whole: Compared): string[] {
  return [ofFailures, ofLatencies].flatMap((find) => {
    const found = phases.flatMap(find);
    return (found.length > 0 ? found : find(whole)).sort((a, b) => b.size - a.size)[0]?.words ?? [];
  });
}
