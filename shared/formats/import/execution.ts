/** The events and notes that a reader has made of one run. It knows no reader, so the site loads only that of pages. */
import type { TraceEvent } from "../../events/event.ts";
import { Problems } from "./problems.ts";
import { type Draft, settle } from "./settle.ts";

/** What becomes one session. */
export interface Execution {
  /** Its name in a log with several executions; otherwise empty. */
  readonly label: string;
  readonly events: readonly TraceEvent[];
  /** Sentences about what was repaired or left out. */
  readonly notes: readonly string[];
}

export function executionOf(label: string, read: (problems: Problems) => readonly Draft[]): Execution {
  const problems = new Problems();
  const drafts = read(problems);
  const isTimeless = drafts.length > 0 && drafts.every(({ at }) => Number.isNaN(at));
  const events = settle(drafts, problems);
  const timeless = isTimeless ? ["The log has no times, so only the order of its events is known."] : [];
  return { label, events, notes: [...problems.sentences, ...timeless] };
}
