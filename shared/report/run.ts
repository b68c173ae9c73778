/** Makes the report of a run, simulated or real. */
import { refKey } from "../checks/recorded/event-refs.ts";
import { evidenceRows } from "../checks/evidence/lines.ts";
import { faultsIn, startOf } from "../trace/faults/cases.ts";
import type { History } from "../checks/types.ts";
import type { RunRecord, RunVerdict } from "../scenario/run.types.ts";
import { showsFailure } from "../scenario/verdict-events.ts";
import type { RecordedEvent } from "../events/event.ts";
import { EventLog } from "../trace/event-log.ts";
import { sentenceOf } from "../trace/words/sentences.ts";
import { later } from "./clock.ts";
import { bandOf, courseOfEvents, courseOfHistory } from "./course.ts";
import { byUrgency, type ExplainedRun, isFailure } from "./explained.ts";
import { describeExpected } from "./expected.ts";
import { requestsOfRun } from "./requests.ts";
import { retriedTiming } from "./retried.ts";
import { timingOf } from "./timing.ts";
import type { Course, Finding, Report, ReportPage } from "./types.ts";
import { conditionRemarks, conditionsOf, describeConditions } from "../trace/conditions.ts";
import { exportedTable } from "../trace/impact/phase-table.ts";
import { OutlineFold } from "../trace/outline/fold.ts";
import { standstillWarnings } from "../trace/standstills.ts";

/** What a command knows of a run, and the run does not. */
export type CommandFacts = Pick<Report, "again"> &
  Partial<Pick<Report, "word" | "figures" | "faults" | "warnings">>;

export const aboutSeeds =
  "A seed repeats the requests and faults, not the run: real processes differ in timing.";

/** Calls count their times from the moment when the cluster was ready. Explanations and the timeline count from the first event. */
export function clockOf(record: RunRecord): { first: number; readyMs: number } {
  const { events } = record;
  const first = events.reduce((least, { at }) => Math.min(least, at), events[0]?.at ?? 0);
  return { first, readyMs: startOf(record) - first };
}

function findingsOf({ results, broken }: RunVerdict, { explanations }: Judged): Finding[] {
  return byUrgency(results).map((result) => {
    const { verdict, words, found, notes = [], proof } = result;
    const calls = result.refuted?.counterExample?.operations.map(({ invoked }) => invoked);
    return {
      verdict,
      words,
      found: isFailure(result) || broken === null ? found : null,
      notes,
      ...(isFailure(result) && { calls, proof, explanation: explanations.get(result) }),
    };
  });
}

function reasonsOf({ verdict, results, broken, reachedEnd }: RunVerdict, record: RunRecord): string[] {
  if (broken !== null) return reachedEnd ? [broken] : ["The run ended early.", broken];
  const expected = verdict === "holds" ? byUrgency(results).find(showsFailure) : undefined;
  return expected === undefined ? [] : [describeExpected(expected, record)];
}

interface Judged extends ExplainedRun {
  readonly record: RunRecord;
  /** All operations of the run. */
  readonly history: History;
}

export function runReport(title: string, verdict: RunVerdict, run: Judged, told: CommandFacts): Report {
  const conditions = conditionsOf(run.record.events);
  const timing = { ...timingOf(run.history), ...retriedTiming(run.record, run.history) };
  const tables = verdict.results.flatMap(({ evidence }) =>
    evidence === undefined ? [] : [evidenceRows(evidence, timing.requests ? "attempts" : "operations")],
  );
  return {
    title,
    verdict: verdict.verdict,
    word: told.word ?? verdict.verdict,
    reasons: reasonsOf(verdict, run.record),
    findings: findingsOf(verdict, run),
    evidence: [...new Map(tables.map((rows) => [rows.join(), rows])).values()],
    timing,
    conditions: describeConditions(conditions),
    conditionRemarks: conditionRemarks(conditions),
    figures: told.figures ?? [],
    faults: told.faults ?? [],
    warnings: [...standstillWarnings(run.record.events), ...(told.warnings ?? [])].filter(
      (warning) => verdict.broken?.startsWith(warning) !== true,
    ),
    again: told.again,
  };
}

interface Recorded extends Judged {
  readonly isVirtual: boolean;
}

export function runPage(report: Report, { record, history, events, isVirtual }: Recorded): ReportPage {
  const { calls, proof = [] } = report.findings.find((finding) => finding.proof !== undefined) ?? {};
  const { first, readyMs } = clockOf(record);
  const faults = faultsIn(record).map(({ name, from, to }) =>
    bandOf({ name, from: from + readyMs, to: to + readyMs }),
  );
  const timed = later(history, readyMs);
  let trace: EventLog | undefined;
  const course =
    history.length > 0
      ? courseOfHistory(
          timed,
          calls ?? operationsAt(proof, history, events).map(({ invoked }) => invoked),
          faults,
          isVirtual,
        )
      : courseOfEvents(events, proof, { start: first, faults, isVirtual }, (event) =>
          sentenceOf(event, (trace ??= EventLog.of(events))),
        );
  return {
    ...report,
    course,
    ...(history.length > 0 && events.length > 0 && outlined(events, first, timed, course, report)),
  };
}

/** A storm has many more. */
const phasesMax = 40;

/** They come from the outline, so that the report and the window agree. */
function outlined(
  events: readonly RecordedEvent[],
  first: number,
  history: History,
  course: Course,
  { timing }: Report,
): Pick<ReportPage, "phases" | "requests"> {
  const fold = new OutlineFold(events[0]!);
  fold.take(events);
  const requests = requestsOfRun(fold, first, history, events);
  const retries = (timing.requests ?? []).reduce(
    (sum, { attempts, ok, failed, unknown }) => sum + attempts - ok - failed - unknown,
    0,
  );
  // A recording may lack operations, and a page has no room for very many.
  const isWhole = course.leftOut === 0 && requests.all.length >= course.bars.length - retries;
  const phases = exportedTable(fold.phases(), phasesMax);
  const hasChanges = phases.columns.length > 1 || phases.columns.some(({ faults }) => faults.length > 0);
  return { ...(hasChanges && { phases }), ...(isWhole && { requests }) };
}

/** The operations whose request or reply is one of these events. */
function operationsAt(ids: readonly number[], history: History, events: readonly RecordedEvent[]): History {
  if (ids.length === 0) return [];
  const wanted = new Set(ids);
  const refs = new Set(events.filter(({ id }) => wanted.has(id)).map(refKey));
  return history.filter((operation) => operation.events?.some((ref) => refs.has(refKey(ref))));
}
