/**
 * Weak replays: the warnings of a replay that has passed, but may have missed its bug. Fixed code can give the same run,
 * so the verdict stays.
 */
import { isRetry } from "../../../checks/evidence/final-reads.ts";
import { hasSucceeded, isWrite } from "../../../checks/evidence/touches.ts";
import { faultsIn } from "../../../trace/faults/cases.ts";
import type { RunRecord, RunVerdict } from "../../../scenario/run.types.ts";
import { historiesOf } from "../../../scenario/workload/history.ts";
import { systemClient } from "./client.ts";

export function weakReplayWarnings(record: RunRecord, { verdict }: Pick<RunVerdict, "verdict">): string[] {
  if (!record.isReplay || verdict !== "holds") return [];
  const writes = historiesOf(record, systemClient(record))
    .flatMap(([, history]) => history)
    .filter((each) => isWrite(each) && !isRetry(each));
  const losses = faultsIn(record).filter(({ kind }) => kind === "answers");
  // A write that lost its answer was carried out, whatever its client was told.
  const hasWritten = writes.some(hasSucceeded) || losses.some(({ impact }) => impact === "hit");
  // Without a fault to explain that, the run would be unknown.
  if (writes.length > 0 && !hasWritten)
    return [
      "Each replayed write failed during a fault. That is right only if the system must refuse writes then.",
    ];
  return losses
    .filter(({ impact, action }) => impact === "idle" && action === undefined)
    .map(({ name }) => `The fault "${name}" hit no write, so this run may have missed the bug.`);
}
