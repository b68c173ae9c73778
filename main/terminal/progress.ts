/** Says in a terminal what a long command is doing. Elsewhere it prints nothing. */
import type { TransferProgress } from "../../shared/contract/transfer.ts";
import { StatusLine } from "./print.ts";

const showEveryMs = 100;

export class ProgressLine {
  readonly #status = new StatusLine();
  readonly #beganAt = performance.now();
  #shownAt = this.#beganAt;
  #words = "";

  /** A new step is shown at once, because it may not report again. */
  readonly show = ({ words, share }: TransferProgress): void => {
    const now = performance.now();
    if (
      !this.#status.isTerminal ||
      now - (words === this.#words ? this.#shownAt : this.#beganAt) < showEveryMs
    )
      return;
    [this.#shownAt, this.#words] = [now, words];
    this.#status.show(share === null ? words : `${words} (${Math.round(share * 100)} %)`);
  };

  /** For work that reports nothing, and leaves the thread free. */
  async during<Result>(words: string, work: Promise<Result>): Promise<Result> {
    const timer = setTimeout(this.show, 2 * showEveryMs, { words, share: null });
    try {
      return await work;
    } finally {
      clearTimeout(timer);
      this.clear();
    }
  }

  clear(): void {
    this.#status.clear();
  }

  [Symbol.dispose](): void {
    this.clear();
  }
}
