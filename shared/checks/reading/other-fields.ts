/**
 * The fields of a history's lines that the reader does not know.
 *
 * Most say nothing that a checker needs, such as a latency, and a note names them. But a recorder may have its own names
 * for the value, the key or a condition. Without those, every write would write null and every read would find it, so
 * such a history is refused.
 */
import { listed } from "../../text/listed.ts";
import { answersWithValue, asksWithValue, isReading, isUpdating } from "../functions.ts";
import {
  commonFields,
  FieldError,
  type Fields,
  type HistoryLine,
  type Notation,
  rareFields,
} from "./history-line.ts";
import type { Value } from "../value.ts";

/** Jepsen, Maelstrom and Lightcone's exports write these for people. */
const usual = new Set([
  "exception",
  "reason",
  "served-by",
  "faults",
  "op-index",
  "poll-ms",
  "sub-via",
  "rebalance-log",
  "debug",
]);

const namedMax = 5;

const lettersOf = (name: string): string => name.replaceAll(/[\W_]/g, "").toLowerCase();

/** Other names for known fields, as their letters. */
const aliases = new Map([
  ...[...commonFields, ...rareFields.keys()].map((name) => [lettersOf(name), name] as const),
  ..."input output in out arg args argument arguments result ret return returned response answer val v values"
    .split(" ")
    .map((name) => [name, "value"] as const),
  ..."k keys object obj register".split(" ").map((name) => [name, "key"] as const),
  ["isfinal", "final?"],
  ["idempotencykey", "token"],
]);

const conditionWords =
  /^(?:if|only ?if|unless|when|(?:pre)?cond(?:itions?|itional)?|expect(?:s|ed)?|compare|cas|guard|nx|xx|match)\b|\bif\b/;
/** These are conditions in a request. In an answer they say what a write has replaced. */
const formerWords = /^(?:prev|previous|old)\b/;
const successWords = /^(?:is )?(?:ok|result|output|success|succeeded|swapped|applied)$/;

/** Whether the verdict may depend on this field of the line. */
function isNeeded(field: string, value: Value, { type, f }: HistoryLine): boolean {
  if (type === "fail" || type === "info") return field === "error";
  if (field !== "value") return !["node", "events", "reason"].includes(field);
  if (type === "invoke") return !isReading(f);
  // The value of a write is in its request.
  return value === false || f === "cas" || !(isUpdating(f) || f === "delete");
}

interface Meaning {
  /** The known field that the name stands for. */
  readonly alias: string | undefined;
  /** The words of the name, in small letters with spaces between them. */
  readonly words: string;
  /** The first line with the field. */
  readonly line: number;
}

export class OtherFields {
  readonly #notation: Notation;
  readonly #meanings = new Map<string, Meaning>();
  /**
   * By field, function and type of line: the first line that has the field and lacks its value. Null once such a line
   * has both, because the field is then something else than the value.
   */
  readonly #alone = new Map<string, { readonly field: string; readonly line: HistoryLine } | null>();

  constructor(notation: Notation) {
    this.#notation = notation;
  }

  /** Takes a field of a client's line whose value is not null. Throws FieldError. */
  add(field: string, fields: Fields, line: HistoryLine): void {
    if (usual.has(field)) return;
    const { alias, words } = this.#meaningOf(field, line.line);
    const { type, f } = line;
    const { name } = this.#notation;
    const isFailure = type === "fail" || type === "info";
    if (alias !== undefined && (fields[alias] ?? null) === null && isNeeded(alias, fields[field]!, line))
      throw new FieldError(field, `is not a field of a history; name it ${name(alias)}`);
    if (isFailure) return;
    if (!isReading(f) && (conditionWords.test(words) || (type === "invoke" && formerWords.test(words))))
      throw new FieldError(
        field,
        `looks like a condition, which would not be judged; write it as ${name("if")}, or as a cas`,
      );
    if (type === "ok" && fields[field] === false && successWords.test(words) && line.value !== false)
      throw new FieldError(
        field,
        `is false on an ok; put the result in ${name("value")}, or make the type fail`,
      );
    if (!(type === "invoke" ? asksWithValue(f) : answersWithValue(f))) return;
    const place = `${type} ${f} ${field}`;
    if (fields["value"] !== undefined) this.#alone.set(place, null);
    else if (!this.#alone.has(place)) this.#alone.set(place, { field, line });
  }

  /** Why the history is refused, once all its lines are known. */
  get problem(): { readonly line: HistoryLine; readonly text: string } | null {
    const found = [...this.#alone.values()].find((each) => each !== null);
    if (found === undefined) return null;
    const { name } = this.#notation;
    const { line } = found;
    const { type, f } = line;
    const text = `this ${type} of a ${f} has ${name(found.field)} but no ${name("value")}; put its value in ${name("value")}, also if it is null`;
    return { line, text };
  }

  get notes(): readonly string[] {
    const names = [...this.#meanings].map(
      ([field, { line }]) => `${this.#notation.name(field)} (line ${line})`,
    );
    if (names.length === 0) return [];
    if (names.length === 1) return [`The field ${names[0]!} is not known, and was not checked.`];
    const named =
      names.length > namedMax ? [...names.slice(0, namedMax), `${names.length - namedMax} more`] : names;
    return [`The fields ${listed(named, "and")} are not known, and were not checked.`];
  }

  #meaningOf(field: string, line: number): Meaning {
    return this.#meanings.get(field) ?? this.#meanings.set(field, meaningOf(field, line)).get(field)!;
  }
}

function meaningOf(field: string, line: number): Meaning {
  const words = field
    .replaceAll(/(?<=[a-z])(?=[A-Z])|[\W_]+/g, " ")
    .trim()
    .toLowerCase();
  return { alias: aliases.get(lettersOf(field)), words, line };
}
