/**
 * The words for a client's request and its answer, for each data type. Checkers, lists of steps, pictures and the window
 * all use them. Each only says how it shows keys and values, and whether it has room for prose.
 */
import { plural } from "../../text/phrases.ts";

/** `V` is the type of values: JSON in events, and with exact numbers in a history. */
export interface Format<V> {
  readonly key: (key: V | string) => string;
  readonly value: (value: V) => string;
  /** For a label: "write x = 1" instead of "write 1 to x". */
  readonly isCompact?: boolean;
}

interface ClientRequest<V> {
  readonly f: string;
  readonly key?: V | string | undefined;
  readonly input?: V | undefined;
}

const isList = <V>(value: V): value is V & readonly V[] => Array.isArray(value);

/** The word between the value and the key. */
export const prepositionOf = (f: string): string =>
  f === "remove" ? "from" : f === "contains" ? "in" : "to";

/** On a register, set, counter, queue or log: "read x", "add 1 to x", "cas x from 1 to 2". */
export function formatRequest<V>({ f, key, input }: ClientRequest<NoInfer<V>>, format: Format<V>): string {
  const object = key === undefined ? "" : ` ${format.key(key)}`;
  if (input === undefined) return f + object;
  if (f === "cas" && isList<V>(input)) {
    const values = input.map((value) => format.value(value));
    return `cas${object} ${format.isCompact ? values.join("→") : `from ${values.join(" to ")}`}`;
  }
  const value = format.value(input);
  if (key === undefined) return `${f} ${value}`;
  return format.isCompact ? `${f}${object} = ${value}` : `${f} ${value} ${prepositionOf(f)}${object}`;
}

/** A transaction, a send or a poll: "append 3 to x, read y: [1, 2]", or as a label "append(x,3) r(y)". */
export function formatSteps<V>(steps: NoInfer<V>, format: Format<V>, isAnswered = false): string {
  if (!isList<V>(steps) || steps.length === 0) return format.value(steps);
  return steps.map((step) => formatStep(step, format, isAnswered)).join(format.isCompact ? " " : ", ");
}

function formatStep<V>(step: V, format: Format<V>, isAnswered: boolean): string {
  if (!isList(step)) return format.value(step);
  if (step.length !== 3) return step.map((part) => format.value(part)).join(" ");
  const f = format.value(step[0]!);
  const key = step[1] as V;
  const input = step[2] as V;
  if (format.isCompact) return `${f}(${format.key(key)}${f === "r" ? "" : `,${format.value(input)}`})`;
  if (f === "r") return `read ${format.key(key)}${isAnswered ? `: ${format.value(input)}` : ""}`;
  if (f === "send" && isAnswered && isList(input)) return `offset ${format.value(input[0] ?? input)}`;
  return formatRequest({ f: f === "w" ? "write" : f, key, input }, format);
}

/** A label counts the elements of a longer list. */
const listLettersMax = 20;

/** What a read has returned. */
export function formatRead<V>(value: NoInfer<V>, format: Format<V>): string {
  if (value === null) return "nothing";
  if (!format.isCompact || !isList<V>(value)) return format.value(value);
  const all = value.map((element) => format.value(element)).join(", ");
  return all.length > listLettersMax ? plural(value.length, "value") : all || "nothing";
}
