/**
 * Values in events. A short value is included completely. A long one is replaced by its beginning and a digest, which
 * still show whether two values are equal. So a recorded session can be checked.
 */
import { sha256Hex } from "../text/sha256.ts";
import { withCommas } from "../text/phrases.ts";

/** Longest value that is included completely in the events of its request and reply. */
const tracedValueMax = 200;

const shownChars = 150;

export const isTracedWhole = (value: string) => value.length <= tracedValueMax;

/**
 * Returns a short value unchanged. The text for a long value is longer than any short value, so the two are never
 * equal.
 */
export function tracedValue(value: string): string {
  if (isTracedWhole(value)) return value;
  const digest = sha256Hex(value);
  return `${value.slice(0, shownChars).toWellFormed()}… (${value.length} characters, SHA-256 ${digest})`;
}

/** The same without a digest, for lists of so many values that hashing them would take seconds. */
export const valueBeginning = (value: string): string =>
  isTracedWhole(value)
    ? value
    : `${value.slice(0, tracedValueMax).toWellFormed()}… (${value.length} characters)`;

const briefChars = 40;
const longValue = new RegExp(
  String.raw`([^]{${briefChars}})[^]{${shownChars - briefChars}}\u2026 \((\d+) characters, SHA-256 [0-9a-f]{64}\)`,
  "g",
);

/** Shortens each long traced value in a text to its first words and its length, for lists that people read. */
export const withBriefValues = (text: string): string =>
  text.replaceAll(
    longValue,
    (_all, beginning: string, length: string) =>
      `${beginning.toWellFormed()}… (${withCommas(Number(length))} characters)`,
  );
