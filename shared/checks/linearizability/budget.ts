/** The budget of a check, counted in search states. The clock is read now and then. */
import type { Limits } from "../types.ts";

export type Shortage = "states" | "time";

/** Number of states between two readings of the clock. */
const clockEvery = 256;

export class Budget {
  readonly #limits: Limits;
  #spent = 0;
  #shortage: Shortage | null = null;
  readonly #whole: Budget | null;

  constructor(limits: Limits, whole: Budget | null = null) {
    this.#limits = limits;
    this.#whole = whole;
  }

  /** What ran out: states or time. Null while the budget lasts. */
  get shortage(): Shortage | null {
    return this.#shortage;
  }

  get spent(): number {
    return this.#spent;
  }

  /** Spends one state. Returns false when no state is left or the time is up. */
  spend(): boolean {
    if (this.#shortage !== null) return false;
    if (this.#spent >= this.#limits.states) this.#shortage = "states";
    else if (this.#whole === null && this.#spent % clockEvery === 0 && this.#limits.isTimeUp())
      this.#shortage = "time";
    else if (this.#whole?.spend() === false) this.#shortage = this.#whole.shortage;
    else this.#spent++;
    return this.#shortage === null;
  }

  /** A budget of at most `states` for a part of the work. States that it spends are also spent here. */
  part(states: number): Budget {
    return new Budget({ states, isTimeUp: () => this.#limits.isTimeUp() }, this);
  }
}
