/** Calls about a node's log. They reject instead of showing a notice, because the view says what has failed. */
import type { LabConnection } from "../../shared/contract/contract.ts";
import type { FoundRecord, LogIndexing, ReplayedLog } from "../../shared/contract/log-contents.ts";
import { labStore } from "../base/store.ts";

export const callLab: LabConnection["call"] = (command, params) =>
  labStore.getState().connection?.call(command, params) ??
  Promise.reject(new Error("There is no connection to the lab yet."));

/** Asks until the lab has indexed the log. Returns null when the answer is no longer wanted. */
export async function untilIndexed<Answer extends FoundRecord | ReplayedLog>(
  ask: () => Promise<Answer | LogIndexing>,
  isWanted: () => boolean,
  onProgress?: (progress: LogIndexing) => void,
): Promise<Answer | null> {
  for (;;) {
    const answer = await ask();
    if (!isWanted()) return null;
    if (answer.kind !== "indexing") return answer;
    onProgress?.(answer);
  }
}
