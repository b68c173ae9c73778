/**
 * Idle faults: names the faults of steps that tested nothing. A storm draws many faults, and some may miss. A fault
 * that somebody wrote is what the run is about, so no other fault makes up for it. A pass in which all have missed
 * gets a warning too.
 */
import { noFaultTested } from "../../checks/evidence/faults.ts";
import { detailOf } from "../../events/typed.ts";
import { type FaultCase, faultsIn, isOfNoOp, mayHaveWritten } from "../../trace/faults/cases.ts";
import type { RunRecord, RunVerdict } from "../run.types.ts";
import type { Plan } from "../schema.ts";

/** One for each name. All faults of its action must be idle, and so must its repetitions. */
function idleByHand(faults: readonly FaultCase[], isIdle: (fault: FaultCase) => boolean): FaultCase[] {
  const written = faults.filter(({ action }) => action !== undefined);
  const busy = written.filter((fault) => !isIdle(fault));
  const idle = written.filter(
    (fault) => !busy.some(({ name, action }) => name === fault.name || action === fault.action),
  );
  return [...new Map(idle.map((fault) => [fault.name, fault])).values()];
}

const hasAwaitLoss = (plan: Plan | undefined): boolean =>
  plan !== undefined && [plan, ...plan.faults].some(({ awaitLoss }) => awaitLoss !== undefined);

function describeMissedLoss({ name, event, action }: FaultCase, plan: Plan | undefined): string {
  const fact = `The fault "${name}" lost no response to a request that was carried out`;
  const renamed =
    detailOf(event, "lose-answers").writes === undefined
      ? ""
      : ' If the application now makes a different write, name it in "writes".';
  if (action !== undefined)
    return `${fact}: check that "from" is the caller, "to" is the node that responds, and such a request is made during the fault.${renamed}`;
  if (hasAwaitLoss(plan))
    return `${fact}: check that the run still makes a matching request and that it succeeds, or hunt again.${renamed}`;
  return `${fact}: add "awaitLoss: 10s" under "planned", so that the fault waits for its request. Otherwise, check that the run still makes a matching request, or hunt again.${renamed}`;
}

function describeIdle(idle: FaultCase, plan?: Plan): string {
  const { name, kind, links, isUnused, impact, lost } = idle;
  const fault = `The fault "${name}"`;
  if (lost?.some(mayHaveWritten))
    return `${fault} lost no response to a known write, and the lab cannot tell whether the other requests wrote: name the write with "after"${impact === "idle" ? ', or give the fault "times" and more requests' : ""}.`;
  if (lost?.some(isOfNoOp))
    return `${fault} tested no write, because the ${detailOf(lost.find(isOfNoOp), "answer-lost").request} that lost its response changed nothing: name the write that you mean with "after".`;
  if (kind === "answers") return describeMissedLoss(idle, plan);
  if (impact === "moot") return `${fault} tested nothing, because the nodes never talk to each other.`;
  return isUnused
    ? `${fault} hit nothing, because the run never used its ${links.size > 0 ? "links" : "node"}: aim it elsewhere, or leave it out.`
    : `${fault} tested nothing: let it last longer, with requests in flight.`;
}

/**
 * The losses of answers, if all have missed. A replay was kept for what they hit, so no other fault makes up for them.
 * In a storm any other fault does, and only no-ops need advice of their own.
 */
function missedLosses(faults: readonly FaultCase[], isReplay: boolean): FaultCase[] {
  const losses = faults.filter(({ kind }) => kind === "answers");
  if (!(isReplay ? losses : faults).every(({ impact }) => impact === "idle")) return [];
  return isReplay ? losses : losses.filter(({ lost }) => lost?.some(isOfNoOp));
}

/**
 * A sentence for each fault that rules out a pass. A cut that only came at a quiet moment does not. Nor does the loss
 * of a share of the answers in a replay, if another loss has hit.
 */
export function misaimedFaults(faults: readonly FaultCase[], isReplay = false, plan?: Plan): string[] {
  const mustLose = ({ kind, event }: FaultCase) =>
    kind === "answers" && !(isReplay && (detailOf(event, "lose-answers").share ?? 1) < 1);
  const written = idleByHand(
    faults,
    (fault) => fault.impact === "idle" && (fault.isUnused || mustLose(fault)),
  );
  return [...new Set([...written, ...missedLosses(faults, isReplay)])].map((each) =>
    describeIdle(each, plan),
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
  if (faults.some(({ lost }) => lost?.some(mayHaveWritten)))
    return 'No fault tested anything, as far as the lab can tell: it lost no response to a known write. Name the write with "after" in a "lose-answers" of your own.';
  return faults.some(({ impact }) => impact === "moot")
    ? "No fault tested anything, because the nodes never talk to each other."
    : noFaultTested;
}

/** The warnings of a run that holds, or that ended early, as that of a test with only its own assertions does. */
export function idleFaultWarnings(record: RunRecord, verdict: RunVerdict): string[] {
  if (verdict.verdict !== "holds" && verdict.broken === null) return [];
  const faults = faultsIn(record);
  const named = idleByHand(faults, idlenessIn(verdict)).map((each) => describeIdle(each));
  const hasUnnamed = faults.some(({ action }) => action === undefined);
  return hasUnnamed && isUntestedPass(faults, verdict) ? [describeUntested(faults), ...named] : named;
}
