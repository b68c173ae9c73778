/** Cuts the text of a history into its lines while it arrives in pieces. */
import { HistoryError } from "./history-error.ts";

/** A longer line cannot be a line of a history. */
const lineCharsMax = 64 * 1024 * 1024;

export interface Line {
  readonly text: string;
  /** From 1. */
  readonly line: number;
}

/** An empty line, or a comment. */
export const isRemark = (text: string): boolean => /^\s*(?:$|#|\/\/)/.test(text);

export class Lines {
  readonly #file: string;
  /** The line that has not ended yet. */
  #open = "";
  #line = 0;

  constructor(file: string) {
    this.#file = file;
  }

  /** The lines that end in this chunk. Throws HistoryError. */
  *push(chunk: string): Generator<Line> {
    let start = 0;
    for (let end = chunk.indexOf("\n"); end >= 0; end = chunk.indexOf("\n", start)) {
      this.#open += chunk.slice(start, end);
      yield this.end();
      start = end + 1;
    }
    this.#open += chunk.slice(start);
    if (this.#open.length > lineCharsMax) {
      throw new HistoryError(
        this.#file,
        this.#line + 1,
        "the line is longer than 64 MiB, so this is not a history",
      );
    }
  }

  /** Ends the line that has begun, and returns it. */
  end(): Line {
    const text = this.#open;
    this.#open = "";
    this.#line += 1;
    return { text, line: this.#line };
  }
}
