/** Keeps a trouble that goes on from flooding the log: a stranger that keeps connecting is reported once a minute. */

const repeatMs = 60_000;
const rememberedMax = 1_000;

export class Repeats {
  readonly #reportedAt = new Map<string, number>();

  /** Whether to report this now. If so, it counts as reported. */
  isNews(what: string): boolean {
    const now = performance.now();
    if (now - (this.#reportedAt.get(what) ?? -repeatMs) < repeatMs) return false;
    if (this.#reportedAt.size > rememberedMax) this.#reportedAt.clear();
    this.#reportedAt.set(what, now);
    return true;
  }
}
