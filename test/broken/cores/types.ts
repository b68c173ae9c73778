import type { Edit } from "../edit.ts";

export interface BrokenCore {
  readonly name: string;
  /** The rule that is broken. */
  readonly rule: string;
  readonly edits: readonly Edit[];
  /** Of assets/scenarios, test/promises/scenarios or test/broken/scenarios, without its folder and ending. */
  readonly scenario: string;
  /**
   * How it must be found; no other failure counts. A text is a part of exactly one expectation, as the scenario writes
   * it. A pattern matches the error of an assertion in the core.
   */
  readonly breaks: string | RegExp;
  /** It must be found within this many seeds. */
  readonly within: number;
  /** A seed that finds it, and is tried first. When absent, 1. */
  readonly seed?: number;
}
