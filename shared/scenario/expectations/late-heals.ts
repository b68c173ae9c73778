/**
 * Late heals: the warning of a pass in which no write followed the heal of any cut. Some bugs need such a write, as when
 * its acknowledgement is taken to cover what the cut has lost.
 */
import { isWrite } from "../../checks/evidence/touches.ts";
import { placedFaults } from "../../checks/recorded/faults.ts";
import { clientOf } from "../../kinds/dialects.ts";
import { type FaultCase, faultsIn } from "../../trace/faults/cases.ts";
import type { RunRecord, RunVerdict } from "../run.types.ts";
import type { Scenario } from "../schema.ts";
import { showsFailure } from "../verdict-events.ts";
import { historiesOf } from "../workload/history.ts";

const isCut = ({ kind }: FaultCase): boolean =>
  kind === "partition" || kind === "isolate" || kind === "one-way";

/**
 * Empty for a run without a check or without writes, and where no cut met any traffic. Empty also for a replay, which
 * has only the operations that one bug needs.
 */
export function lateHealWarnings(
  { load }: Scenario,
  record: RunRecord,
  { verdict, results }: RunVerdict,
): string[] {
  const isChecked = results.some(({ evidence }) => evidence !== undefined);
  if (verdict !== "holds" || !isChecked || load?.replay !== undefined || results.some(showsFailure))
    return [];
  const cuts = placedFaults(record, faultsIn(record).filter(isCut));
  if (cuts.every(({ impact }) => impact === "idle" || impact === "moot")) return [];
  const firstHeal = cuts.reduce((first, { to }) => Math.min(first, to), Infinity);
  const histories = historiesOf({ calls: record.calls, events: [] }, clientOf(record));
  const writes = histories.flatMap(([, history]) => history.filter(isWrite));
  if (writes.length === 0 || writes.some(({ invoked }) => invoked > firstHeal)) return [];
  return [
    "No write was made after a partition healed, and some bugs need such a write. Let the writes continue after a heal.",
  ];
}
