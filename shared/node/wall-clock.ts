/** The wall clock of a node. Its time is only used in stamps for people. Nothing is decided or timed by it. */
import type { TimeMs } from "../ids.ts";

export class WallClock {
  #setAt: TimeMs = 0;
  #offset: TimeMs = 0;
  #driftPpm = 0;
  #correction: TimeMs = 0;

  /** The machine's clock was set while the process runs, so the time is corrected from now on. */
  correct(correction: TimeMs): void {
    this.#correction = correction;
  }

  /** From `now` on, the clock is wrong by `offset`, and by `driftPpm` more microseconds each second. */
  set(now: TimeMs, offset: TimeMs, driftPpm: number): void {
    this.#setAt = now;
    this.#offset = offset;
    this.#driftPpm = driftPpm;
  }

  at(now: TimeMs): TimeMs {
    return now + this.#correction + this.#offset + ((now - this.#setAt) * this.#driftPpm) / 1e6;
  }
}
