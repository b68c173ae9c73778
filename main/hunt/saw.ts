/** What a whole hunt has seen: the coverage of its batches, taken together. */
import { keptLabels, labelsMax, type Coverage } from "../../shared/simulation/coverage.ts";
import { HyperLogLog } from "../../shared/simulation/hyperloglog.ts";
import type { FinishedBatch } from "./ledger-file.ts";

export interface Saw extends Omit<Coverage, "states"> {
  readonly hasMoreLabels: boolean;
  /** An estimate of the number of different combinations of the nodes' states. */
  readonly states: number;
  /** The last seeds, and an estimate of the combinations that only they have reached. Null after a single batch. */
  readonly late: { readonly seeds: number; readonly states: number } | null;
}

/** The batches that hold at least this share of the seeds are the late ones. */
const lateShare = 1 / 4;

/** Null when no batch has coverage: the nodes run no algorithm, or an earlier version has written the ledger. */
export function sawIn(all: readonly FinishedBatch[]): Saw | null {
  const batches = all
    .flatMap(({ first, runs, saw }) => (saw === undefined ? [] : { first, runs, ...saw }))
    .toSorted((a, b) => a.first - b.first);
  const [one] = batches;
  if (one === undefined) return null;
  const sum = (of: (batch: (typeof batches)[number]) => number) =>
    batches.reduce((total, each) => total + of(each), 0);
  const labels = keptLabels(batches.flatMap((batch) => batch.labels));
  return {
    sometimes: one.sometimes.map(({ name }, at) => ({
      name,
      seeds: sum(({ sometimes }) => sometimes[at]?.seeds ?? 0),
    })),
    handlers: one.handlers,
    unreached: one.unreached.filter((name) => batches.every(({ unreached }) => unreached.includes(name))),
    labels: labels.slice(0, labelsMax),
    hasMoreLabels: labels.length > labelsMax,
    searchSteps: sum(({ searchSteps }) => searchSteps),
    ...statesIn(
      batches,
      sum(({ runs }) => runs),
    ),
  };
}

function statesIn(
  batches: readonly { readonly runs: number; readonly states: string }[],
  total: number,
): Pick<Saw, "states" | "late"> {
  const sketch = new HyperLogLog();
  let left = total;
  let early: { readonly left: number; readonly states: number } | undefined;
  for (const { runs, states } of batches) {
    if (left - runs < total * lateShare) early ??= { left, states: sketch.estimate };
    sketch.addAll(states);
    left -= runs;
  }
  const states = sketch.estimate;
  return {
    states,
    late: early!.left === total ? null : { seeds: early!.left, states: states - early!.states },
  };
}

/** For a batch of which some seeds count elsewhere: all that it has seen, with counts that cannot be too high. */
export const uncounted = (saw: Coverage): Coverage => ({
  ...saw,
  sometimes: saw.sometimes.map(({ name, seeds }) => ({ name, seeds: Math.min(1, seeds) })),
  searchSteps: 0,
});

/** The properties under `sometimes` that no seed has made true. */
export const neverTrue = (saw: Saw | null): string[] =>
  (saw?.sometimes ?? []).filter(({ seeds }) => seeds === 0).map(({ name }) => name);
