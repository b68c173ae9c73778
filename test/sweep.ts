/**
 * Sweeps: tests that repeat one check over many seeds or examples. The gate runs a sample of each, and
 * `npm run test:sweeps` runs all cases.
 *
 * A case that records a past bug is never part of a sweep: it always runs. Store its small input, because a seed gives
 * another case once its generator changes. A count of what the cases must show is above 0 in the sample too.
 *
 * A test file that imports this module is in both its own suite and `sweeps` (./suites.ts). A helper must not import it.
 */

const isSample = process.env["SWEEPS"] === "sample";

/** A number of cases, or a least count of what they must show. The sample is a tenth unless it is given. */
export const sweep = (whole: number, sample = Math.ceil(whole / 10)): number => (isSample ? sample : whole);

/** The sample is the first cases, so put the quick and telling ones in front. */
export const sweepOver = <const Case>(cases: readonly Case[], sample = 1): Case[] =>
  cases.slice(0, sweep(cases.length, sample));

/** The seeds from 1 to `last`. */
export const sweepSeeds = (last: number, sample?: number): number[] =>
  Array.from({ length: sweep(last, sample) }, (_, index) => index + 1);
