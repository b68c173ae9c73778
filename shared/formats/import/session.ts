/** A whole session, in memory, on its way from one format into another. */
import type { Annotations } from "../../contract/annotations.ts";
import type { Source } from "../../contract/source.ts";
import type { TraceEvent } from "../../events/event.ts";

export interface WholeSession {
  readonly meta: { name: string; createdAt: number; recordedBy: string; note?: string };
  /** The id of an event is its position, counted from 1. */
  readonly events: readonly TraceEvent[];
  readonly annotations: Annotations;
  /** Only a session with all events of its run has one, because slides are computed from these events. */
  readonly source?: Source | null;
}
