/** The size of the heap that Node allows this process, from which the limits of data and uploads follow. */
import { getHeapStatistics } from "node:v8";

export const mebibyte = 2 ** 20;
/** What the program takes without any data. */
export const programBytes = 32 * mebibyte;
/** The largest young generation that V8 chooses by itself. */
const youngBytesMax = 192 * mebibyte;

/** The limit of the old generation, where all data ends up. V8 only tells the sum of both generations. */
export function heapBytesMax(): number {
  const total = getHeapStatistics().heap_size_limit;
  const flags = [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
  const given = Number([...flags.matchAll(/--max[-_]old[-_]space[-_]size[= ](\d+)/g)].at(-1)?.[1] ?? 0);
  return given > 0 ? Math.min(total, given * mebibyte) : total - Math.min(youngBytesMax, total / 4);
}

export const sizeText = (bytes: number): string => `${Math.round(bytes / mebibyte)} MiB`;
