/** Checks what a driver's functions return. */
import { inspect } from "node:util";
import type { Json } from "../../../../../shared/events/event.ts";
import { resultBytesMax } from "./lab-object.ts";
import type { ExportName } from "./messages.ts";

/** `mistake` follows the name of the function. */
type Result = { readonly value: Json } | { readonly mistake: string };

const shown = (value: unknown) =>
  inspect(value, { depth: 0, breakLength: Infinity, compact: true, maxStringLength: 40 }).slice(0, 80);

export const resultOf: Readonly<Record<ExportName, (value: unknown) => Result>> = {
  ready(value) {
    if (value === true) return { value };
    if (value === false || value === "") return { value: "the driver's ready returns false" };
    if (typeof value === "string") return { value: value.slice(0, 500) };
    return {
      mistake: `has returned ${shown(value)}: return true, false, or a text that says what is missing`,
    };
  },
  role(value = null) {
    if (value === null || (typeof value === "string" && /^\P{Cc}{1,40}$/u.test(value))) return { value };
    return { mistake: `has returned ${shown(value)}: return a word such as "leader", or null` };
  },
  invoke(value = null) {
    try {
      if (JSON.stringify(value, onlyJson).length <= resultBytesMax) return { value: value as Json };
      return { mistake: "has returned more than 16 MB: return less" };
    } catch (error) {
      const what =
        error instanceof NotJson ? error.message : "a value that contains itself, or is far too large";
      return {
        mistake: `has returned ${what}, which is not JSON: return texts, numbers, lists and plain objects`,
      };
    }
  },
};

class NotJson extends Error {}

/** JSON.stringify would silently turn a Set into {} and NaN into null, and a checker would judge that. */
function onlyJson(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const given = this[key];
  const isPlain =
    typeof given === "object"
      ? given === null ||
        Array.isArray(given) ||
        [Object.prototype, null].includes(Object.getPrototypeOf(given))
      : ["string", "boolean", "undefined"].includes(typeof given) || Number.isFinite(given);
  if (isPlain) return value;
  throw new NotJson(shown(given));
}
