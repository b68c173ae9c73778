/** The wall clock of a node. Its time is only used in stamps for people. Nothing is decided or timed by it. */
import type { TimeMs } from "../ids.ts";

export class WallClock {
  #setAt: TimeMs = 0;
  #offset: TimeMs = 0;
  #driftPpm = 0;
  #correction: TimeMs = 0;
  #stoppedAt: TimeMs | null = null;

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

  /** The clock shows exactly this time, whatever its offset is. With null, it is as if it had never stopped. */
  stop(at: TimeMs | null): void {
    this.#stoppedAt = at;
  }

  at(now: TimeMs): TimeMs {
    if (this.#stoppedAt !== null) return this.#stoppedAt;
    return now + this.#correction + this.#offset + ((now - this.#setAt) * this.#driftPpm) / 1e6;
  }
}
