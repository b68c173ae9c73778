/** The expectation `check`, for every kind of node: the history under a model, with the evidence that the run gives. */
import { checkModel, type ModelName } from "../../checks/check-model.ts";
import { verdictsOf } from "../../checks/describe.ts";
import { evidenceOf } from "../../checks/evidence/evidence.ts";
import type { Circumstances } from "../../checks/evidence/types.ts";
import type { History, ModelOptions, Verdict } from "../../checks/types.ts";
import { messageOf } from "../../text/phrases.ts";
import { resultFieldsOf } from "../../trace/proof.ts";
import { workloadOfModel } from "../../workloads/all.ts";
import type { DataType } from "../../workloads/types.ts";
import type { ExpectationResult } from "../run.types.ts";
import { formatDuration } from "../../text/settings/phrases.ts";
import { catchUpMs, finalReadersOf } from "../workload/final-readers.ts";
import { placedFaults } from "../../checks/recorded/faults.ts";
import { checkedType, checksIn, isWaiver } from "../workload/named.ts";
import { historyFor, historyOf } from "../workload/history.ts";
import { misaimedFaults } from "./idle-faults.ts";
import { nameOfCall } from "./clients.ts";
import { asResult, type Judge, perSubject, result, type Subject, withNotes } from "./subject.ts";
import { inShort } from "../../checks/value.ts";
import { mixTypes } from "../../workloads/mix.ts";
import { mayLackCalm } from "./standstills.ts";
import type { Check } from "../schema/expectations.ts";

const faultsOf = perSubject(({ record, faults }) => placedFaults(record, faults));

/** A load that waits for slow servers may end before it has drawn some operation of its mix. */
function neverSent(
  { scenario: { load, cluster }, record, client, dialect }: Subject,
  type: DataType,
): string[] {
  if (load === undefined || load.replay || client.own !== undefined || !client.realTime) return [];
  const sent = new Set(record.calls.map(({ call }) => nameOfCall(call, dialect)));
  const mixed = Object.entries(load.workload === undefined ? load.mix : {})
    .filter(([name, weight = 0]) => weight > 0 && mixTypes[name as keyof typeof mixTypes] === type)
    .flatMap(([name]) => (name === "get" || name === "read" ? [] : name));
  // With a load of no length, only the steps call a user's operations.
  const wanted = type === "own" && load.for > 0 ? cluster.workload!.functions : mixed;
  return wanted
    .filter((name) => sent.size > 0 && !sent.has(name))
    .map((name) => `No ${name} was sent, so that kind of operation was not tested: let the load run longer.`);
}

function circumstancesOf(
  history: History,
  type: DataType,
  subject: Subject,
  more: readonly string[] = [],
): Circumstances {
  const { scenario, record, dialect, client } = subject;
  const faults = faultsOf(subject);
  const types = checksIn(scenario.expect).map(checkedType);
  const others = [...new Set(types)]
    .filter((other) => other !== type)
    .map((other) => historyOf({ calls: record.calls, events: [] }, client, other));
  const judged = new Set([history, ...others].flat().map(({ invoked }) => invoked));
  const leftOut = record.calls
    .filter(({ invoked }) => !judged.has(invoked))
    .map(({ call }) => nameOfCall(call, dialect));
  // An operator's faults are requests, and not acts of the lab.
  const hasOperator = record.calls.some(({ call }) => call.request.kind === "steer");
  const isCalm = scenario.storm !== undefined && faults.length === 0 && !hasOperator && more.length === 0;
  const isReplay = scenario.load?.replay !== undefined;
  const missing = [
    ...more,
    ...(dialect.gaps?.(history, subject).missing ?? []),
    ...(scenario.cluster.system === undefined
      ? []
      : misaimedFaults(subject.faults, isReplay, scenario.planned)),
    ...neverSent(subject, type),
    ...(isCalm ? ["No fault took place: give the storm more time."] : []),
    ...(record.ending?.unready ? [`${record.ending.unready} So the final reads prove nothing.`] : []),
  ];
  const isScript = isPlainSteps(subject);
  return {
    faults,
    nodes: record.ending?.nodes,
    others,
    leftOut,
    missing,
    allowsGaps: isScript,
    isScript,
    isReplay,
  };
}

/** True when the user wrote every request and every fault, so that Lightcone drives nothing. */
const isPlainSteps = ({ scenario: { load, storm, planned }, client }: Subject): boolean =>
  (load ?? storm ?? planned ?? client.own) === undefined;

/** True when final reads were due, and the run ended before it had made them. */
export const isCutShort = ({ scenario, record, client }: Subject): boolean =>
  record.ending === undefined && finalReadersOf(scenario, client).length > 0;

/** Never throws. */
export function checkRun(
  model: ModelName,
  history: History,
  subject: Subject,
  options: ModelOptions & Pick<Circumstances, "missing" | "seeksAnomaly">,
): Verdict {
  const { unknown, refuted } = verdictsOf(model, history.length);
  const { type, isEventual, reads } = workloadOfModel(model);
  // In a file, such an answer may be a mistake of the recorder. Here it is one of the node.
  const malformed = history.find(
    ({ f, output }) => f === "read" && output !== null && reads?.fits(output) === false,
  );
  if (malformed !== undefined) {
    const summary = `${malformed.node} answered a read with ${inShort(malformed.output)}, which is not ${reads!.words}.`;
    const evidence = evidenceOf(model, history, circumstancesOf(history, type, subject));
    return { ...refuted({ summary, proof: [malformed], why: [] }), evidence };
  }
  const isEarly = isCutShort(subject);
  // Until the final reads, a node may lag behind.
  if (isEarly && isEventual) return unknown("The run ended early, so its history is not checked.");
  const missing = isEarly ? ["The run ended before its final reads."] : options.missing;
  try {
    return checkModel(model, history, subject.limits, {
      ...options,
      ...circumstancesOf(history, type, subject, missing),
    });
  } catch (error) {
    // The model does not understand an operation, or an answer.
    return unknown(messageOf(error));
  }
}

/** Why the final reads may have come too early. */
function notesOnEnding({ counterExample }: Verdict, { scenario, record }: Subject): string[] {
  if (record.ending?.unready) return [record.ending.unready];
  const isOfFinalRead = counterExample?.operations.some(({ isFinal }) => isFinal);
  if (!isOfFinalRead || !scenario.cluster.workload?.isEventual) return [];
  const time = formatDuration(scenario.calm ?? catchUpMs);
  return [`Background work had ${time} to finish. If it needs longer, give the scenario a longer "calm".`];
}

/** A replay may pass although some kind of operation never succeeded. */
function notesOnReplay({ verdict, evidence }: Verdict, { scenario }: Subject): string[] {
  if (verdict !== "valid" || scenario.load?.replay === undefined) return [];
  return (evidence?.operations ?? [])
    .filter(({ ok }) => ok === 0)
    .map(({ name }) => `Warning: No ${name} succeeded in this replay.`);
}

/** An invalid history gets its proof, also where it was expected. */
export function resultOfCheck(
  words: string,
  verdict: Verdict,
  history: History,
  subject: Subject,
  wanted: "valid" | "invalid" = "valid",
): ExpectationResult {
  const { evidence, notes = [] } = verdict;
  const proof = verdict.verdict === "invalid" && subject.client.explain?.(verdict, history, subject.record);
  const judged = { ...asResult(words, verdict, subject, wanted), ...(proof && resultFieldsOf(proof)) };
  const more =
    verdict.verdict === "invalid"
      ? notesOnEnding(verdict, subject)
      : [...(subject.dialect.gaps?.(history, subject).notes ?? []), ...notesOnReplay(verdict, subject)];
  return withNotes({ ...judged, ...(evidence && { evidence }) }, [...notes, ...more]);
}

function judgeOwn(is: "valid" | "invalid", subject: Subject): ExpectationResult {
  const { scenario, record, client, limits } = subject;
  const { model } = scenario.cluster.workload ?? {};
  const words = `the history is ${is} under ${model?.name ?? "the workload"}`;
  if (model === undefined) return result(words, "unknown", "The workload was not loaded.");
  // An invariant may rely on the final reads.
  if (isCutShort(subject))
    return result(words, "unknown", "The run ended early, so its history is not checked.");
  const history = historyOf(record, client, "own");
  try {
    const verdict = model.judge(history, limits, circumstancesOf(history, "own", subject));
    return resultOfCheck(words, verdict, history, subject, is);
  } catch (error) {
    return result(words, "unknown", messageOf(error));
  }
}

function judgeWaived({ model }: Check, { scenario }: Subject): ExpectationResult {
  const words = `the history need not be valid under the model ${model}`;
  return scenario.expect.every(isWaiver)
    ? result(words, "unknown", "Nothing else is expected, so the run could not fail: add an expectation.")
    : result(words, "holds", "It was not checked.");
}

export const judgeCheck: Judge<"check"> = (check, subject) => {
  const { model, is, only, consistency } = check;
  if (is === "any") return judgeWaived(check, subject);
  if (model === "workload") return judgeOwn(is, subject);
  const { record, dialect, client } = subject;
  const words = `the history${only ? " of strong keys" : ""} is ${is} under the model ${model}`;
  const { calls, unjudged = null } = dialect.checked?.(check, record.calls, subject.scenario.cluster) ?? {
    calls: record.calls,
  };
  const history = historyFor(model, { ...record, calls }, client);
  const verdict = checkRun(model, history, subject, { consistency, seeksAnomaly: is === "invalid" });
  const judged = resultOfCheck(words, verdict, history, subject, is);
  return unjudged === null ? judged : { ...judged, found: `${judged.found} ${unjudged}` };
};

/** A failure that the scenario expects may need its timing. An invalid history rests on time only where nodes may lag. */
export function checkRestsOnTime(
  { model, is }: Check,
  subject: Subject,
  violation: ExpectationResult,
): boolean {
  const workload = model === "workload" ? subject.scenario.cluster.workload : workloadOfModel(model);
  return is === "invalid" || (workload?.isEventual === true && mayLackCalm(violation, subject));
}

/** Applies the rule of evidence to a judge that looks into the nodes. It needs no final reads, and all the rest. */
export function withEvidence(judged: ExpectationResult, type: DataType, subject: Subject): ExpectationResult {
  const weighed = evidenceByType(subject);
  if (!weighed.has(type)) {
    const history = historyOf({ calls: subject.record.calls, events: [] }, subject.client, type);
    weighed.set(
      type,
      evidenceOf("kv", history, { ...circumstancesOf(history, type, subject), seesNodes: true }),
    );
  }
  const evidence = weighed.get(type)!;
  return judged.verdict === "holds" && evidence.missing.length > 0
    ? { ...judged, verdict: "unknown", found: evidence.missing.join(" "), evidence }
    : { ...judged, evidence };
}

const evidenceByType = perSubject(() => new Map<DataType, ReturnType<typeof evidenceOf>>());
