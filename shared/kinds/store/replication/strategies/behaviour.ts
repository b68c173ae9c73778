/**
 * The functions of a conflict strategy: how a write changes a key, how two copies are merged, and which values readers
 * see.
 */
import type { KeyState, Version } from "../../../../clock/dotted.ts";
import type { VectorClock } from "../../../../clock/vector-clock.ts";
import type { OperationErrorCode } from "../types.ts";

/** Why a write was refused. Nothing has changed. */
export interface Refusal {
  readonly code: Extract<OperationErrorCode, "bad_value" | "bad_context" | "not_yet">;
  readonly message: string;
}

export interface Behaviour {
  /**
   * The key's state after a client that had seen `context` has written `version`. The dot of `version` is newer than
   * all dots in `known` and `context`, and its stamp is above those of all versions in `known`.
   */
  readonly write: (known: KeyState, version: Version, context: VectorClock) => KeyState | Refusal;
  /**
   * Merges the states of two replicas: commutative, associative and idempotent. Returns `a` itself when `b` adds
   * nothing, and otherwise `b` itself when `a` adds nothing. So a caller that gets its own state back has learned
   * nothing new.
   */
  readonly merge: (a: KeyState, b: KeyState) => KeyState;
  /** The values that readers see: one, or several concurrent ones. Empty when the key is absent or deleted. */
  readonly values: (state: KeyState) => readonly string[];
}
