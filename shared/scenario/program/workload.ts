/** The expectation `workload`: Maelstrom's verdict on a run, and whether the faults have tested the program at all. */
import type { Verdict } from "../../checks/types.ts";
import { explainFailure, resultFieldsOf } from "../../program/explain/explain.ts";
import type { Failure } from "../../program/explain/types.ts";
import { workloadNamed } from "../../program/protocols/all.ts";
import { messageOf } from "../../text/phrases.ts";
import { type Judge, perSubject, result, withNotes } from "../expectations/subject.ts";
import { fatalIn } from "../misbehaviour.ts";
import type { ExpectationResult } from "../run.types.ts";
import { belowDemand, listingWarnings, neverSucceeded, withoutFinalPoll } from "./availability.ts";
import { programSettingsOf } from "./cluster.ts";
import { testedBy } from "./effects.ts";
import { programHistoryOf } from "./history.ts";
import { warningsOf } from "./mistake.ts";

export const historyIn = perSubject(({ record }) => programHistoryOf(record));

export const judgeWorkload: Judge<"workload"> = ({ availability, consistency = [] }, subject) => {
  const { scenario, record, limits } = subject;
  const workload = workloadNamed(programSettingsOf(scenario.cluster).workload);
  const history = historyIn(subject);
  const words = `the workload ${workload.name} passes`;
  const warnings = [...warningsOf(record), ...listingWarnings(history, record.calls)];
  const unknown = (found: string) => withNotes(result(words, "unknown", found), warnings);
  if (history.length === 0) return unknown("No client sent a request, so there is nothing to check.");
  const isCutShort = workload.finalRequest !== null && !history.some(({ isFinal }) => isFinal);
  if (isCutShort || record.events.some((event) => fatalIn(event) !== null))
    return unknown("The run ended early, so its history is not checked.");
  let verdict: Verdict;
  try {
    verdict = workload.check(history, consistency, limits);
  } catch (error) {
    // The model does not understand an operation, which a step has written by hand.
    return unknown(messageOf(error));
  }
  const noted = (judged: ExpectationResult) => withNotes(judged, [...(verdict.notes ?? []), ...warnings]);
  const never = neverSucceeded(history, record.calls);
  const unseen = verdict.verdict === "unknown" ? withoutFinalPoll(history, record.calls) : null;
  const failure: Failure | null =
    verdict.verdict === "invalid"
      ? { kind: "invalid", verdict }
      : never?.isLuck === false
        ? never
        : (unseen ?? belowDemand(history, record.calls, availability));
  if (failure !== null) {
    const proof = explainFailure({ ...record, workload: workload.name, history }, failure);
    return noted({ words, verdict: "violated", ...resultFieldsOf(proof) });
  }
  if (never !== null) return noted(result(words, "unknown", never.summary));
  if (verdict.verdict === "unknown") return noted(result(words, "unknown", verdict.summary));
  const { isTested, sentences } = testedBy(scenario, record);
  return noted(result(words, isTested ? "holds" : "unknown", [verdict.summary, ...sentences].join(" ")));
};
