/** The time of a plan's faults and of a replay's operations. It stops while the plan is held, so they keep their order and distances. */
import type { TimeMs } from "../../ids.ts";
import type { Timers } from "./timers.ts";

export class PlanClock {
  readonly #timers: Timers;
  /** How long the finished holds have lasted. */
  #delayMs: TimeMs = 0;
  #heldAt: TimeMs | undefined;
  readonly #held: (() => void)[] = [];

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  get delayMs(): TimeMs {
    return this.#delayMs;
  }

  /** Whether this time of the plan has come. */
  hasReached(at: TimeMs): boolean {
    return at + this.#delayMs <= (this.#heldAt ?? this.#timers.now);
  }

  set(at: TimeMs, action: () => void): void {
    this.#timers.set(at + this.#delayMs, () => {
      if (this.#heldAt !== undefined) this.#held.push(() => this.set(at, action));
      else if (this.hasReached(at)) action();
      else this.set(at, action);
    });
  }

  hold(): void {
    this.#heldAt = this.#timers.now;
  }

  release(): void {
    this.#delayMs += this.#timers.now - this.#heldAt!;
    this.#heldAt = undefined;
    for (const setAgain of this.#held.splice(0)) setAgain();
  }
}
