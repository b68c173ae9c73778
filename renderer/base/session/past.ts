/** Texts for the progress of reading. A live session is read from its end, first the present and then the past. */
import { type LabStore, useLab } from "../store.ts";
import { elapsed } from "../format.ts";

/** How much of the session has been read, "2:07 of 27:30"; null when nothing more is being read. */
function pastOf({ eventLog, loading }: LabStore): string | null {
  const { first, last, wholeFrom } = eventLog;
  if (wholeFrom === null || loading === null) return null;
  return `${elapsed(last - wholeFrom, 1_000)} of ${elapsed(last - first, 1_000)}`;
}

export const usePast = (): string | null => useLab(pastOf);
