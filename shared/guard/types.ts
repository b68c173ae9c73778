/** A user's file of code, and the mistakes in it. This module has no compiler, so anything may import it. */
import { messageOf } from "../text/phrases.ts";
import { sentence } from "../text/settings/problem.ts";

export interface Source {
  /** The name as errors show it. Its ending says whether it is TypeScript. */
  readonly file: string;
  readonly text: string;
}

/** `message` is one sentence that begins with the file and the line: "paxos.ts:12: … ." */
export class CodeError extends Error {
  override readonly name = "CodeError";
  readonly file: string;
  /** From 1. Null when the mistake concerns the whole file. */
  readonly line: number | null;
  /** The sentence without its place. */
  readonly reason: string;

  constructor(file: string, line: number | null, reason: string) {
    super(`${placeAt(file, line)}: ${sentence(reason)}`);
    this.reason = reason;
    this.file = file;
    this.line = line;
  }
}

/** What is wrong with the user's code. `line` is null when it has no single line. */
export type Mistake = { readonly line: number | null; readonly text: string };

/** A bundle may have its own copy of the class CodeError, so the name decides. */
export function mistakeOf(error: unknown): Mistake {
  if (!(error instanceof Error && error.name === "CodeError")) return { line: null, text: messageOf(error) };
  const { line, reason } = error as CodeError;
  return { line, text: sentence(reason) };
}

export const placeAt = (file: string, line: number | null): string =>
  line === null ? file : `${file}:${line}`;

/** What to do instead of something that a guarded file must not do. Each follows a colon: "use now()". */
export interface Advice {
  /** Instead of `Date` and `performance`. */
  readonly clock: string;
  /** Instead of `Math.random` and `crypto`. */
  readonly chance: string;
  /** Instead of `setTimeout`, promises, `async` and generators. */
  readonly waiting: string;
  /** Instead of `process`, `fetch` and the like. */
  readonly outside: string;
  /** Instead of changing a value at the top of the file, or any other frozen value. */
  readonly state: string;
}

/** One call of `console.log` or its relatives. */
export interface Printed {
  readonly line: number;
  readonly text: string;
}

/**
 * The slots of a beacon: an Int32Array in which running code shows where it is. If its memory is shared, another thread
 * can read it while the code hangs.
 */
export const beaconSlots = {
  /** The line that runs; 0 while none of the file's code does. */
  line: 0,
  /** The line where the outermost running function begins. */
  entry: 1,
  /** Counts the calls from outside. */
  calls: 2,
  length: 3,
} as const;
