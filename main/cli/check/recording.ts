/** What `lightcone check` takes from a recording, where a history has one: its clock, and the steps of its nodes. */
import { basename, dirname, join } from "node:path";
import { z } from "zod";
import { explainRefuted } from "../../../shared/explain/causes/verdict.ts";
import type { Checked } from "../../../shared/report/history.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { eventAt } from "../../../shared/checks/recorded/event-refs.ts";
import { readJsonFile } from "../../files/json.ts";
import { isSqlite } from "../../files/text.ts";
import { disposable } from "../../files/with-file.ts";
import { closingEvents } from "../../scenario/run-explanation.ts";
import { RunFiles, sha256Of } from "../../scenario/run-files.ts";
import { runFiles } from "../../scenario/run-file-names.ts";
import { SessionFile } from "../../sessions/file.ts";
import { redactionOf } from "../../sessions/redacted.ts";
import { tell } from "../../terminal/print.ts";

/** Of a longer recording only the stored explanations are read, because a check must not run out of memory for its proof. */
const eventsMax = 200_000;

const refutedSchema = z.object({
  checker: z.string(),
  counterExample: z.object({ operations: z.array(z.object({ invokedNs: z.number() })) }),
});
const verdictSchema = z.object({
  results: z.array(z.object({ found: z.string(), refuted: refutedSchema.optional() })),
});

/** `file` has a recording if it is a session, or an unchanged history in the folder of its run. */
export function withRecording(checked: Checked, file: string): Checked {
  const folder = dirname(file);
  const { files = {}, historyStartMs } = new RunFiles(folder, null).facts ?? {};
  const isSession = isSqlite(file);
  const isOfRun = !isSession && basename(file) in files && files[basename(file)] === sha256Of(file);
  if (!isSession && !isOfRun) return checked;
  const timed = { ...checked, startMs: isOfRun ? historyStartMs : undefined };
  if (checked.verdict.counterExample === undefined) return timed;
  try {
    using session = disposable(SessionFile.open(isSession ? file : join(folder, runFiles.session), false));
    const eventLog = EventLog.of(
      session.last > eventsMax ? closingEvents(session) : [...session.pages()].flat(),
    );
    const ofRun = isOfRun ? resultOfRun(checked, folder) : undefined;
    // Its steps quote statements and logs, and may go into a page.
    const redaction = redactionOf([...session.ofLab(["cluster"], 0), ...eventLog.all], session.source);
    return {
      ...checked,
      startMs: timed.startMs ?? estimateStart(checked, eventLog),
      explanation: redaction.prose(explainRefuted(eventLog, checked.verdict, checked.history, ofRun)),
    };
  } catch (error) {
    tell(`The steps of the nodes are left out: ${messageOf(error)}`);
    return timed;
  }
}

/** The result of the run's own check, if it has refuted the same model with the same operations. */
function resultOfRun({ verdict }: Checked, folder: string): { result: number; found: string } | undefined {
  const calls = verdict.counterExample!.operations.map(({ invokedNs }) => invokedNs).join();
  const { results = [] } = readJsonFile(join(folder, runFiles.verdict), verdictSchema) ?? {};
  const result = results.findIndex(
    ({ refuted }) =>
      refuted?.checker === verdict.checker &&
      refuted.counterExample.operations.map(({ invokedNs }) => invokedNs).join() === calls,
  );
  return result === -1 ? undefined : { result, found: results[result]!.found };
}

/** Sessions, and the runs of earlier versions, do not say when their history began. */
function estimateStart({ history }: Checked, eventLog: EventLog): number | undefined {
  const operation = history.find(({ events = [] }) => events.length > 0);
  const request = operation && eventAt(eventLog, operation.events![0]!);
  return request && request.at - eventLog.first - operation.invokedNs / 1e6;
}
