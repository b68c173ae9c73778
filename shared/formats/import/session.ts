/** A whole session, as it was read from a page or a sketch. */
import type { Annotations } from "../../contract/annotations.ts";
import type { Source } from "../../contract/source.ts";
import type { TraceEvent } from "../../trace/event.ts";

export interface ImportedSession {
  readonly meta: { name: string; createdAt: number; recordedBy: string; note?: string };
  /** The id of an event is its position, counted from 1. */
  readonly events: readonly TraceEvent[];
  readonly annotations: Annotations;
  readonly source: Source | null;
}
