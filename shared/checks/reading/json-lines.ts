/**
 * Histories in JSON with one line for each invocation and each return. `lightcone run` writes this format, and it is the
 * easiest one to write from any program.
 *
 *   {"process":0,"type":"invoke","f":"write","key":"x","value":1,"time":1000,"index":0}
 *   {"process":0,"type":"ok","f":"write","key":"x","value":1,"time":2500,"index":1}
 *
 * `type` is invoke, ok, fail (certainly did not happen) or info (may have happened). `time` is nanoseconds since the
 * beginning. `key`, `value`, `time` and `index` may be left out; ./history-line.ts has the other fields. Empty lines and
 * lines that begin with # or // are ignored.
 */
import { errorTextOf } from "../evidence/error-counts.ts";
import { Forms } from "./forms.ts";
import { json } from "./history-line.ts";
import { HistoryParser } from "./history-parser.ts";
import { nameTwice } from "./json-names.ts";
import type { LineOrder } from "./line-order.ts";
import { isRemark, type Line, Lines } from "./lines.ts";
import { nemesis } from "./nemesis.ts";
import type { FaultInterval, History, Operation } from "../types.ts";
import { parseJson, type Value } from "../value.ts";

const notJson = `this is not JSON; each line is one object such as ${json.example}`;

/** Finds words such as NaN that programs write for numbers, although JSON does not have them. */
function noNumber(text: string): string | null {
  const [, word] = /[:,[]\s*(-?(?:NaN|Infinity))\s*[,}\]]/.exec(text) ?? [];
  return word === undefined
    ? null
    : `${word} is not JSON; write null where there is no value, else "${word}"`;
}

abstract class JsonOperations extends HistoryParser {
  constructor(file: string, order?: LineOrder) {
    super(file, json, order);
  }

  protected take(text: string, line: number, problem = notJson): void {
    let value: Value;
    try {
      value = parseJson(text);
    } catch (error) {
      const isSyntax = error instanceof SyntaxError;
      throw this.error(line, isSyntax ? (noNumber(text) ?? problem) : (error as Error).message);
    }
    const twice = nameTwice(text, value);
    if (twice !== null) throw this.error(line, `"${twice}" appears twice in one object; keep one`);
    this.add(value, line);
  }
}

/** Reads one operation from each line. */
export class JsonLinesReader extends JsonOperations {
  readonly #lines = new Lines(this.file);

  push(chunk: string): void {
    for (const line of this.#lines.push(chunk)) this.#read(line, notJson);
  }

  end(): History {
    this.#read(
      this.#lines.end(),
      "the file ends in the middle of this line; record it again, or remove the line to check the earlier operations",
    );
    return this.finish();
  }

  #read({ text, line }: Line, problem: string): void {
    if (!isRemark(text)) this.take(text, line, problem);
  }
}

/** Reads an array of operations, or operations that are printed over several lines. */
export class JsonFormsReader extends JsonOperations {
  readonly #forms = new Forms(this.file, "json");

  push(chunk: string): void {
    for (const { text, line } of this.#forms.push(chunk)) this.take(text, line);
  }

  end(): History {
    this.#forms.end();
    return this.finish();
  }
}

interface Written {
  readonly type: "invoke" | "ok" | "fail" | "info";
  readonly operation: Operation;
}

/**
 * Writes the history as JSON Lines, in the order of its positions. Reading them gives the same history again, except
 * for the line numbers. The info line of an unknown outcome stands before the next invocation of its process, or where
 * its time puts it.
 *
 * Programs read this file in run folders, so it keeps the names of the clients. Jepsen's tools get ./conventions.
 */
export function historyToJsonLines(history: History, faults: readonly FaultInterval[] = []): string {
  const changes = changesOf(faults);
  const lines: object[] = [];
  let [next, time] = [0, 0];
  const writeChangesBefore = (position: number) => {
    for (; next < changes.length && changes[next]!.at < position; next += 1) {
      lines.push({ process: nemesis, type: "info", ...changes[next]!.fields, time, index: lines.length });
    }
  };
  let latest = 0;
  for (const written of inOrder(history)) {
    const { type, operation } = written;
    if (type !== "info") latest = type === "invoke" ? operation.invoked : operation.returned;
    // An unknown outcome has no position of its own. In the run, it took the next one at the earliest.
    writeChangesBefore(type === "info" ? latest + 1 : latest);
    const line = lineOf(written, lines.length);
    time = line.time ?? time;
    lines.push(line);
  }
  writeChangesBefore(Infinity);
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}

/** The beginnings and ends of the faults, in the order of their positions. */
const changesOf = (faults: readonly FaultInterval[]) =>
  faults
    .flatMap(({ name, kind, from, to, impact }) => [
      { at: from, fields: { f: "start", value: name, kind, ...(impact && { [impact]: true }) } },
      ...(to === Infinity ? [] : [{ at: to, fields: { f: "stop", value: name, kind } }]),
    ])
    .sort((a, b) => a.at - b.at);

function lineOf({ type, operation }: Written, index: number) {
  const { process, f, key, input, output, invokedNs, returnedNs, token, node, events } = operation;
  const isInvoke = type === "invoke";
  const error = operation.isMismatch ? "compare_failed" : operation.error;
  const reason = errorTextOf(operation);
  const time = isInvoke ? invokedNs : returnedNs;
  return {
    process: /^(0|[1-9]\d{0,14})$/.test(process) ? Number(process) : process,
    type,
    f,
    ...(key !== null && { key }),
    value: isInvoke ? input : type === "ok" ? output : null,
    ...(time !== null && { time }),
    index,
    ...(isInvoke && token !== undefined && { token }),
    ...(isInvoke && operation.mayRepeat && { "may-repeat?": true }),
    ...(isInvoke && typeof operation.if === "object" && { if: operation.if }),
    ...(!isInvoke && error !== undefined && { error }),
    ...(!isInvoke && reason !== undefined && { reason }),
    ...(type === "ok" && operation.version !== undefined && { version: operation.version }),
    ...(isInvoke && operation.isFinal && { "final?": true }),
    ...(isInvoke && node !== undefined && { node }),
    ...(!isInvoke && operation.servedBy !== undefined && { "served-by": operation.servedBy }),
    ...(isInvoke && events !== undefined && { events }),
  };
}

/**
 * Invocations and returns in the order of their positions. Returns with an unknown outcome have no position and are
 * inserted at a fitting place.
 */
function* inOrder(history: History): Generator<Written> {
  const placed: { at: number; written: Written }[] = [];
  const unplaced = new Map<string, Operation>();
  for (const operation of history) {
    placed.push({ at: operation.invoked, written: { type: "invoke", operation } });
    const { outcome, returned } = operation;
    if (outcome !== "unknown") placed.push({ at: returned, written: { type: outcome, operation } });
  }
  placed.sort((a, b) => a.at - b.at);
  for (const { written } of placed) {
    const { operation, type } = written;
    const now = type === "invoke" ? operation.invokedNs : operation.returnedNs;
    const due = [...unplaced.values()].filter((open) => {
      const isPast = open.returnedNs !== null && now !== null && open.returnedNs < now;
      return isPast || (type === "invoke" && open.process === operation.process);
    });
    for (const open of due.sort(byReturn)) {
      unplaced.delete(open.process);
      yield { type: "info", operation: open };
    }
    yield written;
    if (type === "invoke" && operation.outcome === "unknown") unplaced.set(operation.process, operation);
  }
  for (const open of [...unplaced.values()].sort(byReturn)) {
    if (open.returnedNs !== null) yield { type: "info", operation: open };
  }
}

const byReturn = (a: Operation, b: Operation) => (a.returnedNs ?? 0) - (b.returnedNs ?? 0);
