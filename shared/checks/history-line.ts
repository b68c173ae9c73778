/** Converts one map of a history file, in EDN or JSON, to a line of the history. */
import { conditionIn } from "./conditions.ts";
import { nameOf } from "./edn.ts";
import { errorName } from "./errors.ts";
import { HistoryError } from "./history-error.ts";
import { faultKinds } from "./nemesis.ts";
import { type HistoryLine, lineTypes } from "./pairing.ts";
import type { EventRef } from "./types.ts";
import { depthMax, isList, isMap, isNumber, isShallow, Numeral, type Value } from "./value.ts";

/** How a notation writes a name, and the example that errors show. */
export interface Notation {
  readonly name: (name: string) => string;
  readonly example: string;
  /** The notation's word for an operation. */
  readonly map: string;
}

/** Throws HistoryError, which names what is wrong in the map. */
export function historyLine(file: string, line: number, value: Value, notation: Notation): HistoryLine {
  const error = (problem: string) => new HistoryError(file, line, problem);
  const wrong = (name: string, wanted: string) => error(`${notation.name(name)} must ${wanted}`);
  if (!isMap(value)) throw error(`an operation is ${notation.map}, such as ${notation.example}`);
  const { process, type, f, key, token, node, events, "client-name": clientName } = value;
  const name = processName(process);
  if (name === null) throw wrong("process", "be a whole number or a name");
  const lineType = lineTypes.find((known) => known === type);
  if (lineType === undefined) throw wrong("type", "be invoke, ok, fail or info");
  if (typeof f !== "string" || f === "") throw wrong("f", "name the operation, such as read or write");
  const said = value["value"] ?? null;
  if (!isShallow(said)) throw error(`${notation.name("value")} is nested more than ${depthMax} deep`);
  const numberIn = (field: string, isGood: (value: number) => boolean): number | null => {
    const found = value[field] ?? null;
    if (found === null) return null;
    const near = found instanceof Numeral ? Number(found.text) : found;
    // Jepsen writes -1 when there is no value.
    if (near === -1) return null;
    if (typeof near === "number" && isGood(near) && near >= 0) return near;
    throw wrong(field, "be a number from 0 up");
  };
  if (key !== undefined && key !== null && typeof key !== "string" && !isNumber(key) && notation === json) {
    throw wrong("key", "be a string or a number");
  }
  const { if: expected, version } = value;
  const condition = expected !== undefined && isShallow(expected) ? conditionIn(expected) : undefined;
  return {
    line,
    process: name,
    type: lineType,
    f,
    key: key === undefined || key === null ? null : nameOf(key),
    value: said,
    time: numberIn("time", Number.isFinite),
    index: numberIn("index", Number.isSafeInteger),
    ...(typeof clientName === "string" && { clientName }),
    // The final polls of Maelstrom's logs follow an assign that seeks to the beginning.
    ...((value["final?"] === true || value["seek-to-beginning?"] === true) && { isFinal: true }),
    ...((typeof token === "string" || typeof token === "number") && { token: String(token) }),
    ...(condition !== undefined && { if: condition }),
    ...((value["error"] ?? null) !== null && { error: errorName(value["error"]!) }),
    ...(name === "nemesis" && {
      kind: faultKinds.find((kind) => kind === value["kind"]),
      isIdle: value["idle"] === true,
    }),
    ...(typeof version === "number" && { version }),
    ...(typeof node === "string" && { node }),
    ...(events !== undefined && notation === json && { events: eventsIn(events, error) }),
  };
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

/** Null where it is not a name. */
function processName(process: Value | undefined): string | null {
  if (typeof process === "string") return process;
  if (process instanceof Numeral) return /^-?\d+$/.test(process.text) ? process.text : null;
  return typeof process === "number" && Number.isInteger(process) ? String(process) : null;
}

function eventsIn(value: Value, error: (problem: string) => HistoryError): EventRef[] {
  const refs = isList(value) ? value.filter(isEventRef) : [];
  if (!isList(value) || refs.length < value.length) {
    throw error('"events" must be a list of {"node":"node-1","life":1,"seq":1}');
  }
  return refs.map(({ node, life, seq }) => ({ node, life, seq }));
}

function isEventRef(value: Value): value is Value & EventRef {
  return (
    isMap(value) &&
    typeof value["node"] === "string" &&
    Number.isSafeInteger(value["life"]) &&
    Number.isSafeInteger(value["seq"])
  );
}
