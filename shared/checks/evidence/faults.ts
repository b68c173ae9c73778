/** Which faults have tested something, and when the last of them had healed. */
import { isWrite, keysReadBy } from "./touches.ts";
import type { FaultInterval, History } from "../types.ts";
import type { Circumstances } from "./types.ts";
import { lowerBound } from "../../trace/event-log.ts";

/** The warning of a pass whose faults have all missed. */
export const noFaultTested =
  "No fault tested anything, so the run could not reveal a bug that needs a fault.";

/** The end of the last fault that has ended. A setting, or a fault of one moment, does not heal. */
export const healedAt = (faults: readonly FaultInterval[]): number =>
  faults.reduce(
    (latest, { kind, from, to, isSetting }) =>
      Number.isFinite(to) && !isSetting && (kind !== "other" || to > from) ? Math.max(latest, to) : latest,
    -Infinity,
  );

/**
 * A fault has tested something if a write had begun by its end, so that there was something to lose, and if it met
 * an operation. A crash also tests what survives it, which any later read shows, or a look into the nodes.
 * Where the recording knows the impact of a fault, that decides. In a replay, any later read is enough: a hunt has kept
 * the fault for what it does to the operations after it.
 */
export function testedFaults(
  history: History,
  faults: readonly FaultInterval[],
  { seesNodes = false, isReplay = false }: Circumstances,
): FaultInterval[] {
  if (faults.length === 0) return [];
  const writes = history.filter(isWrite);
  const firstWrite =
    writes.length === 0 ? -Infinity : (writes.find(({ outcome }) => outcome !== "fail")?.invoked ?? Infinity);
  const lastRead = history.findLast((each) => each.outcome === "ok" && keysReadBy(each).length > 0);
  const meets = meetingIn(history);
  return faults.filter((fault) => {
    if (fault.impact !== undefined) return fault.impact === "hit";
    if (firstWrite > fault.to && !isReplay) return false;
    const lasts = isReplay || fault.kind === "crash" || fault.kind === "other";
    return meets(fault) || (lasts && (seesNodes || (lastRead?.invoked ?? -Infinity) > fault.from));
  });
}

/** Whether an operation was under way during a fault. One without an answer counts only where it began. */
function meetingIn(history: History): (fault: FaultInterval) => boolean {
  let latest = -Infinity;
  const reach = history.map(
    ({ invoked, returned }) => (latest = Math.max(latest, Number.isFinite(returned) ? returned : invoked)),
  );
  return ({ from, to }) => {
    const begun = lowerBound(history, ({ invoked }) => invoked < to);
    return begun > 0 && reach[begun - 1]! > from;
  };
}
