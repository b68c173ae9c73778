/** Asks the lab to run the code. The window itself never does. */
import type { JobAnswer, JobName, JobParams, JobResults } from "../../../../shared/contract/algorithm.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import { labStore } from "../../../base/store.ts";
import { showToast } from "../../../base/toasts.ts";
import { useAlgorithm, type Work } from "./store.ts";

/** Grows with each cancel. The answers to earlier jobs are dropped then. */
let round = 0;
let waiting = 0;

/**
 * Resolves to undefined when the job was cancelled, has failed or has found a mistake in the code. The place then shows
 * why, and marks its picture as old. `work` is shown with a button that cancels it.
 */
export async function runJob<Name extends JobName>(
  name: Name,
  params: JobParams<Name>,
  work: Work = { kind: "run" },
): Promise<JobResults[Name] | undefined> {
  const own = round;
  waiting += 1;
  useAlgorithm.setState({ work });
  try {
    const answer = (await labStore.getState().connection!.call(name, params as never)) as JobAnswer<Name>;
    if (own !== round) return undefined;
    if (!("mistake" in answer)) return answer;
    useAlgorithm.setState({ mistake: answer.mistake, isOld: true });
  } catch (error) {
    if (own !== round) return undefined;
    showToast({ level: "error", text: messageOf(error) });
    useAlgorithm.setState({ isOld: true });
  } finally {
    // The next job of a series begins before this timer, so the place stays busy between them.
    if (own === round && --waiting === 0)
      setTimeout(() => waiting === 0 && useAlgorithm.setState({ work: null }));
  }
  return undefined;
}

/** Ends the jobs that are under way. */
export function cancelJobs(): void {
  round += 1;
  if (waiting > 0) void labStore.getState().run("algorithm.cancel", {});
  waiting = 0;
  useAlgorithm.setState({ work: null });
}
