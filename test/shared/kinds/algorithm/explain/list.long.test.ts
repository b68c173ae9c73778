/** The lists of many failed runs of all wrong algorithms have a step in which the bug fires. It prints the figures. */
import { expect, it } from "vitest";
import { expectComplete } from "./replay.ts";
import { type Story, wrong, wrongNames } from "./wrong.ts";

const seedsMax = Number(process.env["SEEDS"] ?? 1_500);
const stormsMax = 20;
const minimisedMax = 3;

interface Measured {
  readonly name: string;
  readonly showsBug: boolean;
  readonly rows: number;
}

function measure(name: string): { whole: Measured[]; minimised: Measured[] } {
  const { told, shortest, saved } = wrong(name);
  const measured = ({ showsBug, open }: Story): Measured => ({ name, showsBug, rows: open.length });
  const whole: Measured[] = [];
  const minimised = [saved() ?? []].flat();
  for (let seed = 1; seed <= seedsMax && whole.length < stormsMax; seed++) {
    const storm = told(seed);
    if (storm !== null) whole.push(measured(storm));
    // Without a failed storm, the seed's search looks for a failure, which takes much longer.
    if (minimised.length < (storm === null ? 1 : minimisedMax))
      minimised.push(...[shortest(seed) ?? []].flat());
  }
  expect.soft(minimised, name).not.toEqual([]);
  minimised.forEach(expectComplete);
  return { whole, minimised: minimised.map(measured) };
}

function summarise(title: string, runs: readonly Measured[]): { share: number; median: number } {
  const missed = runs.filter(({ showsBug }) => !showsBug).map(({ name }) => name);
  const rows = runs.map((run) => run.rows).sort((a, b) => a - b);
  const median = rows[rows.length >> 1]!;
  console.log(JSON.stringify({ title, runs: runs.length, missed, median, most: rows.at(-1) }));
  return { share: 1 - missed.length / runs.length, median };
}

it(
  "the bug is among the open rows of every minimised run, and of 95 % of the others",
  { timeout: 3_600_000 },
  () => {
    const all = wrongNames.map(measure);
    const minimised = summarise(
      "minimised",
      all.flatMap((each) => each.minimised),
    );
    const whole = summarise(
      "not minimised",
      all.flatMap((each) => each.whole),
    );
    expect(minimised.share).toBe(1);
    expect(whole.share).toBeGreaterThanOrEqual(0.95);
    expect(Math.max(minimised.median, whole.median)).toBeLessThanOrEqual(40);
  },
);
