/** What the runs of a hunt have checked, so that a hunt without a failure says what it has shown. */
import { isFault } from "../../shared/faults/table.ts";
import type { RunVerdict } from "../../shared/scenario/run.types.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import type { HuntChecks } from "../../shared/text/hunt-checks.ts";
import type { FinishedBatch } from "./ledger-file.ts";

const repairs: ReadonlySet<string> = new Set(["heal", "resume", "restart", "end-rule"]);

/** What all runs of a scenario have in common. `verdict` is that of a run that has reached its end. */
export function checksOf(
  { storm, steps, planned }: Scenario,
  { results }: RunVerdict,
): FinishedBatch["checks"] {
  const actions = [...steps.flatMap((step) => step.do), ...(planned?.faults ?? []).map((fault) => fault.do)];
  const fixed = actions.flatMap((action) =>
    isFault(action) && !repairs.has(action.name) ? action.name : [],
  );
  return {
    expectations: [...new Set(results.map(({ words }) => words))],
    randomFaults: planned === undefined ? [...new Set(storm?.faults)] : [],
    fixedFaults: [...new Set(fixed)],
  };
}

const nothing: HuntChecks = { runs: 0, operations: 0, expectations: [], randomFaults: [], fixedFaults: [] };

/** A batch of an earlier version adds nothing. */
export function withBatch(
  sum: HuntChecks | undefined,
  { runs, operations, checks }: FinishedBatch,
): HuntChecks | undefined {
  if (operations === undefined) return sum;
  const before = sum ?? nothing;
  return { ...before, ...checks, runs: before.runs + runs, operations: before.operations + operations };
}

export const checksIn = (batches: readonly FinishedBatch[]): HuntChecks | undefined =>
  batches.reduce<HuntChecks | undefined>(withBatch, undefined);
