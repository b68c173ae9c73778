/** Runs actions at their times, in the order of these times, with one real timer. None runs early. */
import { VirtualTime } from "../../../shared/simulation/virtual-time.ts";

export class Delays {
  #schedule = new VirtualTime();
  #timer: NodeJS.Timeout | undefined;
  #timerUs = Infinity;

  /** `ms` is a time of `performance.now()`. */
  at(ms: number, action: () => void): void {
    this.#schedule.at(Math.ceil(ms * 1_000), action);
    this.#arm();
  }

  clear(): void {
    clearTimeout(this.#timer);
    this.#schedule = new VirtualTime();
    this.#timerUs = Infinity;
  }

  #arm(): void {
    const { nextUs } = this.#schedule;
    if (nextUs >= this.#timerUs) return;
    clearTimeout(this.#timer);
    this.#timerUs = nextUs;
    // Node's timers take no more than about 24 days.
    const ms = Math.min(2 ** 30, Math.ceil(nextUs / 1_000 - performance.now()));
    this.#timer = setTimeout(() => this.#runDue(), Math.max(1, ms));
  }

  #runDue(): void {
    const nowUs = performance.now() * 1_000;
    while (this.#schedule.next(nowUs));
    this.#timerUs = Infinity;
    this.#arm();
  }
}
