/**
 * Checks rows when they enter a table. If a row could come back from the log as a different value, a node would differ
 * from its own replay. So a row is a value that JSON can represent without loss: no NaN, no -0, no undefined in a list,
 * no half of a surrogate pair. Rows are frozen, because a row changed in place would be a change that is missing in the
 * log.
 */
import type { Row } from "../../../node/tables/types.ts";

const depthMax = 100;
const rowKeyCharactersMax = 1_024;

/**
 * Returns null when `value` can be a row. Otherwise returns the problem, as a phrase to follow the name of the value.
 */
export function problemOfRow(value: unknown, depth = 0): string | null {
  if (depth > depthMax) return `is nested more than ${depthMax} deep`;
  switch (typeof value) {
    case "boolean":
      return null;
    case "string":
      return value.isWellFormed() ? null : "holds text that is not well-formed Unicode";
    case "number":
      return Number.isFinite(value) && !Object.is(value, -0) ? null : `holds the number ${numberName(value)}`;
    case "object":
      if (value === null) return null;
      if (Array.isArray(value)) return firstProblem(value, depth);
      if (!isPlain(value)) return "holds an object that is not a plain one";
      if (!Object.keys(value).every((name) => name.isWellFormed() && name !== "__proto__"))
        return "holds a name that no row may have";
      return firstProblem(
        Object.values(value).filter((field) => field !== undefined),
        depth,
      );
    default:
      return `holds something that is not JSON (${typeof value})`;
  }
}

/** Returns null when `key` can be the key of a row. */
export function problemOfKey(key: unknown): string | null {
  if (typeof key !== "string" || key === "") return "is not a text of one character or more";
  if (key.length > rowKeyCharactersMax) return `is longer than ${rowKeyCharactersMax} characters`;
  return key.isWellFormed() ? null : "is not well-formed Unicode";
}

/** Freezes the row with everything in it and returns it. */
export function frozen<Value extends Row | undefined>(row: Value): Value {
  if (typeof row === "object" && row !== null && !Object.isFrozen(row)) {
    Object.freeze(row);
    for (const field of Object.values(row)) frozen(field);
  }
  return row;
}

const numberName = (value: number) => (Object.is(value, -0) ? "-0" : String(value));

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

function firstProblem(values: readonly unknown[], depth: number): string | null {
  for (const value of values) {
    const problem = problemOfRow(value, depth + 1);
    if (problem !== null) return problem;
  }
  return null;
}
