/**
 * A model of an object: which operations it understands, and which answers it may give in which state.
 *
 * A state is a string, and two states are equal exactly when their strings are. The search hashes and compares nothing
 * else. A model looks at all operations on one object at once (`compile`), because it can then leave out whatever no
 * operation asks for. Two states that no answer in this history distinguishes may share one string ({@link lost}), and
 * an operation without an answer whose effect nobody saw can be left out. Both keep the verdict exactly as it is and
 * make the search small.
 */
import { placeInFile } from "../place.ts";
import type { History, Operation } from "../types.ts";
import { listed } from "../../text/listed.ts";
import { canonical, isList, type Value } from "../value.ts";

export type LinearizableModelName =
  | "register"
  | "register-cas"
  | "kv"
  | "kv-append"
  | "counter"
  | "queue"
  | "set"
  | "list-append"
  | "mutex";

/**
 * Reports work that was done, in units of about one simple operation. It throws when the time is up, so a loop that
 * calls it needs no other way out.
 */
export type Pace = (work: number) => void;

/** One operation with its answer, as the search sees it. */
export interface Action {
  /** Two actions with equal effects do the same in every state, so the search does not try both. Unused for reads. */
  readonly effect: string;
  /** True when the operation never changes the state. It is then taken as soon as its answer fits. */
  readonly isRead: boolean;
  /** Returns the state after the operation, or null when it could not have given its answer in `state`. */
  readonly apply: (state: string) => string | null;
  /** The only state in which the operation can give its answer, where an explanation may have to begin with it. */
  readonly needs?: string;
  /** For a user's model: the answer that it gives in this state, as JSON. */
  readonly expected?: (state: string) => string | undefined;
  /** The fields below allow the fast ways of deciding. Each is set by one kind of object. */
  readonly register?: RegisterAccess;
  readonly text?: { readonly kind: "read" | "put" | "append"; readonly value: string };
  /** `units` is a whole number: the amount that is added, or the answer of a read. */
  readonly counter?: { readonly kind: "read" | "add"; readonly units: string };
  /** Absent when the queue was found empty. "anything" is a dequeue without an answer; its `value` has no meaning. */
  readonly queue?: { readonly kind: "enqueue" | "dequeue" | "anything"; readonly value: string };
}

/** "mismatch" is a compare-and-set that found any value but `found`. */
export type RegisterAccess =
  | { readonly kind: "read" | "mismatch"; readonly found: string; readonly wrote: null }
  | { readonly kind: "write"; readonly found: null; readonly wrote: string }
  | { readonly kind: "cas"; readonly found: string; readonly wrote: string };

export interface CompiledObject {
  readonly initial: string;
  /** One action for each operation. Null when the operation can be left out without changing the verdict. */
  readonly actions: readonly (Action | null)[];
  /**
   * True when only an overwriting operation leads out of the lost state. Operations that lead into it are then tried
   * last.
   */
  readonly isLostLast?: boolean;
  /** The values that a queue holds at first. */
  readonly queued?: readonly string[];
  /** Describes a state for people: "holds 2". */
  readonly show: (state: string) => string;
}

export interface Model {
  /** "state" is that of every user's model. */
  readonly name: LinearizableModelName | "state";
  /** One sentence: the operations, the initial value, and the meaning of null. */
  readonly description: string;
  /**
   * Throws an Error with one sentence when the model does not know the operation, or would have to ignore its request or
   * its answer. The other functions get only operations that have passed.
   */
  readonly verify: (operation: Operation) => void;
  /**
   * Compiles the operations on one object (one key, or no key) without failed ones. With `isExact`, states are not
   * merged, so that they can be shown, and only reads without an answer become null. `initial` is the value of the object
   * before the first operation; when it is absent, the value in the description counts. Throws an Error with one
   * sentence when `initial` has the wrong shape.
   */
  readonly compile: (
    operations: readonly Operation[],
    pace: Pace,
    isExact?: boolean,
    initial?: Value,
  ) => CompiledObject;
  /**
   * Splits the object into parts that must each be explainable alone, and that are easier to decide. When `areEnough`,
   * the whole object does not have to be decided. Operations in the parts keep their ids.
   */
  readonly parts?: (
    operations: readonly Operation[],
    pace: Pace,
  ) => { readonly parts: Iterable<readonly Operation[]>; readonly areEnough: boolean };
  /**
   * For a history whose answers can be meant in several ways: a model for each, with a sentence that says which. The
   * history is valid if one of them explains it. Empty when this model itself is meant.
   */
  readonly conventions?: (history: History) => readonly (readonly [Model, sentence: string])[];
  /** Marks an object whose state sums up its changes. That of a register or lock shows only the last. */
  readonly isCumulative?: true;
  /** Marks a user's model. An explanation must conclude nothing from the names of its operations. */
  readonly isOpaque?: true;
  /** For each writer, its value if the answer of `reader` shows it, and otherwise null. An explanation then names both. */
  readonly shownBy: (reader: Operation) => (writer: Operation) => string | null;
}

/** The same model, but every object held `initial` before the first operation. */
export const beginningWith = (model: Model, initial: Value | undefined): Model =>
  initial === undefined
    ? model
    : { ...model, compile: (operations, pace, isExact) => model.compile(operations, pace, isExact, initial) };

export const showsNothing = (): null => null;

/** `shownBy` for an answer that has these elements, which operations with the name `f` add. */
export function amongElements(elements: readonly Value[], f: string): (writer: Operation) => string | null {
  const texts = new Set(elements.map(textOf));
  return (writer) => (writer.f === f && texts.has(textOf(writer.input)) ? textOf(writer.input) : null);
}

/** The same as `canonical`, but faster for the most common values. */
export const textOf = (value: Value): string =>
  typeof value === "number" || value === null ? String(value) : canonical(value);

/** The work of going through a text once. */
export const workOn = (text: string): number => 1 + (text.length >>> 5);

/** The state for all states in which no answer of this history is possible until an operation overwrites everything. */
export const lost = "\u0000lost";

/** The position of an operation for messages: "line 12", "index 7" or "operation 5". */
export const placeOf = (operation: Operation): string =>
  placeInFile(operation) ?? `operation ${operation.id}`;

export function unknownFunction(model: string, functions: readonly string[], operation: Operation): Error {
  return new Error(
    `The model "${model}" understands ${listed(functions)}, not "${operation.f}" (${placeOf(operation)}).`,
  );
}

export function wrongShape(operation: Operation, what: "input" | "output", wanted: string): Error {
  const found = canonical(what === "input" ? operation.input : operation.output);
  const verb = what === "input" ? "takes" : "returns";
  return new Error(
    `${anOperation(operation)} ${verb} ${wanted}, not ${shortened(found)} (${placeOf(operation)}).`,
  );
}

const anOperation = ({ f }: Operation) => `${/^[aeio]/.test(f) ? "An" : "A"} ${f}`;

/** True for an answer that says only that the operation succeeded. Jepsen's histories repeat the request. */
export function isAcknowledgement({ input, output }: Operation): boolean {
  if (output === null || output === input || output === true || output === "ok" || output === "OK")
    return true;
  return typeof output === "object" && isSame(output, input);
}

function isSame(a: Value, b: Value): boolean {
  if (a === b) return true;
  if (!isList(a) || !isList(b)) return canonical(a) === canonical(b);
  return a.length === b.length && a.every((item, index) => isSame(item, b[index]!));
}

/** Throws unless the answer is an acknowledgement. Any other answer says something that the model would ignore. */
export function verifyAcknowledgement(operation: Operation): void {
  if (isAcknowledgement(operation)) return;
  const { input, output } = operation;
  const request = input === null ? "" : ` of ${shortened(canonical(input))}`;
  const advice =
    output === false
      ? "if it had no effect, record it as fail"
      : "let the response repeat the request, or leave it out";
  throw new Error(
    `${anOperation(operation)}${request} cannot return ${shortened(canonical(output))} (${placeOf(operation)}): ${advice}.`,
  );
}

/** The error for an initial value that the model does not accept. */
export const wrongInitial = (wanted: string, initial: Value): Error =>
  new Error(`The initial value of this model must be ${wanted}, not ${shortened(canonical(initial))}.`);

export function keyMissing(model: string, operation: Operation): Error {
  return new Error(`${anOperation(operation)} of the model "${model}" needs a key (${placeOf(operation)}).`);
}

export const isUnknown = (operation: Operation) => operation.outcome === "unknown";

/** Text for people, shortened in the middle when it is long. */
export const shortened = (text: string) =>
  text.length <= 60 ? text : `${text.slice(0, 40)}…${text.slice(-16)}`;
