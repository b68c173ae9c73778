/**
 * Chooses the log lines that become notes, by the system file's `log.show`. A regular expression can take hours for one
 * line, and it would stop the proxies meanwhile. So it runs with a time limit, and is given up when it keeps exceeding it.
 */
import { createContext, Script } from "node:vm";

const limitMs = 200;
/** On a busy machine, a quick expression may exceed the limit once. */
const excessesMax = 3;
const noteCharsMax = 120;

const search = new Script("found = lines.map((line) => pattern.exec(line))");

export class Notes {
  readonly #context: { pattern: RegExp; lines: readonly string[]; found: (RegExpExecArray | null)[] };
  readonly #onGivenUp: () => void;
  #excesses = 0;

  constructor(pattern: string, onGivenUp: () => void) {
    this.#context = { pattern: new RegExp(pattern, "u"), lines: [], found: [] };
    this.#onGivenUp = onGivenUp;
    createContext(this.#context);
  }

  /** For each line: the text that the expression matches, or undefined. */
  of(lines: readonly string[]): (string | undefined)[] {
    if (this.#excesses === excessesMax) return [];
    this.#context.lines = lines;
    try {
      search.runInContext(this.#context, { timeout: limitMs });
    } catch {
      this.#excesses += 1;
      if (this.#excesses === excessesMax) this.#onGivenUp();
      return this.of(lines);
    }
    return this.#context.found.map((match) => match?.[0].trim().slice(0, noteCharsMax) || undefined);
  }
}
