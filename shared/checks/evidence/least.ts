/**
 * The least evidence: what a history needs although its other gaps are allowed. Without it, the check could not have
 * failed, whatever the system did with its data.
 *
 * Nobody can add reads to a stored history, so one that merely ends with a write or a fault passes. Steps can be run
 * again, so their faults must have been tested too.
 */
import type { History, Operation } from "../types.ts";
import { observe } from "./evidence.ts";
import {
  isAnsweredRead,
  isVacuous,
  neverSucceeded,
  type Observed,
  shownIn,
  unreadAfterFaults,
  untestedFaults,
} from "./missing.ts";
import { hasSucceeded, isWrite, readsWrittenKey } from "./touches.ts";
import type { Circumstances } from "./types.ts";

const isAcknowledged = (operation: Operation): boolean => isWrite(operation) && hasSucceeded(operation);

/** Only reads of written keys count. One that overlaps the first write counts only if it shows a write, or competes with it, as a second cas does. */
function isReadAfterWrite({ history, answers }: Observed): boolean {
  const acknowledged = history.filter(isAcknowledged);
  if (acknowledged.length === 0) return true;
  const first = acknowledged.reduce((a, b) => (b.returned < a.returned ? b : a));
  const isOfWritten = readsWrittenKey(history);
  const reads = answers.filter(
    (each) => isAnsweredRead(each) && isOfWritten(each) && each.invoked !== first.invoked,
  );
  if (reads.some((read) => read.invoked > first.returned || isAcknowledged(read))) return true;
  const lastReturn = reads.reduce((last, { returned }) => Math.max(last, returned), -Infinity);
  return history
    .filter((each) => isWrite(each) && each.outcome !== "fail" && each.input !== null)
    .filter(({ invoked }) => invoked < lastReturn)
    .some(shownIn(reads));
}

/** Whether the gaps in the evidence are only warnings. */
export function mayPassWithGaps(model: string, history: History, circumstances: Circumstances): boolean {
  const { allowsGaps = false, isScript = false, isOneKey = false, missing = [] } = circumstances;
  if (!allowsGaps || missing.length > 0) return false;
  const observed = observe(model, history, circumstances);
  if (!observed.answers.some(isAnsweredRead)) return false;
  if (circumstances.seeksAnomaly === true) return !history.some(isWrite) || history.some(isAcknowledged);
  return (
    !isVacuous(observed) &&
    (isOneKey || neverSucceeded(observed).length === 0) &&
    isReadAfterWrite(observed) &&
    unreadAfterFaults(observed).length === 0 &&
    (!isScript || untestedFaults(observed).length === 0)
  );
}
