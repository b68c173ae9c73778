/** What the clients of a recording really saw, for the column that stands beside the simulated ones. */
import type { MeasuredRun } from "../../../contract/experiment.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { showsSimulation } from "../../../simulation/network.ts";
import { describeConditions, withoutHeadline } from "../../../trace/conditions.ts";
import { OutlineFold } from "../../../trace/outline/fold.ts";
import { figuresOfFold } from "../../../trace/outline/run-figures.ts";

/** Undefined for the recording of a simulation, which has measured nothing. */
export function measuredIn(pages: Iterable<readonly RecordedEvent[]>): MeasuredRun | undefined {
  let fold: OutlineFold | undefined;
  for (const page of pages) {
    if (fold === undefined && page.some(showsSimulation)) return undefined;
    (fold ??= new OutlineFold(page[0]!)).take(page);
  }
  if (fold === undefined) return undefined;
  const { conditions, sums } = fold.chart();
  const firstMs = sums.marks.reduce((first, { at }) => Math.min(first, at), Infinity) - sums.origin;
  // A lab starts in slow motion, which does not matter if it was over before the first request.
  const differences = withoutHeadline(conditions).filter(
    ({ kind, periods }) =>
      kind === "skipped" || (kind === "slow" && periods.some(({ to }) => (to ?? Infinity) > firstMs)),
  );
  return { ...figuresOfFold(fold), conditions: describeConditions(differences) };
}
