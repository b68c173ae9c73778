/**
 * Converts one map of a history file, in EDN or JSON, to a line of the history.
 *
 * A known field that cannot be used is refused if it says what was asked or answered, because a verdict without it
 * would be about another history. Any other is ignored with a note. A field with the value null counts as absent.
 * ./other-fields.ts looks at the fields that are not known.
 */
import { faultImpacts } from "../../trace/faults/impact.ts";
import type { Mutable } from "../../mutable.ts";
import { conditionIn } from "../answers/conditions.ts";
import { nameOf } from "./edn.ts";
import { errorName, noSuchKey, preconditionFailed } from "../answers/errors.ts";
import { refOf } from "../recorded/event-refs.ts";
import { isReading, isUpdating, takesCondition } from "../functions.ts";
import { faultKinds, nemesis } from "./nemesis.ts";
import type { Condition, EventRef, FaultInterval } from "../types.ts";
import { depthMax, isList, isMap, isNumber, isShallow, Numeral, type Value } from "../value.ts";

const lineTypes = ["invoke", "ok", "fail", "info"] as const;
export type LineType = (typeof lineTypes)[number];

/** One line of a history: the invocation or the return of an operation. */
export interface HistoryLine {
  /** Line number from 1. */
  readonly line: number;
  /** Its `index`, or else its position in the file, from 0. See ./places.ts. */
  readonly citedIndex: number;
  readonly process: string;
  readonly type: LineType;
  readonly f: string;
  readonly key: string | null;
  /** The request (invoke) or the answer (ok). */
  readonly value: Value;
  /** Nanoseconds since the beginning; null when the line has no time. */
  readonly time: number | null;
  readonly index: number | null;
  /** The client behind the process, where a client has several processes one after the other. */
  readonly clientName?: string;
  readonly isFinal?: boolean;
  readonly token?: string;
  readonly mayRepeat?: boolean;
  readonly if?: Condition;
  readonly error?: string;
  /** The text of the error. It is only shown, so any other form of this field is ignored. */
  readonly reason?: string;
  readonly version?: number;
  readonly node?: string;
  /** It is only shown, like `reason`. */
  readonly servedBy?: string;
  readonly events?: readonly EventRef[];
  /** On a line of the nemesis that names the kind of its fault. */
  readonly kind?: FaultInterval["kind"] | undefined;
  readonly impact?: FaultInterval["impact"];
}

/** How a notation writes a name, and the example that errors show. */
export interface Notation {
  readonly name: (name: string) => string;
  readonly example: string;
  /** The notation's word for an operation. */
  readonly map: string;
}

export const json: Notation = {
  name: (name) => `"${name}"`,
  example: '{"process":0,"type":"invoke","f":"read","key":"x"}',
  map: "a JSON object",
};

export const edn: Notation = {
  name: (name) => `:${name}`,
  example: "{:process 0, :type :invoke, :f :read, :value nil}",
  map: "a map",
};

export type Fields = Readonly<Record<string, Value>>;

/** What is wrong with a field. The message goes on after its name. */
export class FieldError extends Error {
  readonly field: string;

  constructor(field: string, problem: string) {
    super(problem);
    this.field = field;
  }
}

/** A field without which the line can still be judged. A recorder may use its name for something else. */
export class UnusableField extends FieldError {}

type Line = Mutable<HistoryLine>;

/** The fields that every line has, or may leave out without a consequence. */
export const commonFields: ReadonlySet<string> = new Set([
  "process",
  "type",
  "f",
  "key",
  "value",
  "time",
  "index",
]);

export const isStep = (step: Value): boolean =>
  isList(step) && ["r", "w", "append"].some((kind) => kind === step[0]);

/** The field `f`. Elle's histories of transactions may leave it out. */
export const functionIn = ({ f, value = null }: Fields): Value | undefined =>
  f ?? (isList(value) && value.every(isStep) ? "txn" : undefined);

/** Reads the common fields, and all that count on a line of the nemesis. Throws FieldError. */
export function historyLine(
  { line, citedIndex }: Pick<Line, "line" | "citedIndex">,
  fields: Fields,
  notation: Notation,
): Line {
  const { process = null, type, key = null, value = null, time = null, index = null } = fields;
  const f = functionIn(fields);
  const name = processName(process);
  if (name === null) throw new FieldError("process", "must be a whole number or a name");
  const lineType = lineTypes.find((known) => known === type);
  if (lineType === undefined) throw new FieldError("type", "must be invoke, ok, fail or info");
  if (typeof f !== "string" || f === "")
    throw new FieldError("f", "must name the operation, such as read or write");
  if (isMap(key) && notation === json) throw new FieldError("key", "must be a string or a number");
  const found: Line = {
    line,
    citedIndex,
    process: name,
    type: lineType,
    f,
    key: key === null ? null : nameOf(shallow("key", key)),
    value: shallow("value", value),
    time: placeIn("time", time, Number.isFinite),
    index: placeIn("index", index, Number.isSafeInteger),
  };
  if (typeof fields["reason"] === "string") found.reason = fields["reason"];
  if (typeof fields["served-by"] === "string") found.servedBy = fields["served-by"];
  if (name !== nemesis) return found;
  return {
    ...found,
    kind: faultKinds.find((kind) => kind === fields["kind"]),
    impact: faultImpacts.find((name) => fields[name] === true),
  };
}

/** The further fields of a client's line. Each function puts its field into the line, or throws FieldError. */
export const rareFields = new Map<string, (line: Line, value: Value) => void>([
  ["client-name", (line, value) => (line.clientName = nameIn("client-name", value))],
  ["node", (line, value) => (line.node = nameIn("node", value))],
  ["events", (line, value) => (line.events = eventsIn(value))],
  ["final?", (line, value) => markFinal(line, "final?", value)],
  // The final polls of Maelstrom's logs follow an assign that seeks to the beginning.
  ["seek-to-beginning?", (line, value) => markFinal(line, "seek-to-beginning?", value)],
  ["token", (line, value) => (line.token = tokenIn(line, value))],
  ["may-repeat?", (line, value) => (line.mayRepeat = flagIn("may-repeat?", value))],
  ["if", (line, value) => (line.if = conditionOf(line, value))],
  ["version", (line, value) => (line.version = versionIn(line, value))],
  ["error", takeError],
]);

function shallow(field: string, value: Value): Value {
  if (!isShallow(value)) throw new FieldError(field, `is nested more than ${depthMax} deep`);
  return value;
}

/** Null where it is not a name. */
function processName(process: Value): string | null {
  if (typeof process === "string") return process;
  if (process instanceof Numeral) return /^-?\d+$/.test(process.text) ? process.text : null;
  return typeof process === "number" && Number.isInteger(process) ? String(process) : null;
}

function placeIn(field: string, value: Value, isGood: (value: number) => boolean): number | null {
  const near = value instanceof Numeral ? Number(value.text) : value;
  // Jepsen writes -1 when there is no value.
  if (near === null || near === -1) return null;
  if (typeof near === "number" && isGood(near) && near >= 0) return near;
  throw new FieldError(field, "must be a number from 0 up");
}

function nameIn(field: string, value: Value): string {
  if (typeof value === "string" || isNumber(value)) return nameOf(value);
  throw new UnusableField(field, "must be a string or a number");
}

function flagIn(field: string, value: Value): boolean {
  if (typeof value !== "boolean") throw new UnusableField(field, "must be true or false");
  return value;
}

function markFinal(line: Line, field: string, value: Value): void {
  if (!flagIn(field, value)) return;
  if (isUpdating(line.f) || line.f === "delete" || line.f === "inc")
    throw new UnusableField(field, `marks a read, so remove it from this ${line.f}`);
  line.isFinal = true;
}

function tokenIn({ f }: Line, value: Value): string {
  if (isReading(f) || f === "contains" || f === "poll" || f === "echo")
    throw new UnusableField("token", `identifies a retried write, so remove it from this ${f}`);
  return nameIn("token", value);
}

const isVersion = (value: Value): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

function conditionOf({ f }: Line, value: Value): Condition {
  if (!takesCondition(f))
    throw new FieldError("if", `is judged only on a put, write or delete, not on this ${f}`);
  const condition = conditionIn(shallow("if", value));
  const isWhole = isMap(value) && Object.keys(value).length === 1;
  if (condition !== undefined && isWhole && ("value" in condition || isVersion(condition.version)))
    return condition;
  throw new FieldError("if", "must have one field: value, or version with a whole number from 0 up");
}

function versionIn({ type, f }: Line, value: Value): number {
  if (type === "invoke" && takesCondition(f) && isVersion(value))
    throw new FieldError(
      "version",
      'belongs on an ok; to make a write conditional on a version, use "if":{"version":7}',
    );
  if (type !== "ok") throw new UnusableField("version", "belongs on an ok");
  if (!isReading(f) && !takesCondition(f) && f !== "cas" && f !== "txn")
    throw new UnusableField("version", `applies only to a key's value, so remove it from this ${f}`);
  if (!isVersion(value)) throw new UnusableField("version", "must be a whole number from 0 up");
  return value;
}

function takeError(line: Line, value: Value): void {
  const { type, f, value: answer } = line;
  const isFailure = type === "fail" || type === "info";
  // Programs that write every field on every line have these for "no error".
  if (value === false || value === "" || (value === 0 && !isFailure)) return;
  const error = errorName(shallow("error", value));
  if (isFailure || (error !== noSuchKey && error !== preconditionFailed)) {
    line.error = error;
    return;
  }
  const isEmpty = answer === null || (isList(answer) && answer.length === 2 && answer[1] === null);
  const agrees =
    error === noSuchKey ? (isReading(f) || f === "delete") && isEmpty : f === "cas" && answer === false;
  if (type !== "ok" || !agrees)
    throw new FieldError("error", `is ${error}, so the type of this line must be fail`);
}

function eventsIn(value: Value): EventRef[] {
  const refs = isList(value) ? value.filter(isEventRef) : [];
  if (!isList(value) || refs.length < value.length)
    throw new UnusableField("events", 'must be a list of {"node":"node-1","life":1,"seq":1}');
  return refs.map(refOf);
}

function isEventRef(value: Value): value is Value & EventRef {
  return (
    isMap(value) &&
    typeof value["node"] === "string" &&
    Number.isSafeInteger(value["life"]) &&
    Number.isSafeInteger(value["seq"])
  );
}
