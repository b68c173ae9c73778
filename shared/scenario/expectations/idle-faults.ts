/**
 * Idle faults: names the faults of steps that tested nothing. A storm draws many faults, and some may miss. A fault
 * that somebody wrote is what the run is about, so no other fault makes up for it.
 */
import { type FaultCase, faultsIn, isOfPossibleWrite } from "../../trace/faults/cases.ts";
import type { RunRecord, RunVerdict } from "../run.types.ts";

/** One for each name. All faults of its action must be idle, and so must its repetitions. */
function idleByHand(faults: readonly FaultCase[], isIdle: (fault: FaultCase) => boolean): FaultCase[] {
  const written = faults.filter(({ action }) => action !== undefined);
  const busy = written.filter((fault) => !isIdle(fault));
  const idle = written.filter(
    (fault) => !busy.some(({ name, action }) => name === fault.name || action === fault.action),
  );
  return [...new Map(idle.map((fault) => [fault.name, fault])).values()];
}

function describeIdle({ name, kind, links, isUnused, impact, lost }: FaultCase): string {
  const fault = `The fault "${name}"`;
  if (lost?.some(isOfPossibleWrite))
    return `${fault} lost no answer to a known write, and the lab cannot tell whether the other requests wrote: name the write with "after"${impact === "idle" ? ', or give the fault "times" and more requests' : ""}.`;
  if (kind === "answers")
    return `${fault} lost no answer to a request that was carried out: check that "from" is the caller, "to" is the node that answers, and such a request is made meanwhile.`;
  if (impact === "moot") return `${fault} tested nothing, because the nodes never talk to each other.`;
  return isUnused
    ? `${fault} hit nothing, because the run never used its ${links.size > 0 ? "links" : "node"}: aim it elsewhere, or leave it out.`
    : `${fault} tested nothing: let it last longer, with requests under way.`;
}

/** A sentence for each fault that rules out a pass. A cut that only came at a quiet moment does not. */
export const misaimedFaults = (faults: readonly FaultCase[]): string[] =>
  idleByHand(
    faults,
    ({ impact, kind, isUnused }) => impact === "idle" && (isUnused || kind === "answers"),
  ).map(describeIdle);

/**
 * The warnings of a run that holds, or that ended early, as that of a test with only its own assertions does. Without a
 * check, the recording alone tells what was idle.
 */
export function idleFaultWarnings(record: RunRecord, { verdict, results, broken }: RunVerdict): string[] {
  if (verdict !== "holds" && broken === null) return [];
  const counted = Map.groupBy(
    results.flatMap(({ evidence }) => evidence?.faults ?? []),
    ({ name }) => name,
  );
  const isIdle = ({ name, impact }: FaultCase) =>
    counted.get(name)?.every(({ tested }) => tested === 0) ?? (impact === "idle" || impact === "moot");
  return idleByHand(faultsIn(record), isIdle).map(describeIdle);
}
