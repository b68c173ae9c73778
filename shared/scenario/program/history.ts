/** The history of a run of programs. It comes from the calls, so a limit of the recording never changes it. */
import type { History } from "../../checks/types.ts";
import type { Completion, ProgramRequest } from "../../program/types.ts";
import { workloadNamed } from "../../program/protocols/all.ts";
import { historyOf } from "../history.ts";
import type { CallAnswer, RunRecord } from "../run.types.ts";
import { programSettingsOf } from "./cluster.ts";

const completionOf = (answer: CallAnswer | null): Completion | null =>
  answer?.ok === true ? { ok: true, result: answer.result ?? null } : answer;

export function programHistoryOf(record: Pick<RunRecord, "calls" | "events" | "settings">): History {
  const workload = workloadNamed(programSettingsOf(record).workload);
  return historyOf(record, ({ call: { request }, answer }) => {
    if (request.kind !== "call") return null;
    const meaning = workload.meaningOf(request.request as ProgramRequest, completionOf(answer));
    // Another node may answer a request that was forwarded to it.
    return meaning && { ...meaning, isOnAnyLane: true, ...(meaning.isFinal && { rare: { isFinal: true } }) };
  });
}
