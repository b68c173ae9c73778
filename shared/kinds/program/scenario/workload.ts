/** The expectation `workload`: the check of the workload's model, and what Maelstrom demands of a program besides. */
import { passesMaelstrom, stricterThanMaelstrom } from "../../../checks/check-model.ts";
import { isRetry } from "../../../checks/evidence/final-reads.ts";
import { mayFailInReplay } from "../../../checks/evidence/replay.ts";
import { placedFaults } from "../../../checks/recorded/faults.ts";
import type { History } from "../../../checks/types.ts";
import { fatalIn } from "../../../trace/misbehaviour.ts";
import { workloads } from "../../../workloads/all.ts";
import type { Workload } from "../../../workloads/types.ts";
import { checkRun, isCutShort, resultOfCheck } from "../../../scenario/expectations/check.ts";
import { type Judge, result, type Subject, withNotes } from "../../../scenario/expectations/subject.ts";
import { historyFor } from "../../../scenario/workload/history.ts";
import {
  belowDemand,
  malformed,
  neverSucceeded,
  failingKinds,
  unanswered,
  type Unavailable,
  withoutFinalPoll,
} from "./availability.ts";
import { proveUnavailable } from "./breakdowns.ts";
import { programSettingsOf } from "./cluster.ts";
import { untestedKind } from "./fault-figures.ts";
import { warningsOf } from "./mistake.ts";
import { resultFieldsOf } from "../../../trace/proof.ts";
import { onlyAtTheEnd } from "../../../checks/evidence/missing.ts";
import { isFailedByStandstill, mayLackCalm } from "../../../scenario/expectations/standstills.ts";
import type { ExpectationResult } from "../../../scenario/run.types.ts";

type Wanted = Parameters<Judge<"workload">>[0];

export const judgeWorkload: Judge<"workload"> = (wanted, subject) => {
  const { scenario, record, limits, client } = subject;
  const { workload: name } = programSettingsOf(scenario.cluster);
  const workload = workloads[name];
  const { model } = workload;
  const { consistency, maelstromRules = false } = wanted;
  const words = `the workload ${name} passes`;
  if (record.events.some((event) => fatalIn(event) !== null))
    return result(words, "unknown", "The run ended early, so its history is not checked.");
  const history = historyFor(model, record, client);
  const { untested, sentences } = untestedKind(subject);
  const usual = usualIn(history, workload);
  const failing = failingKinds(usual).filter((attempts) => !isExcusedByReplay(attempts, history, subject));
  // A kind that succeeds only after the load is unknown: a busy machine does that to a correct program, and a deadlock to
  // a wrong one.
  const { late = [], never = [] } = Object.groupBy(failing, ([first]) =>
    !maelstromRules && history.some(({ f, outcome }) => f === first!.f && outcome === "ok")
      ? "late"
      : "never",
  );
  const missing = [...untested, ...late.map((all) => onlyAtTheEnd(all[0]!.f, all))];
  const verdict = checkRun(model, history, subject, { consistency, maelstromRules, missing });
  const missed = isCutShort(subject)
    ? null
    : (never.map(neverSucceeded)[0] ?? demandMissed(workload, wanted, usual, subject));
  const failure =
    verdict.verdict === "invalid" ? null : (missed ?? (maelstromRules ? null : malformed(history)));
  const judged = resultOfCheck(words, verdict, history, subject);
  const whole =
    failure !== null
      ? {
          ...judged,
          verdict: "violated" as const,
          ...resultFieldsOf(proveUnavailable(record.events, history, failure)),
        }
      : judged.verdict === "holds"
        ? { ...judged, found: [judged.found, ...sentences].join(" ") }
        : judged;
  const isStricter =
    whole.verdict !== "holds" &&
    !maelstromRules &&
    missed === null &&
    failing.length === 0 &&
    verdict.evidence !== undefined &&
    passesMaelstrom(model, usual, limits, { consistency });
  return withNotes(whole, [...warningsOf(record), ...(isStricter ? [stricterThanMaelstrom] : [])]);
};

/** A fault may hit all of the few attempts that a replay has of one kind. */
function isExcusedByReplay(
  attempts: History,
  history: History,
  { scenario, record, faults }: Subject,
): boolean {
  if (scenario.load?.replay === undefined) return false;
  const withEnding = history.filter(({ f }) => f === attempts[0]!.f);
  const hasRecovered = withEnding.some(({ outcome }) => outcome === "ok");
  return mayFailInReplay(hasRecovered ? attempts : withEnding, history, placedFaults(record, faults));
}

/** Maelstrom makes no other final reads than those after a calm, and tries no write again. */
const usualIn = (history: History, { isEventual }: Workload): History =>
  history.filter((each) => !isRetry(each) && (isEventual || !each.isFinal));

/** The demands for answers are judged again without the failures of a standstill. */
export function workloadRestsOnTime(wanted: Wanted, subject: Subject, violation: ExpectationResult): boolean {
  const { scenario, record, client } = subject;
  const workload = workloads[programSettingsOf(scenario.cluster).workload];
  const { maelstromRules = false } = wanted;
  if (violation.refuted !== undefined) return workload.isEventual === true && mayLackCalm(violation, subject);
  if (!maelstromRules && malformed(historyFor(workload.model, record, client)) !== null) return false;
  const calls = record.calls.filter((call) => !isFailedByStandstill(call, subject));
  const history = historyFor(workload.model, { calls, events: [] }, client);
  const usual = usualIn(history, workload);
  const never = failingKinds(maelstromRules ? usual : history).filter(
    (attempts) => !isExcusedByReplay(attempts, history, subject),
  );
  return never.length === 0 && demandMissed(workload, wanted, usual, subject) === null;
}

function demandMissed(
  workload: Workload,
  { availability }: Wanted,
  history: History,
  subject: Subject,
): Unavailable | null {
  const stops = subject.faults.flatMap(({ kind, from, to }) =>
    kind === "pause" || kind === "kill" ? [[from * 1e6, (to + restartMs) * 1e6] as const] : [],
  );
  return (
    withoutFinalPoll(history) ??
    belowDemand(history, availability) ??
    (workload.isAlwaysAnswered ? unanswered(history, stops) : null)
  );
}

/** A node that has been started again may take so long to answer init. */
const restartMs = 10_000;
