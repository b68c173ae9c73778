/**
 * Idle faults: names the faults of steps that tested nothing. A storm draws many faults, and some may miss. A fault
 * that somebody wrote is what the run is about, so no other fault makes up for it. A pass in which all have missed
 * gets a warning too.
 */
import { noFaultTested } from "../../checks/evidence/faults.ts";
import { detailOf } from "../../events/typed.ts";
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

/**
 * A sentence for each fault that rules out a pass. A cut that only came at a quiet moment does not. Nor does the loss
 * of a share of the answers in a replay, whose few answers may all get through by chance.
 */
export function misaimedFaults(faults: readonly FaultCase[], isReplay = false): string[] {
  const mustLose = ({ kind, event }: FaultCase) =>
    kind === "answers" && !(isReplay && (detailOf(event, "lose-answers").share ?? 1) < 1);
  return idleByHand(faults, (fault) => fault.impact === "idle" && (fault.isUnused || mustLose(fault))).map(
    describeIdle,
  );
}

/** Tells whether a fault has tested nothing. Without a check, the recording alone tells that. */
function idlenessIn({ results }: RunVerdict): (fault: FaultCase) => boolean {
  const counted = Map.groupBy(
    results.flatMap(({ evidence }) => evidence?.faults ?? []),
    ({ name }) => name,
  );
  return ({ name, impact }) =>
    counted.get(name)?.every(({ tested }) => tested === 0) ?? (impact === "idle" || impact === "moot");
}

/** True for a run that holds, and has had faults of which none has tested anything. */
export const isUntestedPass = (faults: readonly FaultCase[], verdict: RunVerdict): boolean =>
  verdict.verdict === "holds" && faults.length > 0 && faults.every(idlenessIn(verdict));

function describeUntested(faults: readonly FaultCase[]): string {
  if (faults.some(({ lost }) => lost?.some(isOfPossibleWrite)))
    return 'No fault tested anything, as far as the lab can tell: it lost no answer to a known write. Name the write with "after" in a "lose-answers" of your own.';
  return faults.some(({ impact }) => impact === "moot")
    ? "No fault tested anything, because the nodes never talk to each other."
    : noFaultTested;
}

/** The warnings of a run that holds, or that ended early, as that of a test with only its own assertions does. */
export function idleFaultWarnings(record: RunRecord, verdict: RunVerdict): string[] {
  if (verdict.verdict !== "holds" && verdict.broken === null) return [];
  const faults = faultsIn(record);
  const named = idleByHand(faults, idlenessIn(verdict)).map(describeIdle);
  const hasUnnamed = faults.some(({ action }) => action === undefined);
  return hasUnnamed && isUntestedPass(faults, verdict) ? [describeUntested(faults), ...named] : named;
}
