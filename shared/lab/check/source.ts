/** What a kind of node gives the check of a session if the lab can read its data only as a client. */
import type { ModelName } from "../../checks/model-table.ts";
import type { History } from "../../checks/types.ts";
import type { RecordedEvent } from "../../events/event.ts";

/** Sends one final read to this node. `attempt` counts from 0. Rejects with LabError. */
export type FinalRead = (node: string, attempt: number) => Promise<unknown>;

export interface ModelHistory {
  readonly model: ModelName;
  readonly history: History;
}

/** The requests of a live cluster as histories, for the checkers of their models. */
export interface HistorySource {
  take(event: RecordedEvent): void;
  /** True when nodes may lag behind, so that they need time before the final reads. */
  readonly isEventual?: boolean;
  /** What each node is asked at the end. */
  finalReads(): readonly FinalRead[];
  histories(): readonly ModelHistory[];
  /** The keys whose values the histories lack. */
  readonly leftOut?: readonly string[];
}
