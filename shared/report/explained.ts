/** Explains the failures of a finished run, once for its report and its recording. */
import { startOf } from "../trace/faults/cases.ts";
import type { Explanation } from "../explain/explanation.ts";
import { explainFailedRun } from "../explain/failure.ts";
import { withExplanation } from "../explain/stored.ts";
import { withoutAbsent } from "../fields.ts";
import { clientOf, dialectOf } from "../kinds/dialects.ts";
import type { ExpectationResult, RunRecord, RunVerdict } from "../scenario/run.types.ts";
import { findingOf, proofIn, reportOfResult, showsFailure, withReports } from "../scenario/verdict-events.ts";
import { historiesOf } from "../scenario/workload/history.ts";
import type { RecordedEvent } from "../events/event.ts";
import { EventLog } from "../trace/event-log.ts";
import type { Proof } from "../trace/proof.ts";

export interface ExplainedRun {
  /** For each result that is violated, or shows the failure that it expects. */
  readonly explanations: ReadonlyMap<ExpectationResult, Explanation>;
  /** The recording: the run's events, and then its verdicts with their explanations. */
  readonly events: readonly RecordedEvent[];
}

export const isFailure = (result: ExpectationResult): boolean =>
  result.verdict === "violated" || showsFailure(result);

const urgency = { violated: 0, unknown: 1, holds: 2 } as const;

/** Among results with one verdict, an expected failure is the point of the run, and then the check of its history. */
const weightOf = (result: ExpectationResult) =>
  Number(showsFailure(result)) * 2 + Number(result.evidence !== undefined);

/** The report and the recording have this order, so both begin with the same failure. */
export const byUrgency = (results: readonly ExpectationResult[]): ExpectationResult[] =>
  results.toSorted((a, b) => urgency[a.verdict] - urgency[b.verdict] || weightOf(b) - weightOf(a));

export function explainRun(record: RunRecord, { results }: RunVerdict, isMinimised = false): ExplainedRun {
  const reported = byUrgency(results).flatMap((result) => {
    const report = reportOfResult(result);
    if (report === null && !isFailure(result)) return [];
    const [name, detail] = report ?? (["workload-failed", plainProof(result)] as const);
    const origin =
      isFailure(result) &&
      withoutAbsent({ result: results.indexOf(result), checker: result.refuted?.checker });
    return { result, report: [name, { ...detail, ...origin }] as const };
  });
  const plain = withReports(
    record.events,
    reported.map(({ report }) => report),
  );
  const failed = results.filter(isFailure);
  if (failed.length === 0) return { explanations: new Map(), events: plain };

  const eventLog = EventLog.of(plain);
  const histories = historiesOf(record, clientOf(record)).map(([, history]) => history);
  const explain = (result: ExpectationResult) => {
    const { proof, refuted } = result;
    const found = withHeadline(result, record);
    const position = refuted?.counterExample?.operations[0]?.invoked;
    const history =
      histories.find((each) => each.some(({ invoked }) => invoked === position)) ?? histories[0] ?? [];
    const stored = proofIn(result) ?? undefined;
    const historyStart = startOf(record);
    const failure = { found, proof, refuted, stored, history, historyStart, isMinimised };
    return explainFailedRun(eventLog, { ...failure, finding: findingOf(result) });
  };
  const explanations = new Map(failed.map((result) => [result, explain(result)]));
  const verdicts = plain.slice(record.events.length).map((event, index) => {
    const explanation = explanations.get(reported[index]!.result);
    return explanation === undefined ? event : withExplanation(event, explanation);
  });
  return { explanations, events: [...record.events, ...verdicts] };
}

/** The judge of a plain expectation says only what it has seen, such as "It read 2". */
function withHeadline(result: ExpectationResult, record: RunRecord): string {
  const { words, found } = result;
  const standsAlone = showsFailure(result) || dialectOf(record).mistakeIn?.(record)?.words === words;
  return standsAlone ? found : `It is not true that ${words}. ${found}`;
}

/** For a failure whose judge makes no proof of its own. */
const plainProof = ({ verdict, words, found, proof }: ExpectationResult): Proof => ({
  headline: `${verdict === "violated" ? "Violated" : "As expected"}: ${words}`,
  text: found,
  value: null,
  steps: proof.map((event) => ({ event, role: "context", label: "" })),
  nodes: [],
});
