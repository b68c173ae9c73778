/**
 * How `check --memory` is kept. A limit on the heap makes V8 collect garbage in time. It does not cover typed arrays
 * or SQLite, so ./watchdog.ts also ends a process whose resident memory grows too large.
 */

/** What the process may use beyond `--memory`: Node, Lightcone's code, and the young generation of the heap. */
export const baseMb = 200;

/** The part of the base that lies in the old generation. */
const codeHeapMb = 40;
/** The rest of `--memory` is left for typed arrays, and for the garbage collector's own tables. */
const heapShare = 0.85;
const semiSpaceMb = 16;

/** docs/figures.md has the measurements. */
export const usualNeeds =
  "A million reads and writes need about 600M, and a million short transactions 1500M";

export const megabytesOf = (bytes: number): number => Math.ceil(bytes / 2 ** 20);

export const heapFlags = (memoryBytes: number): string[] => [
  `--max-old-space-size=${codeHeapMb + megabytesOf(Math.min(heapShare * memoryBytes, 2 ** 40))}`,
  `--max-semi-space-size=${semiSpaceMb}`,
];
