/** Estimates the heap that an operation takes while it is in flight, so that a host can refuse work before memory runs out. */
import type { KeyState } from "../../../clock/dotted.ts";

/** An operation without its value: its request, state, messages, events and callbacks. */
const operationBytes = 2_048;
/** The usable part of a page of V8. A string of more than half a page is allocated on its own. */
const pageBytes = 255 * 1024;
/** Up to this length, neither a page's waste nor a second copy of a value matters. */
const shortLengthMax = 4_096;

/** V8 keeps a string with one byte for each character, or with two if any is beyond Latin-1. */
const wide = /[\u0100-\uffff]/;
export const stringBytes = (text: string): number => (wide.test(text) ? 2 : 1) * text.length;

/**
 * Adds a value's share of the rest of its page, in which no further value of this size fits. Small objects also break up
 * the holes that freed values leave, which matters where a page holds only two or three.
 */
export function pagedBytes(bytes: number): number {
  if (bytes <= shortLengthMax || bytes > 128 * 1024) return bytes;
  const perPage = Math.max(2, Math.floor(pageBytes / bytes));
  return Math.ceil(pageBytes / (perPage < 4 ? perPage - 0.5 : perPage));
}

export const valueBytes = (value: string): number => pagedBytes(stringBytes(value));

export const inFlightBytes = (value = ""): number => operationBytes + valueBytes(value);

/**
 * Each reply to a read brings its own copy of the values. Returns an equal state that shares its long values with
 * `stored` where it can, and the size of the other long values.
 */
export function deduplicated(state: KeyState, stored: KeyState): { state: KeyState; bytes: number } {
  if (!state.versions.some(({ value }) => isLong(value))) return { state, bytes: 0 };
  let bytes = 0;
  const versions = state.versions.map((version) => {
    const { value, dot } = version;
    if (!isLong(value)) return version;
    const same = stored.versions.find((each) => each.dot.counter === dot.counter && each.value === value);
    if (same !== undefined) return { ...version, value: same.value };
    bytes += valueBytes(value);
    return version;
  });
  return { state: { ...state, versions }, bytes };
}

export const isLong = (value: string | null): value is string =>
  value !== null && value.length > shortLengthMax;
