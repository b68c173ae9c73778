/** Makes the report of a history that was checked against a model. */
import { evidenceRows } from "../checks/evidence/lines.ts";
import type { FaultInterval, History, Verdict } from "../checks/types.ts";
import { lowerBound } from "../trace/event-log.ts";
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
}

const verdictNames = { valid: "holds", invalid: "violated", unknown: "unknown" } as const;

export function historyReport({ name, verdict: checked, history }: Checked, again: Again): Report {
  const { checker, summary, counterExample, evidence, notes = [] } = checked;
  const verdict = verdictNames[checked.verdict];
  const words = `the history is valid under the model ${checker}`;
  const found = [summary, ...(counterExample?.why ?? [])].join("\n");
  const refuted = counterExample && { checker, summary, counterExample };
  return {
    title: name,
    verdict,
    word: checked.verdict,
    reasons: [],
    findings: [{ verdict, words, found, notes, refuted }],
    evidence: evidence === undefined ? [] : [evidenceRows(evidence)],
    timing: timingOf(history),
    figures: [],
    faults: [],
    warnings: [],
    again,
  };
}

/** A fault without times of its own is drawn from the last invocation before it. */
function bandsOf({ history, faults, timedFaults }: Checked): Band[] {
  if (!hasTimes(history)) return faults.map(bandOf);
  const nsAt = (position: number) =>
    position === Infinity
      ? position
      : history[Math.max(0, lowerBound(history, ({ invoked }) => invoked < position) - 1)]!.invokedNs;
  const timed = timedFaults ?? faults.map(({ name, from, to }) => ({ name, from: nsAt(from), to: nsAt(to) }));
  return timed.map(({ name, from, to }) => bandOf({ name, from: from / 1e6, to: to / 1e6 }));
}

export function historyPage(checked: Checked, again: Again): ReportPage {
  const { history, verdict } = checked;
  const proof = verdict.counterExample?.operations ?? [];
  const course = history.length === 0 ? null : courseOfHistory(history, proof, bandsOf(checked));
  return { ...historyReport(checked, again), course, events: [] };
}
