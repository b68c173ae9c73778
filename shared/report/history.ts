/** Makes the report of a history that was checked against a model. */
import { noFaultTested } from "../checks/evidence/faults.ts";
import { evidenceRows } from "../checks/evidence/lines.ts";
import type { CounterExample, FaultInterval, History, Verdict } from "../checks/types.ts";
import type { Explanation } from "../explain/explanation.ts";
import { explainWithList } from "../explain/with-list.ts";
import { listHistory } from "../explain/history-steps.ts";
import { lowerBound } from "../trace/event-log.ts";
import { later } from "./clock.ts";
import { bandOf, courseOfHistory } from "./course.ts";
import { hasTimes, timingOf } from "./timing.ts";
import type { Again, Band, Report, ReportPage } from "./types.ts";

export interface Checked {
  readonly name: string;
  readonly verdict: Verdict;
  readonly history: History;
  readonly faults: readonly FaultInterval[];
  /** The same faults with nanoseconds for positions, if the file gives their times. */
  readonly timedFaults?: readonly FaultInterval[] | undefined;
  /** For a history with a recording: when it began there, and its explanation with the steps of the nodes. */
  readonly startMs?: number | undefined;
  readonly explanation?: Explanation;
}

const verdictNames = { valid: "holds", invalid: "violated", unknown: "unknown" } as const;

const onRecordedClock = ({ history, startMs }: Checked): History =>
  startMs ? later(history, startMs) : history;

function explainHistory(file: Checked, example: CounterExample): Explanation {
  if (file.explanation?.list?.steps.length) return file.explanation;
  const bands = bandsOf(file);
  const faults = file.faults.map((fault, index) => ({
    ...fault,
    fromMs: bands[index]!.from,
    toMs: bands[index]!.to ?? Infinity,
  }));
  const found = [file.verdict.summary, ...example.why].join(" ");
  return explainWithList({ found, proof: [], refuted: file.verdict }, () =>
    listHistory(example, onRecordedClock(file), faults, hasTimes(file.history)),
  );
}

/** Where that is a gap in the evidence, a note already says so. */
function isUntestedPass({ verdict, evidence }: Verdict): boolean {
  const faults = evidence?.faults ?? [];
  if (verdict !== "valid" || faults.length === 0 || evidence!.missing.length > 0) return false;
  return faults.every(({ tested }) => tested === 0);
}

export function historyReport(file: Checked, again: Again): Report {
  const { name, verdict: checked, history } = file;
  const { checker, summary, counterExample, evidence, notes = [] } = checked;
  const verdict = verdictNames[checked.verdict];
  const words = `the history is valid under the model ${checker}`;
  const found = [summary, ...(counterExample?.why ?? [])].join("\n");
  const calls = counterExample?.operations.map(({ invoked }) => invoked);
  const explanation = counterExample && explainHistory(file, counterExample);
  return {
    title: name,
    verdict,
    word: checked.verdict,
    reasons: [],
    findings: [{ verdict, words, found, notes, calls, explanation }],
    evidence: evidence === undefined ? [] : [evidenceRows(evidence)],
    timing: timingOf(history),
    figures: [],
    faults: [],
    warnings: isUntestedPass(checked) ? [noFaultTested] : [],
    again,
  };
}

/** A fault without times of its own is drawn from the last invocation before it. */
function bandsOf({ history, faults, timedFaults, startMs = 0 }: Checked): Band[] {
  if (!hasTimes(history)) return faults.map(bandOf);
  const nsAt = (position: number) =>
    position === Infinity
      ? position
      : history[Math.max(0, lowerBound(history, ({ invoked }) => invoked < position) - 1)]!.invokedNs;
  const timed = timedFaults ?? faults.map(({ name, from, to }) => ({ name, from: nsAt(from), to: nsAt(to) }));
  return timed.map(({ name, from, to }) =>
    bandOf({ name, from: startMs + from / 1e6, to: startMs + to / 1e6 }),
  );
}

export function historyPage(
  checked: Checked,
  again: Again,
  report = historyReport(checked, again),
): ReportPage {
  const { history } = checked;
  const { calls = [] } = report.findings[0]!;
  const course =
    history.length === 0 ? null : courseOfHistory(onRecordedClock(checked), calls, bandsOf(checked));
  return { ...report, course };
}
