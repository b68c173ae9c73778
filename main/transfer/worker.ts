/** The process that carries out one export, import or check for a lab. It ends with its job, or with the lab. */
import { setImmediate } from "node:timers/promises";
import { givenValue } from "../../shared/checks/reading/edn.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { historyPage } from "../../shared/report/history.ts";
import { checkSession } from "../sessions/check.ts";
import { SessionFile } from "../sessions/file.ts";
import type { CheckProgress } from "../sessions/validate.ts";
import type { HistoryJob, TransferJob, TransferNews } from "../lab/transfer.ts";
import { preventExitDeadlock } from "../terminal/exit-deadlock.ts";
import { exportTo } from "./export.ts";
import { checkFile, commandOf, usualLimits } from "./history-file.ts";
import { asSessionFiles, readImport } from "./import.ts";
import { redacted } from "./part.ts";
import type { Report } from "./recording.ts";
import { writeReportFile } from "./report-file.ts";
import { builtRenderer } from "./viewer.ts";

const send = (news: TransferNews) => new Promise((sent) => process.send!(news, sent));

const report: Report = async (progress) => {
  await send({ progress });
  await setImmediate();
};

const onInvalid = () => void send({ progress: { words: "It is invalid. Making the proof", share: null } });

/** Returns the model. */
async function writeReport({ path, name, output, model, consistency, initial }: HistoryJob): Promise<string> {
  const options = {
    ...usualLimits,
    ...(model !== undefined && { model }),
    ...(consistency !== undefined && { consistencyModels: [consistency] }),
    ...(initial !== undefined && { initial: givenValue(initial) }),
  };
  const checked = await checkFile(path, { ...options, name, onProgress: report, onInvalid });
  await report({ words: "Making the report", share: null });
  const command = commandOf(name, { ...options, model: checked.model });
  const again = { command, caveat: "Run it in the folder of the history." };
  writeReportFile(output, historyPage(checked, again), builtRenderer);
  return checked.model;
}

async function work(job: TransferJob): Promise<TransferNews> {
  if (job.kind === "history") return { sessions: [], notes: [], model: await writeReport(job) };
  const notes: string[] = [];
  if (job.kind !== "export") {
    const paths =
      job.kind === "import"
        ? await asSessionFiles(await readImport({ ...job, report }), job.folder, report)
        : [job.session];
    const onProgress: CheckProgress = (progress) => void send({ progress });
    return {
      sessions: paths.map((path) => checkSession(path, { version: job.version, onProgress })),
      notes,
    };
  }
  const session = SessionFile.open(job.session, false);
  try {
    await exportTo(job.output, await redacted(session, report), {
      ...job,
      rendererDir: builtRenderer,
      report,
      warn: (note) => notes.push(note),
    });
    return { sessions: [], notes };
  } finally {
    session.close();
  }
}

preventExitDeadlock();
process.once("disconnect", () => process.exit());
process.once("message", (job: TransferJob) => {
  void work(job)
    .catch((error: Error) => ({
      error: error.message,
      ...(error instanceof LabError && { reason: error.reason }),
      ...(error instanceof LabError && job.kind === "check" && { code: error.code }),
    }))
    .then(send)
    .finally(() => process.exit());
});
