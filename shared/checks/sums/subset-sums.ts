/**
 * The sums that some choice among a growing list of amounts gives.
 *
 * They are kept as ranges, in steps of the greatest common divisor, because the sums of many small amounts leave few
 * gaps. Large and unrelated amounts double the ranges each. So ranges are made only for a sum that simpler tests leave
 * open.
 */
import { greatestDivisor } from "./exact.ts";
import { LimitReached, type Tick } from "../in-time.ts";
import type { Limits } from "../types.ts";
import { lowerBound } from "../../trace/event-log.ts";

/** The whole numbers from the first to the second. */
type Range = [from: bigint, to: bigint];

/** A range and the one that it is made from take about as much memory as so many states of a search. */
const statesPerRange = 4;

export class SubsetSums {
  /** The least and the greatest sum. */
  least = 0n;
  most = 0n;
  readonly #amounts: readonly bigint[];
  readonly #step: bigint;
  readonly #rangesMax: number;
  readonly #tick: Tick;
  #allowed = 0;
  /** The ranges hold the sums of so many amounts. */
  #merged = 0;
  #ranges: readonly Range[] = [[0n, 0n]];

  constructor(amounts: readonly bigint[], limits: Limits, tick: Tick) {
    tick(amounts.length);
    this.#amounts = amounts;
    this.#step = amounts.reduce(greatestDivisor, 0n) || 1n;
    this.#rangesMax = limits.states / statesPerRange;
    this.#tick = tick;
  }

  /** Lets the choice be among the first `count` amounts. The count never goes down. */
  allow(count = this.#amounts.length): this {
    for (; this.#allowed < count; this.#allowed++) {
      const amount = this.#amounts[this.#allowed]!;
      if (amount < 0n) this.least += amount;
      else this.most += amount;
    }
    return this;
  }

  /** False when the sum is plainly impossible. */
  mayHave(sum: bigint): boolean {
    return this.least <= sum && sum <= this.most && sum % this.#step === 0n;
  }

  /** Throws LimitReached when the ranges become too many. */
  has(sum: bigint): boolean {
    if (!this.mayHave(sum)) return false;
    if (sum === this.least || sum === this.most) return true;
    const steps = sum / this.#step;
    for (;;) {
      const range = this.#ranges[lowerBound(this.#ranges, ([, to]) => to < steps)];
      if (range !== undefined && range[0] <= steps) return true;
      if (this.#merged === this.#allowed) return false;
      this.#merge(this.#amounts[this.#merged++]! / this.#step);
    }
  }

  #merge(amount: bigint): void {
    const old = this.#ranges;
    if (2 * old.length > this.#rangesMax) throw new LimitReached();
    const ranges: Range[] = [];
    const append = (from: bigint, to: bigint) => {
      this.#tick();
      const last = ranges.at(-1);
      if (last === undefined || from > last[1] + 1n) ranges.push([from, to]);
      else if (to > last[1]) last[1] = to;
    };
    let next = 0;
    for (const [from, to] of old) {
      for (; next < old.length && old[next]![0] < from + amount; next++) append(...old[next]!);
      append(from + amount, to + amount);
    }
    for (; next < old.length; next++) append(...old[next]!);
    this.#ranges = ranges;
  }
}
