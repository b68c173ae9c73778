/** Mistakes in a user's workload. Whoever has loaded its file adds the line. */
import { messageOf } from "../../text/phrases.ts";
import type { Json } from "../../events/event.ts";
import { depthMax, Numeral } from "../value.ts";

export class Mistake extends Error {
  /** A clause. With a `cause`, it only names the function that has thrown. */
  readonly what: string;
  /** The user's function. */
  readonly at: unknown;

  constructor(what: string, at?: unknown, thrown?: { readonly cause: unknown }) {
    super(`In the workload, ${what}${thrown ? `: ${messageOf(thrown.cause)}` : "."}`, thrown);
    this.what = what;
    this.at = at;
  }
}

/** Runs `work`, which calls the user's function `at`. */
export function calling<Result>(name: string, at: unknown, work: () => Result): Result {
  let result: Result;
  try {
    result = work();
  } catch (cause) {
    throw cause instanceof Mistake ? cause : new Mistake(`${name} has failed`, at, { cause });
  }
  if (!(result instanceof Promise)) return result;
  result.catch(() => undefined);
  throw new Mistake(`${name} has returned a promise: only "call" may be async`, at);
}

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" &&
  value !== null &&
  [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** "a Map", "NaN". */
export function kindOfValue(value: unknown): string {
  if (value === undefined) return "nothing";
  if (value === null || typeof value === "number" || typeof value === "boolean") return String(value);
  const kind = typeof value === "object" ? (value.constructor?.name ?? "object") : typeof value;
  return `${/^[aeiou]/iu.test(kind) ? "an" : "a"} ${kind}`;
}

/**
 * A copy with sorted fields, so that equal values have equal texts. JSON.stringify alone would turn a Set into {} and NaN
 * into null, and all states would look alike. A number that JavaScript cannot hold becomes its digits.
 */
export function asJson(given: unknown, name: string, at?: unknown): Json {
  const copy = (value: unknown, depth: number): Json => {
    if (value === undefined || value === null) return null;
    if (typeof value === "string" || typeof value === "boolean") return value;
    if (typeof value === "number" && Number.isFinite(value)) return value;
    if (value instanceof Numeral) return value.text;
    const isDeep = depth > depthMax;
    if (!isDeep && Array.isArray(value)) return Array.from(value, (item) => copy(item, depth + 1));
    if (!isDeep && isRecord(value)) {
      const fields = Object.keys(value).filter((field) => value[field] !== undefined);
      return Object.fromEntries(fields.sort().map((field) => [field, copy(value[field], depth + 1)]));
    }
    const what = isDeep ? "a value that contains itself" : kindOfValue(value);
    throw new Mistake(
      `${name} has returned ${what}, which is not JSON: use strings, numbers, lists and plain objects`,
      at,
    );
  };
  return copy(given, 0);
}
