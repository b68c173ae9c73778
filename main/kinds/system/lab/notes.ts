/**
 * Chooses the log lines that become notes, by the system file's `log.show`. A regular expression can take hours for one
 * line, and it would stop the proxies meanwhile. So it runs with a time limit, and is given up when it keeps exceeding it.
 */
import { createContext, Script } from "node:vm";

const limitMs = 200;
/** The CPU time of all interrupted searches. On a busy machine, a quick search may reach the limit while it waits. */
const wastedMsMax = 500;
const noteCharsMax = 120;

const search = new Script("found = lines.map((line) => pattern.exec(line))");

export class Notes {
  readonly #context: { pattern: RegExp; lines: readonly string[]; found: (RegExpExecArray | null)[] };
  readonly #onGivenUp: () => void;
  #wastedMs = 0;

  constructor(pattern: string, onGivenUp: () => void) {
    this.#context = { pattern: new RegExp(pattern, "u"), lines: [], found: [] };
    this.#onGivenUp = onGivenUp;
    createContext(this.#context);
  }

  /** For each line: the text that the expression matches, or undefined. */
  of(lines: readonly string[]): (string | undefined)[] {
    if (this.#wastedMs >= wastedMsMax) return [];
    this.#context.lines = lines;
    const before = process.cpuUsage();
    try {
      search.runInContext(this.#context, { timeout: limitMs });
    } catch {
      const { user, system } = process.cpuUsage(before);
      // Each attempt counts a little, so that the attempts end.
      this.#wastedMs += Math.max(10, (user + system) / 1_000);
      if (this.#wastedMs >= wastedMsMax) this.#onGivenUp();
      return this.of(lines);
    }
    return this.#context.found.map((match) => match?.[0].trim().slice(0, noteCharsMax) || undefined);
  }
}
