/** Reads a history that a program holds as objects, exactly as if it had written them to a file of JSON Lines. */
import { inOneOrder } from "./edn.ts";
import { HistoryError } from "./history-error.ts";
import { HistoryReader } from "./read-history.ts";
import { exactNumber, Numeral, parseJson, type Value } from "../value.ts";

/** `JSON.stringify` alone would write NaN as null, and every Set and Map as {}, so that different values were equal. */
function exactly(_name: string, value: unknown): unknown {
  if (typeof value === "bigint") return exactNumber(String(value));
  if (typeof value === "number" && !Number.isFinite(value))
    throw new TypeError(`${value} is not a JSON value`);
  if (typeof value === "function" || typeof value === "symbol")
    throw new TypeError(`a ${typeof value} is not a JSON value`);
  if (value instanceof Error) return (value as { code?: unknown }).code ?? value.message;
  if (value instanceof Map) return Object.fromEntries(value as Map<string, unknown>);
  return value instanceof Set ? inOneOrder(parseJson(textOf([...value])) as Value[]) : value;
}

function textOf(entry: unknown): string {
  return JSON.stringify(entry, (name, value: unknown) => {
    const exact = exactly(name, value);
    return exact instanceof Numeral ? exact.toJSON() : exact;
  });
}

/** Returns a reader that has got all entries, one a line; call its `end`. Throws HistoryError. */
export function readerOf(entries: Iterable<unknown>, name: string): HistoryReader {
  const reader = new HistoryReader(name, "lines");
  let line = 0;
  for (const entry of entries) {
    line += 1;
    let text: string;
    try {
      text = textOf(entry);
    } catch (error) {
      throw new HistoryError(name, line, (error as Error).message);
    }
    reader.push(`${text}\n`);
  }
  return reader;
}
