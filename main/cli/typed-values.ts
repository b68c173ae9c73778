/** Parsers for the values of options, with the message for a wrong value. */
import { InvalidArgumentError } from "commander";
import { parseDuration } from "../../shared/text/parse-duration.ts";
import { parseBytes } from "../../shared/text/size.ts";

/** Makes a parser for an option. `parse` returns null for a wrong value, and `wanted` describes a right one. */
export function parsed<Value>(
  parse: (text: string) => Value | null,
  wanted: string,
): (text: string) => Value {
  return (text) => {
    const value = parse(text);
    if (value === null) throw new InvalidArgumentError(`It takes ${wanted}.`);
    return value;
  };
}

/** Parses a comma list. A repeated flag adds to it. */
export const listOf =
  <Item>(parse: (word: string) => Item) =>
  (text: string, before: readonly Item[] = []): Item[] => {
    const words = text.match(/[^\s,]+/g);
    if (words === null) throw new InvalidArgumentError("It takes at least one name.");
    return [...before, ...words.map(parse)];
  };

/** The longest time that a timer can wait. */
const timeMsMax = 24 * 24 * 3_600_000;

/** Parses a time limit, in milliseconds. */
export const timeLimit = (msMin: number) =>
  parsed((text) => {
    const ms = parseDuration(text);
    return ms !== null && ms >= msMin && ms <= timeMsMax ? ms : null;
  }, "a duration like 30s or 10m, of 24 days at most");

export const wholeNumber = (
  low: number,
  high = Infinity,
  range = high === Infinity ? `from ${low} up` : `from ${low} to ${high}`,
) =>
  parsed((text) => {
    const value = Number(text);
    return text.trim() !== "" && Number.isSafeInteger(value) && value >= low && value <= high ? value : null;
  }, `a whole number ${range}`);

export const memorySize = parsed((text) => parseBytes(text, 1024), "a size like 512M or 2G");

export const parseSeed = wholeNumber(0, Infinity, "from 0 to 2^53 - 1");
