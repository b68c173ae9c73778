/** How one kind of proof is told: what its bars carry, and what stands under the lanes. */
import type { Panel } from "../drawing/blocks.ts";
import type { Operation } from "../../checks/types.ts";

export interface Telling {
  readonly operations: readonly Operation[];
  badgeOf(operation: Operation): string | undefined;
  /** The colour of an operation that is not the guilty one. */
  toneOf(operation: Operation): string | null;
  /** An operation of which it matters that it had returned when the guilty one began. */
  readonly earlier: Operation | undefined;
  readonly panels: readonly Panel[];
  /** Sentences in small type at the end. */
  readonly notes: readonly string[];
}
