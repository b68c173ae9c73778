/**
 * The budget of a check: search states, and time.
 *
 * A search that runs out of states answers "unknown", and the check goes on with another question. When the time is up,
 * nothing can go on, so that is an exception, which leaves every loop at once.
 */
import type { Pace } from "../models/model.ts";
import type { Limits } from "../types.ts";

/** The work between two readings of the clock: about a millisecond. */
const clockEvery = 4096;

class TimeIsUp extends Error {}

export class Budget {
  readonly #limits: Limits;
  #spent = 0;
  #untilClock = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
  }

  get spent(): number {
    return this.#spent;
  }

  /** The number of states that are left. */
  get left(): number {
    return Math.max(0, this.#limits.states - this.#spent);
  }

  spend(states: number): void {
    this.#spent += states;
  }

  /** Call it only within {@link inTime}. */
  readonly pace: Pace = (work) => {
    this.#untilClock -= work;
    if (this.#untilClock > 0) return;
    if (this.#limits.isTimeUp()) throw new TimeIsUp();
    this.#untilClock = clockEvery;
  };
}

/** The result of the work, or "late" when the time was up before. */
export function inTime<Result>(work: () => Result): Result | "late" {
  try {
    return work();
  } catch (error) {
    if (error instanceof TimeIsUp) return "late";
    throw error;
  }
}
