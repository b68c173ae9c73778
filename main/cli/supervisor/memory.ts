/**
 * How `check --memory` is kept. A limit on the heap makes V8 collect garbage in time. It does not cover typed arrays
 * or SQLite, so ./watchdog.ts also ends a process whose resident memory grows too large.
 */

/** What the process may use beyond `--memory`: Node, Lightcone's code, and the young generation of the heap. */
export const baseMb = 200;

/**
 * The part of the base that the old generation may use. It is so large that the watchdog usually acts first: close to
 * its own limit, V8 collects garbage for a long time before it gives up.
 */
const baseHeapMb = 130;
const semiSpaceMb = 16;

/** docs/figures.md has the measurements. */
export const usualNeeds =
  "A million reads and writes need about 700M, and a million short transactions 1600M";

export const megabytesOf = (bytes: number): number => Math.ceil(bytes / 2 ** 20);

export const heapFlags = (memoryBytes: number): string[] => [
  `--max-old-space-size=${baseHeapMb + megabytesOf(Math.min(memoryBytes, 2 ** 40))}`,
  `--max-semi-space-size=${semiSpaceMb}`,
];
