import type { ForeignStep } from "../steps.ts";
import type { Fields } from "./details.ts";
import type { SpanNode } from "./tree.ts";

/** A moment of a span. An answer that leaves before the end of its span is a step of its own. */
export interface SpanStep extends ForeignStep {
  readonly node: SpanNode;
  readonly role: "start" | "event" | "answer" | "end";
  /** Its time on the clock of its process. */
  readonly writtenAt: number;
  readonly detail: Fields;
}
