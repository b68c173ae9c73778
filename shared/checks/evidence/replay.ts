/**
 * The evidence of a replay: a few fixed operations and faults, which a hunt has seen fail.
 *
 * A replay is kept as a test, and must pass once the bug is fixed. It cannot run longer or faster, and it lacks most of
 * what the whole load did. So a gap that only more operations could close does not make it unknown. It still needs a
 * fault that hit, a write that succeeded, nodes that have recovered, and answers to its final reads.
 */
import type { FaultInterval, History, Operation } from "../types.ts";
import { isRetry } from "./final-reads.ts";
import { hasSucceeded, isWrite } from "./touches.ts";

/** A user's workload has thrown `lab.refused`, which is a proper answer. */
export const isOwnRefusal = ({ access, error }: Operation): boolean =>
  access !== undefined && error === "refused";

/** False for a system that has taken none of its writes. */
export const takesWrites = (history: History): boolean =>
  !history.some(isWrite) || history.some((each) => isWrite(each) && hasSucceeded(each));

/**
 * Whether a correct system may fail all these attempts at one kind of operation. A fault may hit the only one. And a
 * refusal may be right each time, if the replay has left out what the operation needs.
 */
export function mayFailInReplay(
  attempts: History,
  history: History,
  faults: readonly FaultInterval[],
): boolean {
  const followsFault = (attempt: Operation) =>
    !isRetry(attempt) && !attempt.isFinal && faults.some(({ from }) => from < attempt.returned);
  return takesWrites(history) && attempts.every((each) => isOwnRefusal(each) || followsFault(each));
}

/**
 * Whether these faults explain that no replayed write succeeded. A write that lost its response was carried out, whatever
 * its client was told. And the fix of a bug may be to refuse writes during a fault, as in a minority partition.
 */
export function explainsFailures(faults: ReadonlySet<FaultInterval>, writes: History): boolean {
  const isDuringFault = ({ invoked }: Operation): boolean =>
    faults.values().some(({ from, to }) => from < invoked && invoked < to);
  return (
    faults.values().some(({ caught, impact }) => caught !== undefined && impact === "hit") ||
    writes.every(isDuringFault)
  );
}
