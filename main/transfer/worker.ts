/** The process that carries out one export, import or check for a lab. It ends with its job, or with the lab. */
import { setImmediate } from "node:timers/promises";
import { LabError } from "../../shared/contract/errors.ts";
import { checkSession } from "../sessions/check.ts";
import { SessionFile } from "../sessions/file.ts";
import type { CheckProgress } from "../sessions/validate.ts";
import type { TransferJob, TransferNews } from "../lab/transfer.ts";
import { exportTo } from "./export.ts";
import { asSessionFiles, readImport } from "./import.ts";
import type { Report } from "./recording.ts";
import { builtRenderer } from "./viewer.ts";

const send = (news: TransferNews) => new Promise((sent) => process.send!(news, sent));

const report: Report = async (progress) => {
  await send({ progress });
  await setImmediate();
};

async function work(job: TransferJob): Promise<TransferNews> {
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
    await exportTo(job.output, session, {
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

process.once("disconnect", () => process.exit());
process.once("message", (job: TransferJob) => {
  void work(job)
    .catch((error: Error) => ({
      error: error.message,
      ...(error instanceof LabError &&
        (job.kind === "check" || error.code === "unsupported_format") && { code: error.code }),
    }))
    .then(send)
    .finally(() => process.exit());
});
