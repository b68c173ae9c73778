/** A whole session in memory, on its way from one format into another. */
import type { Annotations } from "../../shared/contract/annotations.ts";
import type { Source } from "../../shared/contract/source.ts";
import type { TransferProgress } from "../../shared/contract/transfer.ts";
import type { TraceEvent } from "../../shared/trace/event.ts";
import { SessionFile, type SessionMeta } from "../sessions/file.ts";
import { newSessionId } from "../sessions/sessions.ts";

export interface Recording {
  readonly meta: Omit<SessionMeta, "id">;
  /** The id of an event is its position, counted from 1. */
  readonly events: readonly TraceEvent[];
  readonly annotations: Annotations;
  /** Only a recording with all events of its run has one, because slides are computed from these events. */
  readonly source?: Source | null;
}

/** Tells how far the work is. Signals and messages are handled before it resolves. */
export type Report = (progress: TransferProgress) => Promise<void>;

export const batchEvents = 10_000;

export async function writeRecording(
  path: string,
  { meta, events, annotations, source }: Recording,
  report: Report,
): Promise<void> {
  const file = SessionFile.create(path, { ...meta, id: newSessionId() }, source);
  try {
    file.annotate(annotations);
    for (let from = 0; from < events.length; from += batchEvents) {
      await report({ words: "Writing the session", share: from / events.length });
      file.append(events.slice(from, from + batchEvents));
    }
  } finally {
    file.close();
  }
}
