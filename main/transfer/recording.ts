/** A whole session in memory, on its way from one format into another. */
import type { TransferProgress } from "../../shared/contract/transfer.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import { SessionFile } from "../sessions/file.ts";
import { newSessionId } from "../sessions/sessions.ts";

/** Tells how far the work is. Signals and messages are handled before it resolves. */
export type Report = (progress: TransferProgress) => Promise<void>;

export const batchEvents = 10_000;

export async function writeRecording(
  path: string,
  { meta, events, annotations, source }: WholeSession,
  report: Report,
): Promise<void> {
  const file = SessionFile.create(path, { ...meta, id: newSessionId() }, source);
  try {
    file.annotate(annotations);
    for (let from = 0; from < events.length; from += batchEvents) {
      await report({ words: "Writing the recording", share: from / events.length });
      file.append(events.slice(from, from + batchEvents));
    }
  } finally {
    file.close();
  }
}
