/** The effort of one check of transactions, which ends the check from any depth when a limit is reached. */
import type { Verdicts } from "../describe.ts";
import type { Limits, Verdict } from "../types.ts";

/** Steps between two readings of the clock: about a millisecond. */
const clockEvery = 4096;

/** A search that stores little must end too, also where there is no clock. So many of its steps count as one state. */
const stepsPerState = 100;

export class LimitReached extends Error {
  readonly limit: "time" | "states";

  constructor(limit: "time" | "states") {
    super(`The limit of ${limit} was reached.`);
    this.limit = limit;
  }
}

export class Effort {
  readonly #limits: Limits;
  #steps = 0;
  #nextLook = clockEvery;
  #stored = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  /** Counts small steps of work. Throws LimitReached when the time is up. */
  step(count = 1): void {
    this.#steps += count;
    if (this.#steps >= this.#nextLook) this.look();
  }

  /** Throws LimitReached when the time is up. */
  look(): void {
    this.#nextLook = this.#steps + clockEvery;
    if (this.#limits.isTimeUp()) throw new LimitReached("time");
  }

  /** Counts what a search keeps in memory. Throws LimitReached when it has grown too large. */
  store(states: number): void {
    this.#stored += states;
    if (this.#stored + this.#steps / stepsPerState > this.#limits.states) throw new LimitReached("states");
  }

  /** A new count for a part of the work, with the same clock and at most so many states. */
  part(states: number): Effort {
    return new Effort({
      states: Math.min(states, this.#limits.states),
      isTimeUp: () => this.#limits.isTimeUp(),
    });
  }
}

/** The result of the work, or the verdict "unknown" when it reaches a limit. */
export function withinLimits<Result>(
  verdicts: Verdicts,
  limits: Limits,
  work: (effort: Effort) => Result,
): Result | Verdict {
  try {
    return work(new Effort(limits));
  } catch (error) {
    if (error instanceof LimitReached) return verdicts.outOfTime();
    throw error;
  }
}
