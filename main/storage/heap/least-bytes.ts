/**
 * The least that a row takes in V8's heap after it was read from the disk. A start is refused on the strength of this
 * number, so it must never be too high: whatever V8 may share between rows counts as nothing.
 */
import type { Mutation } from "../../../shared/node/tables/types.ts";

/** Electron compresses its pointers. */
const word = process.versions["electron"] === undefined && process.arch.includes("64") ? 8 : 4;
/** `JSON.parse` keeps one copy of equal texts up to this length. */
const sharedLettersMax = 10;
const wide = /[\u0100-\uffff]/;

const objectBytes = (fields: number) => (3 + fields) * word;
const mapEntryBytes = 3.5 * word;

export function leastBytes({ key, row, from }: Mutation): number {
  if (row === undefined) return 0;
  const mutation = from === undefined ? objectBytes(4) : 2 * objectBytes(5);
  return mapEntryBytes + mutation + valueBytes(key) + valueBytes(row);
}

function valueBytes(value: unknown): number {
  if (typeof value === "string")
    return value.length <= sharedLettersMax ? 0 : 2 * word + (wide.test(value) ? 2 : 1) * value.length;
  if (typeof value !== "object" || value === null) return 0;
  const items: unknown[] = Array.isArray(value) ? value : Object.values(value);
  // The items of an array lie in an object of their own.
  let bytes = objectBytes(items.length) + (items === value && items.length > 0 ? 3 * word : 0);
  for (const item of items) bytes += valueBytes(item);
  return bytes;
}

/** V8's pages are larger on some other processors. */
const pageBytes = ["x64", "arm64"].includes(process.arch) ? 256 * 1024 : 0;

/**
 * A second lower bound, for the texts that waste most: only two of them fit a page. Longer ones get pages of their own
 * size. It cannot be added to the first, because other objects may fill the gaps.
 */
export function pagedBytes(value: unknown): number {
  if (typeof value === "object" && value !== null)
    return Object.values(value).reduce<number>((sum, item) => sum + pagedBytes(item), 0);
  const bytes = valueBytes(value);
  return bytes > pageBytes / 3 && bytes <= pageBytes / 2 ? pageBytes / 2 : 0;
}
