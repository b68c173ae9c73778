/**
 * The wording of requests, for each data type. Sentences, bars and lists of steps all use it, so an operation has the
 * same name everywhere. They differ only in how much of a long value they show.
 */
import { nameOf } from "./edn.ts";
import { isUpdating, takesNoValue } from "./functions.ts";
import type { Operation } from "./types.ts";
import { isList, isMap, type Value } from "./value.ts";

export interface Format {
  readonly key: (key: string) => string;
  readonly value: (value: Value) => string;
}

/** The word between the value and the key. */
export const prepositionOf = (f: string): string =>
  f === "remove" ? "from" : f === "contains" ? "in" : "to";

/** "write 1 to x", "cas x from 1 to 2". A user's operation has no known grammar: "book room-1 7". */
export function formatRequest(
  { f, key, input, access }: Pick<Operation, "f" | "key" | "input" | "access">,
  format: Format,
): string {
  const object = key === null ? "" : ` ${format.key(key)}`;
  if (input === null && (access !== undefined || !isUpdating(f))) return f + object;
  if (access !== undefined) return `${f}${object} ${format.value(input)}`;
  // Some histories repeat the answer in the request.
  if (takesNoValue(f) && f !== "inc") return f + object;
  if (f === "cas" && isList(input))
    return `cas${object} from ${input.map((value) => format.value(value)).join(" to ")}`;
  if (f === "transfer" && isMap(input)) {
    const { amount = null, from = null, to = null } = input;
    return `transfer ${format.value(amount)} from ${nameOf(from)} to ${nameOf(to)}`;
  }
  return `${f} ${format.value(input)}${key === null ? "" : ` ${prepositionOf(f)}${object}`}`;
}

/** A step of a transaction or a log: "append 3 to x", "read x: [1, 2]". */
export function formatStep(
  { kind, key, value }: { readonly kind: string; readonly key: string; readonly value: Value },
  isAnswered: boolean,
  format: Format,
): string {
  if (kind === "r") return `read ${format.key(key)}${isAnswered ? `: ${format.value(value)}` : ""}`;
  return formatRequest({ f: kind === "w" ? "write" : kind, key, input: value }, format);
}
