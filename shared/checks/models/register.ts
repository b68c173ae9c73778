/** Models of objects with one value: a register, a register with compare-and-set, and a store of registers by key. */
import { isRead } from "../functions.ts";
import type { Operation } from "../types.ts";
import { isList, type Value } from "../value.ts";
import {
  type Action,
  type CompiledObject,
  isAcknowledgement,
  isUnknown,
  keyMissing,
  lost,
  type LinearizableModelName,
  type Model,
  type Pace,
  type RegisterAccess,
  shortened,
  showsNothing,
  textOf,
  unknownFunction,
  verifyAcknowledgement,
  workOn,
  wrongShape,
} from "./model.ts";

/** The value that an operation found, if its answer shows one. */
export function foundBy(operation: Operation): Value | undefined {
  const { f, input, output, outcome } = operation;
  if (outcome !== "ok") return undefined;
  if (isRead(operation)) return output;
  return f === "cas" && output !== false && isList(input) ? input[0] : undefined;
}

/** The value that an operation has written, or may have. A delete writes null. */
export function writtenBy(operation: Operation): Value | undefined {
  const { f, input, output } = operation;
  if (f !== "cas") return isRead(operation) ? undefined : input;
  return output !== false && isList(input) ? input[1] : undefined;
}

function accessOf(operation: Operation): RegisterAccess {
  const { f, input, output } = operation;
  if (isRead(operation)) return { kind: "read", found: textOf(output), wrote: null };
  if (f !== "cas") return { kind: "write", found: null, wrote: textOf(input) };
  const pair = input as readonly [Value, Value];
  const found = textOf(pair[0]);
  return output === false
    ? { kind: "mismatch", found, wrote: null }
    : { kind: "cas", found, wrote: textOf(pair[1]) };
}

/** `after` is the state that stands for the written value. */
function actionOf(register: RegisterAccess, after: string): Action {
  const { kind, found } = register;
  switch (kind) {
    case "read":
      return { effect: kind, isRead: true, apply: (state) => (state === found ? state : null), register };
    case "mismatch":
      return { effect: kind, isRead: true, apply: (state) => (state === found ? null : state), register };
    case "write":
      return { effect: after, isRead: false, apply: () => after, register };
    case "cas": {
      const apply = (state: string) => (state === found ? after : null);
      return { effect: `${found}\n${after}`, isRead: false, apply, register };
    }
  }
}

function compile(
  operations: readonly Operation[],
  pace: Pace,
  isExact: boolean,
  initial: string,
): CompiledObject {
  /** Only the values that some operation must find have to be distinguished. */
  const needed = new Set<string>();
  let hasMismatch = false;
  const accesses = operations.map((operation) => {
    if (isUnknown(operation) && isRead(operation)) return null;
    const access = accessOf(operation);
    pace(workOn(access.found ?? access.wrote));
    if (access.found !== null) needed.add(access.found);
    if (access.kind === "mismatch") hasMismatch = true;
    return access;
  });
  const stateOf = (value: string | null) => (value !== null && (isExact || needed.has(value)) ? value : lost);
  return {
    initial: stateOf(initial),
    actions: accesses.map((access, index) => {
      if (access === null) return null;
      pace(1);
      const after = stateOf(access.wrote);
      // A write without an answer can be left out when nobody found its value. But if some compare-and-set failed,
      // this write may be the reason.
      if (after === lost && !hasMismatch && isUnknown(operations[index]!)) return null;
      const action = actionOf(access, after);
      return isExact && access.found !== null ? { ...action, needs: access.found } : action;
    }),
    show: (state) => `holds ${state === "null" ? "nothing" : shortened(state)}`,
  };
}

function verifyValues(operation: Operation): void {
  const { f, input, output } = operation;
  if (f === "cas") {
    if (!isList(input) || input.length !== 2) throw wrongShape(operation, "input", "a pair [from, to]");
    if (output !== false && !isAcknowledgement(operation))
      throw wrongShape(operation, "output", "true, false or its own pair");
  } else if (f === "delete" && input !== null) throw wrongShape(operation, "input", "no value");
  else if (!isRead(operation)) verifyAcknowledgement(operation);
}

function shownBy(reader: Operation): (writer: Operation) => string | null {
  const found = foundBy(reader.f === "cas" ? { ...reader, outcome: "ok" } : reader);
  if (found === undefined) return showsNothing;
  const text = textOf(found);
  return (writer) => {
    const written = writtenBy(writer);
    return written !== undefined && textOf(written) === text ? text : null;
  };
}

function registerModel(
  name: LinearizableModelName,
  description: string,
  functions: readonly string[],
  needsKey: boolean,
): Model {
  return {
    name,
    description,
    verify: (operation) => {
      if (!functions.includes(operation.f)) throw unknownFunction(name, functions, operation);
      if (needsKey && operation.key === null) throw keyMissing(name, operation);
      verifyValues(operation);
    },
    compile: (operations, pace, isExact = false, initial = null) =>
      compile(operations, pace, isExact, textOf(initial)),
    shownBy,
  };
}

export const register = registerModel(
  "register",
  "One value, null at first: write(value) and read() → value.",
  ["read", "write"],
  false,
);

export const registerCas = registerModel(
  "register-cas",
  "One value, null at first: write(value), read() → value, cas([from, to]), which returns false when it found another value.",
  ["read", "write", "cas"],
  false,
);

export const kv = registerModel(
  "kv",
  "Values by key, null where there is none: put(key, value), get(key) → value, delete(key), cas(key, [from, to]); read and write mean the same.",
  ["put", "get", "delete", "cas", "write", "read"],
  true,
);
