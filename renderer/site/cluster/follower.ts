/**
 * Lets virtual time follow the wall clock. Time that cannot be simulated at once is left out and never made up for: a
 * tab that was hidden goes on where it stood, and a cluster that is too much for the machine runs slower.
 */
export interface Followed {
  /** "rest": no time passes. "hurry": as much as the machine can do. */
  gait(): "rest" | "follow" | "hurry";
  advance(ms: number): void;
  /** Called after each beat, with the time by which virtual time fell behind in it. */
  afterBeat(lostMs: number): void;
}

const beatMs = 25;
/** Commands go on between two steps, so a step is short. */
const stepMs = 5;
/** A longer pause between two beats is a pause of the page, which the cluster shares. */
const dueMsMax = 250;
/** Work in one beat, so that the window still answers the hands. */
const workMsMax = 20;

export class Follower {
  readonly #followed: Followed;
  #beatAt = performance.now();
  #isBeating = false;

  constructor(followed: Followed) {
    this.#followed = followed;
  }

  /** Call it whenever the gait may have changed. No timer runs during a rest. */
  wake(): void {
    if (this.#isBeating || this.#followed.gait() === "rest") return;
    this.#isBeating = true;
    this.#followed.afterBeat(this.#lap());
    setTimeout(() => void this.#beat());
  }

  async #beat(): Promise<void> {
    const followed = this.#followed;
    const passedMs = this.#lap();
    const dueMs = Math.min(passedMs, dueMsMax);
    let doneMs = 0;
    while (performance.now() < this.#beatAt + workMsMax) {
      const gait = followed.gait();
      const ms = gait === "hurry" ? stepMs : Math.min(stepMs, dueMs - doneMs);
      if (gait === "rest" || ms <= 0) break;
      followed.advance(ms);
      doneMs += ms;
      await Promise.resolve();
    }
    followed.afterBeat(passedMs - doneMs);
    const gait = followed.gait();
    if (gait === "rest") this.#isBeating = false;
    else setTimeout(() => void this.#beat(), gait === "hurry" ? 0 : beatMs);
  }

  /** The time since the last call. */
  #lap(): number {
    const before = this.#beatAt;
    this.#beatAt = performance.now();
    return this.#beatAt - before;
  }
}
