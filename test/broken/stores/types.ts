import type { Edit } from "../edit.ts";

export interface BrokenStore {
  readonly name: string;
  /** The rule that is broken. */
  readonly rule: string;
  readonly edits: readonly Edit[];
  /** A test file. */
  readonly foundBy: string;
  /** A part of the title of the test in that file that must fail; no other failure counts. */
  readonly breaks: string;
}
