/**
 * A set. The state has one digit for each element that occurs, "1" when it is in the set. When nobody reads the whole
 * set, its elements are independent of each other. A lost element, or one that came back, shows even when that element
 * is checked alone.
 */
import type { Operation } from "../types.ts";
import { canonical, isList, type Value } from "../value.ts";
import {
  type Action,
  isUnknown,
  type Model,
  reading,
  shortened,
  unknownFunction,
  wrongInitial,
  wrongShape,
} from "./model.ts";

const functions = ["add", "remove", "contains", "read"];

function elementsOf(operation: Operation): readonly string[] {
  if (operation.f !== "read") return [canonical(operation.input)];
  if (isUnknown(operation)) return [];
  if (!isList(operation.output)) throw wrongShape(operation, "output", "a list");
  return operation.output.map(canonical);
}

const withDigit = (state: string, index: number, digit: string) =>
  state[index] === digit ? state : state.slice(0, index) + digit + state.slice(index + 1);

function readOf(operation: Operation, indexOf: ReadonlyMap<string, number>): Action {
  const elements = elementsOf(operation);
  const digits = Array.from({ length: indexOf.size }, () => "0");
  for (const element of elements) digits[indexOf.get(element)!] = "1";
  // An answer that shows an element twice is not a set, so no state explains it.
  return reading(new Set(elements).size === elements.length ? digits.join("") : null);
}

function actionOf(operation: Operation, indexOf: ReadonlyMap<string, number>): Action | null {
  const { f, output } = operation;
  if (f === "read") return isUnknown(operation) ? null : readOf(operation, indexOf);
  const index = indexOf.get(canonical(operation.input))!;
  if (f === "contains") {
    if (isUnknown(operation)) return null;
    if (typeof output !== "boolean") throw wrongShape(operation, "output", "true or false");
    const digit = output ? "1" : "0";
    return {
      effect: `${digit} at ${index}`,
      isRead: true,
      apply: (state) => (state[index] === digit ? state : null),
    };
  }
  const digit = f === "add" ? "1" : "0";
  return { effect: `${f} ${index}`, isRead: false, apply: (state) => withDigit(state, index, digit) };
}

/**
 * Checks each element alone: a read says for each element whether it was in the set. That is enough when no operation
 * reads the whole set.
 */
function parts(operations: readonly Operation[]): ReturnType<NonNullable<Model["parts"]>> {
  const reads = operations.filter(({ f, outcome }) => f === "read" && outcome === "ok");
  const inside = reads.map((read) => new Set(elementsOf(read)));
  const byElement = new Map<string, { element: Value; operations: Operation[] }>();
  const partOf = (element: Value) => {
    const text = canonical(element);
    if (!byElement.has(text)) byElement.set(text, { element, operations: [] });
    return byElement.get(text)!;
  };
  for (const operation of operations) {
    if (operation.f !== "read") partOf(operation.input).operations.push(operation);
    else if (operation.outcome === "ok")
      for (const element of operation.output as readonly Value[]) partOf(element);
  }
  for (const [text, { element, operations: part }] of byElement) {
    reads.forEach((read, index) => {
      part.push({ ...read, f: "contains", input: element, output: inside[index]!.has(text) });
    });
    part.sort((a, b) => a.invoked - b.invoked);
  }
  return { parts: [...byElement.values()].map((part) => part.operations), areEnough: reads.length === 0 };
}

/**
 * True for an operation without an answer that can be left out: an addition that nobody saw, or a removal of an element
 * that nobody missed.
 */
function isUnseen(operation: Operation, operations: readonly Operation[]): boolean {
  if (!isUnknown(operation) || (operation.f !== "add" && operation.f !== "remove")) return false;
  const element = canonical(operation.input);
  const wanted = operation.f === "add";
  return !operations.some((other) => {
    if (isUnknown(other)) return false;
    if (other.f === "contains") return other.output === wanted && canonical(other.input) === element;
    return other.f === "read" && elementsOf(other).includes(element) === wanted;
  });
}

export const set: Model = {
  parts,
  name: "set",
  description:
    "A set, empty at first: add(value), remove(value), contains(value) → true or false, read() → its elements in any order.",
  compile: (operations, isExact = false, initial = []) => {
    if (!isList(initial)) throw wrongInitial("a list of elements", initial);
    const held = new Set(initial.map(canonical));
    const indexOf = new Map([...held].map((element, index) => [element, index]));
    for (const operation of operations) {
      if (!functions.includes(operation.f)) throw unknownFunction("set", functions, operation);
      for (const element of elementsOf(operation)) {
        if (!indexOf.has(element)) indexOf.set(element, indexOf.size);
      }
    }
    const elements = [...indexOf.keys()];
    return {
      initial: "1".repeat(held.size).padEnd(indexOf.size, "0"),
      actions: operations.map((operation) =>
        !isExact && isUnseen(operation, operations) ? null : actionOf(operation, indexOf),
      ),
      show: (state) => {
        const inside = elements.filter((_, index) => state[index] === "1");
        return inside.length === 0 ? "is empty" : `holds ${shortened(`{${inside.join(", ")}}`)}`;
      },
    };
  },
  shows: (reader, writer) =>
    writer.f === "add" &&
    !isUnknown(reader) &&
    (reader.f === "read" || (reader.f === "contains" && reader.output === true)) &&
    elementsOf(reader).includes(canonical(writer.input)),
};
