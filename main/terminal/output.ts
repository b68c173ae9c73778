/**
 * Standard output for long texts: it waits for a slow reader instead of filling the memory, and notices when the reader
 * has gone (`| head`), which is not an error.
 */
import { jsonOf, escapeLine } from "../../shared/text/escape.ts";

export class Output {
  #isOpen = true;

  constructor() {
    process.stdout.once("error", () => (this.#isOpen = false));
    process.stdout.once("close", () => (this.#isOpen = false));
  }

  /** False when nobody reads any more. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Writes one line, escaped as in `print`. */
  line(text: string): Promise<void> {
    return this.#write(escapeLine(text));
  }

  json(value: unknown): Promise<void> {
    return this.#write(jsonOf(value));
  }

  async #write(line: string): Promise<void> {
    if (!this.#isOpen) return;
    const isTaken = process.stdout.write(`${line}\n`);
    if (!isTaken) await this.#drained();
  }

  #drained(): Promise<void> {
    return new Promise((done) => {
      const { stdout } = process;
      const end = () => {
        for (const name of ["drain", "error", "close"] as const) stdout.off(name, end);
        done();
      };
      for (const name of ["drain", "error", "close"] as const) stdout.on(name, end);
    });
  }
}
