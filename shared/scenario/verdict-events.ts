/**
 * The verdicts on an algorithm's properties, and the proof of an invalid history, as events of the lab. A recording
 * ends with them, so that it shows the failure wherever it is opened, without the user's code. They are not a part of
 * the run's trace.
 */
import { isRecord, text } from "../events/detail.ts";
import { type Detail, labLane, type RecordedEvent } from "../events/event.ts";
import { type Proof, proofOf } from "../trace/proof.ts";
import { isLab } from "../events/typed.ts";
import type { ExpectationResult, RunRecord, RunVerdict } from "./run.types.ts";
import { finding as findingField, type PropertyFinding } from "../events/finding.ts";

interface Judged {
  readonly name: string;
  readonly isBroken: boolean;
  readonly found: string;
  readonly proof: readonly number[];
  readonly finding?: PropertyFinding | undefined;
}

type Report = readonly [name: string, detail: Detail];

const reportOf = ({ name, isBroken, found, proof, finding }: Judged): Report =>
  isBroken
    ? ["property-broken", { name, text: found, proof, ...(finding && { finding }) }]
    : ["property-held", { name }];

/** Only the result about a broken property has one. */
export const findingOf = ({ detail }: ExpectationResult): PropertyFinding | undefined =>
  isRecord(detail) ? findingField.read(detail["finding"] ?? null) : undefined;

/** A result that holds has a proof where it expects an invalid history. */
export const proofIn = ({ verdict, detail }: ExpectationResult): Proof | null =>
  verdict !== "unknown" && isRecord(detail) ? proofOf(detail["proof"]) : null;

/** Also where the failure was expected, and the result holds. */
export const showsFailure = (result: ExpectationResult): boolean =>
  result.refuted !== undefined ||
  proofIn(result) !== null ||
  (isRecord(result.detail) && result.detail["isBroken"] === true);

/** Null for a result that is neither about a property nor has a proof. */
export function reportOfResult(result: ExpectationResult): Report | null {
  const { detail, found, proof } = result;
  const { property, isBroken } = isRecord(detail) ? detail : {};
  const failure = proofIn(result);
  if (failure !== null) return ["workload-failed", failure];
  const name = text(property);
  if (name === null) return null;
  return reportOf({ name, isBroken: isBroken === true, found, proof, finding: findingOf(result) });
}

/** The events of a run's recording, without the explanations that ../report/explained.ts adds. */
export const withVerdicts = (
  { events }: Pick<RunRecord, "events">,
  { results }: RunVerdict,
): readonly RecordedEvent[] =>
  withReports(
    events,
    results.map(reportOfResult).filter((report) => report !== null),
  );

/** The trace of a run, from its recording. */
export const withoutVerdicts = (events: readonly RecordedEvent[]): readonly RecordedEvent[] =>
  events.filter((event) => !isLab(event, "workload-failed", "property-broken", "property-held"));

export const withJudged = (
  events: readonly RecordedEvent[],
  judged: readonly Judged[],
): readonly RecordedEvent[] => withReports(events, judged.map(reportOf));

export function withReports(
  events: readonly RecordedEvent[],
  reports: readonly Report[],
): readonly RecordedEvent[] {
  const last = reports.length === 0 ? undefined : events.findLast(({ node }) => node === labLane);
  if (last === undefined) return events;
  const at = events.reduce((latest, event) => Math.max(latest, event.at), last.at);
  const verdicts = reports.map(([name, detail], index): RecordedEvent => ({
    id: events.at(-1)!.id + index + 1,
    node: labLane,
    life: last.life,
    seq: last.seq + index + 1,
    at,
    type: "local",
    op: "lab",
    name,
    clock: null,
    detail,
  }));
  return [...events, ...verdicts];
}
