/** What a node holds after each of its steps, as fields that a slide can show beside the node's lane. */
import { isRecord } from "../../events/detail.ts";
import type { Json, RecordedEvent } from "../../events/event.ts";

/** An entry of a log. */
export interface Cell {
  readonly text: string;
  readonly isCommitted: boolean;
}

export interface StateField {
  readonly value: string | readonly Cell[];
  /** True when it is known to outlast a crash. Only such fields are shown while the node is down. */
  readonly isDurable?: boolean;
}

export interface NodeState {
  /** The state holds from this event on. */
  readonly event: RecordedEvent;
  /** A field that the node does not have in its present role is null. */
  readonly fields: ReadonlyMap<string, StateField | null>;
}

/** The text of a field that is empty. */
export const none = "none";

/** A value as a paper writes it. A record is a tuple: (reply, [1, 1, 0]). */
export function tupleText(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(tupleText).join(", ")}]`;
  if (isRecord(value)) return `(${Object.values(value).map(tupleText).join(", ")})`;
  if (value === null || value === "") return none;
  return typeof value === "string" ? value : JSON.stringify(value);
}

/** A field of a message, along its arrow. */
export function fieldText(value: Json): string {
  if (typeof value !== "boolean") return tupleText(value);
  return value ? "yes" : "no";
}
