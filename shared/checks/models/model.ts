/**
 * A model of an object: which operations it understands, and which answers it may give in which state.
 *
 * A state is a string, and two states are equal exactly when their strings are. The search hashes and compares nothing
 * else. A model looks at all operations on one object at once (`compile`), because it can then leave out whatever no
 * operation asks for. Two states that no answer in this history distinguishes may share one string ({@link lost}), and
 * an operation without an answer whose effect nobody saw can be left out. Both keep the verdict exactly as it is and
 * make the search small.
 */
import type { Operation } from "../types.ts";
import { listed } from "../../text/listed.ts";
import { canonical, type Value } from "../value.ts";

export type LinearizableModelName =
  | "register"
  | "register-cas"
  | "kv"
  | "kv-append"
  | "counter"
  | "queue"
  | "set"
  | "list-append";

/** One operation with its answer, as the search sees it. */
export interface Action {
  /** Two actions of one history with equal effects do the same in every state, so the search does not try both. */
  readonly effect: string;
  /** True when the operation never changes the state. It is then taken as soon as its answer fits. */
  readonly isRead: boolean;
  /** Returns the state after the operation, or null when it could not have given its answer in `state`. */
  readonly apply: (state: string) => string | null;
  /**
   * The value that is read or written, if the object is a plain register without compare-and-set. This allows the fast
   * way of deciding.
   */
  readonly register?: { readonly kind: "read" | "write"; readonly value: string };
  /**
   * The same for a queue, unless it was found empty. "anything" is a dequeue without an answer; its `value` has no
   * meaning.
   */
  readonly queue?: { readonly kind: "enqueue" | "dequeue" | "anything"; readonly value: string };
}

/** A read that is possible only in this state. With null, it is never possible. */
export const reading = (value: string | null): Action => ({
  effect: `read ${value}`,
  isRead: true,
  apply: (state) => (state === value ? state : null),
});

export interface CompiledObject {
  readonly initial: string;
  /** One action for each operation. Null when the operation can be left out without changing the verdict. */
  readonly actions: readonly (Action | null)[];
  /**
   * True when only an overwriting operation leads out of the lost state. Operations that lead into it are then tried
   * last.
   */
  readonly isLostLast?: boolean;
  /** Describes a state for people: "holds 2". */
  readonly show: (state: string) => string;
}

export interface Model {
  readonly name: LinearizableModelName;
  /** One sentence: the operations, the initial value, and the meaning of null. */
  readonly description: string;
  /**
   * Compiles the operations on one object (one key, or no key) without failed ones. Throws an Error with one sentence
   * when the model does not know an operation or a value has the wrong shape. With `isExact`, states are not merged, so
   * that they can be shown, and only reads without an answer become null. `initial` is the value of the object before
   * the first operation; when it is absent, the value in the description counts.
   */
  readonly compile: (operations: readonly Operation[], isExact?: boolean, initial?: Value) => CompiledObject;
  /**
   * Splits the object into parts that must each be explainable alone, and that are easier to decide. When `areEnough`,
   * the whole object does not have to be decided. Operations in the parts keep their ids.
   */
  readonly parts?: (operations: readonly Operation[]) => {
    readonly parts: readonly (readonly Operation[])[];
    readonly areEnough: boolean;
  };
  /** Whether the answer of `reader` shows the value that `writer` wrote. An explanation then names both. */
  readonly shows: (reader: Operation, writer: Operation) => boolean;
}

/** The same model, but every object held `initial` before the first operation. */
export const beginningWith = (model: Model, initial: Value | undefined): Model =>
  initial === undefined
    ? model
    : { ...model, compile: (operations, isExact) => model.compile(operations, isExact, initial) };

/** The state for all states in which no answer of this history is possible until an operation overwrites everything. */
export const lost = "\u0000lost";

/** The position of an operation for messages: "line 12" or "operation 5". */
export const placeOf = (operation: Operation) =>
  operation.line === undefined ? `operation ${operation.id}` : `line ${operation.line}`;

export function unknownFunction(model: string, functions: readonly string[], operation: Operation): Error {
  return new Error(
    `The model "${model}" understands ${listed(functions)}, not "${operation.f}" (${placeOf(operation)}).`,
  );
}

export function wrongShape(operation: Operation, what: "input" | "output", wanted: string): Error {
  const found = canonical(what === "input" ? operation.input : operation.output);
  const verb = what === "input" ? "takes" : "answers";
  return new Error(`A ${operation.f} ${verb} ${wanted}, not ${shortened(found)} (${placeOf(operation)}).`);
}

/** The error for an initial value that the model does not accept. */
export const wrongInitial = (wanted: string, initial: Value): Error =>
  new Error(`What this model holds at first is ${wanted}, not ${shortened(canonical(initial))}.`);

export function keyMissing(model: string, operation: Operation): Error {
  return new Error(`A ${operation.f} of the model "${model}" needs a key (${placeOf(operation)}).`);
}

export const isUnknown = (operation: Operation) => operation.outcome === "unknown";

/** Text for people, shortened in the middle when it is long. */
export const shortened = (text: string) =>
  text.length <= 60 ? text : `${text.slice(0, 40)}…${text.slice(-16)}`;
