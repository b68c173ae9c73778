/**
 * The explanation of a failure, which the terminal, the report, the window, `why` and `check` all print.
 *
 * It is made once, when a run is written, and stored in the lab's event that reports the failure. So a page that holds
 * only a part of a long recording shows the same steps. A live or older session is explained from its events.
 */
import { explainerOf } from "../kinds/questions.ts";
import { labLane, type RecordedEvent } from "../events/event.ts";
import type { EventLog } from "../trace/event-log.ts";
import { isProof, proofOf, reportsFailure } from "../trace/proof.ts";
import { sentenceOf } from "../trace/words/sentences.ts";
import { detailOf } from "../events/typed.ts";
import type { Explanation } from "./explanation.ts";
import type { Failure } from "./failure.types.ts";
import { withNodeNames } from "./steps/addresses.ts";
import { focusOn } from "./steps/focus.ts";
import { listSteps } from "./steps/list.ts";
import type { Step, StepList } from "./steps/types.ts";
import { storedExplanation } from "./stored.ts";
import { explainWithList } from "./with-list.ts";

/** The failures of a session, each with the lab's event that reports it. The first is the one to show. */
export function failuresIn(eventLog: EventLog): { event: RecordedEvent; explanation: Explanation }[] {
  const reports = [...eventLog.lasting, ...eventLog.lab].filter(reportsFailure);
  const distinct = new Map(reports.map((event) => [event.id, event]));
  return [...distinct.values()].map((event) => ({ event, explanation: explainReported(eventLog, event) }));
}

/** Explains an event for which `reportsFailure` is true. */
export const explainReported = (eventLog: EventLog, event: RecordedEvent): Explanation =>
  storedExplanation(event) ?? explainFailedRun(eventLog, failureReportedBy(event));

/** A result by its index in the run's verdict, or else a refuted history by its checker and the events of its proof. */
export type Reported = { readonly found: string } & (
  | { readonly result: number }
  | { readonly checker: string; readonly proof: readonly number[] }
);

/** The event that reports a result. */
export const findReport = (eventLog: EventLog, wanted: Reported): RecordedEvent | undefined =>
  eventLog.lab.findLast((event) => reportsFailure(event) && isReportOf(event, wanted));

function isReportOf(event: RecordedEvent, wanted: Reported): boolean {
  const { checker, result = detailOf(event, "property-broken").result } = detailOf(event, "workload-failed");
  const { found, proof } = failureReportedBy(event);
  // A live report has no index of a result, and neither has one up to 0.9.0. A judge may add to the text of a proof.
  if (result === undefined) return wanted.found.startsWith(found);
  if ("result" in wanted) return result === wanted.result;
  return checker === wanted.checker && proof.length > 0 && proof.join() === wanted.proof.join();
}

function failureReportedBy(event: RecordedEvent): Failure {
  const stored = isProof(event) ? proofOf(event.detail) : null;
  if (stored !== null) return { found: stored.text, proof: stored.steps.map((step) => step.event), stored };
  const detail = detailOf(event, "property-broken");
  return {
    found: detail.text ?? "The run has failed.",
    proof: detail.proof ?? [],
    finding: detail.finding,
  };
}

export const explainFailedRun = (eventLog: EventLog, failure: Failure): Explanation =>
  explainWithList(
    failure,
    () => withNodeNames(listFor(eventLog, failure), eventLog),
    () => explainerOf(eventLog).noteOnFailure?.(eventLog, failure) ?? [],
  );

function listFor(eventLog: EventLog, failure: Failure): StepList {
  const { listFailure, steps } = explainerOf(eventLog);
  const { refuted, history = [] } = failure;
  const example = refuted?.counterExample;
  const list =
    listFailure?.(eventLog, failure) ??
    (example && listSteps(eventLog, focusOn(example, history), history, steps));
  return list !== undefined && list.steps.length > 0 ? list : listNamedEvents(eventLog, failure);
}

function listNamedEvents(eventLog: EventLog, { proof, stored }: Failure): StepList {
  const wrong = new Set(stored?.steps.filter(({ role }) => role === "wrong").map(({ event }) => event));
  const events = eventLog.withIds(proof);
  const steps = events.map((event): Step => ({
    kind: event.node === labLane ? "fault" : event.type === "local" ? "local" : "message",
    events: [event.id],
    at: event.at - eventLog.first,
    lane: event.node === labLane ? null : event.node,
    text: sentenceOf(event, eventLog),
    ...(wrong.has(event.id) && { verdict: "wrong" }),
  }));
  const lanes = [...new Set(steps.flatMap(({ lane }) => lane ?? []))].sort();
  return { rule: "These are the steps that the verdict names.", unit: "ms", lanes, steps };
}
