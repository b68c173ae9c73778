/**
 * Sweeps: tests that repeat one check over many seeds or examples. `npm test` runs a sample of each, and
 * `npm run test:sweeps` runs all cases, as every other way to run a test does.
 *
 * A test file that imports this module is in both suites (./suites.ts). A helper must not import it. `.ci/run` runs it
 * only in `sweeps`, which uses the time that the tests of processes spend waiting. So give its tests no timeout.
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
