/** The experiments of an installed lab. They run in threads, and leave one core to the lab and its cluster. */
import { join } from "node:path";
import { Experiments } from "../../../shared/kinds/experiments.ts";
import { scratchDir } from "../../files/scratch.ts";
import { TemporaryFolder } from "../../files/temporary-folder.ts";
import { usableCores } from "../../scenario/cores.ts";
import type { StudioTools } from "../../lab/studio.ts";
import type { Library } from "../library.ts";
import { measureOnProcesses } from "./real-column.ts";
import { ExperimentThread, threadsFor } from "./thread.ts";

export function labExperiments(
  tools: StudioTools,
  library: Library,
  programsDir: string,
  { version, workerEntry }: { readonly version: string; readonly workerEntry: string },
): Experiments {
  const { sessions, check } = tools;
  const busy = new Map<ExperimentThread, Promise<unknown>>();

  function inThread<Result>(
    work: (thread: ExperimentThread, folder: string) => Promise<Result>,
  ): Promise<Result> {
    const thread = new ExperimentThread(programsDir);
    const folder = new TemporaryFolder(scratchDir(), "lightcone-experiment-");
    const workAndClose = async (): Promise<Result> => {
      try {
        return await work(thread, folder.path);
      } finally {
        await thread.close();
        busy.delete(thread);
        folder.remove();
      }
    };
    const done = workAndClose();
    busy.set(thread, done);
    return done;
  }

  return new Experiments({
    measure({ scenario }, onShare) {
      const ending = new AbortController();
      const figures = measureOnProcesses(scenario, { workerEntry, version, signal: ending.signal }, onShare);
      return { figures, cancel: () => ending.abort() };
    },
    plan: (from, isMeasured) =>
      inThread(async (thread, folder) => {
        if ("scenario" in from) return thread.call("planScenario", [library.load(from.scenario).scenario]);
        await sessions.prepare(from.session, check);
        // The thread needs a copy, because the session may grow or be deleted meanwhile.
        return thread.call("planSession", [
          await sessions.copyInto(from.session, folder),
          { check: false, isMeasured },
        ]);
      }),
    simulators: () => threadsFor(usableCores() - 1, programsDir),
    file: (column, leftOut) => inThread((thread) => thread.call("file", [column, leftOut])),
    record: (column, leftOut) =>
      inThread(async (thread, folder) => {
        await thread.call("record", [column, leftOut, folder, version]);
        return (await sessions.importAsync(join(folder, "session.lightcone"), check)).id;
      }),
    hasRecording: (session) => sessions.list().some(({ id }) => id === session),
    async cancel() {
      await Promise.allSettled([...busy].flatMap(([thread, done]) => [thread.close(), done]));
    },
    onChange: () => tools.onChange(),
  });
}
