/** Collects what is wrong with a sketch. */
import type { Problem } from "./types.ts";

/** Of each level. A text with more mistakes is not a sketch, and nobody reads them all. */
const problemsMax = 50;

export class Problems {
  readonly #found = { error: [] as Problem[], warning: [] as Problem[] };

  /** True when further errors would not be listed. */
  get isFull(): boolean {
    return this.#found.error.length > problemsMax;
  }

  get inOrder(): Problem[] {
    return [...this.#found.error, ...this.#found.warning].sort((a, b) => a.line - b.line);
  }

  add(line: number, message: string, level: Problem["level"] = "error"): void {
    const found = this.#found[level];
    const enough = `There are too many ${level === "error" ? "mistakes" : "warnings"}. The others are not listed.`;
    if (found.length <= problemsMax)
      found.push({ line, level, message: found.length < problemsMax ? message : enough });
  }
}
