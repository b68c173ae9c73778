/**
 * Searches for an order of the operations that their times allow and that explains every answer.
 *
 * This is the search of Wing and Gong 1993, "Testing and verifying concurrent objects". Take any operation that does
 * not come after another untaken one. If its answer fits the state, continue from the state after it. If it does not
 * fit, or if that leads nowhere, try another operation. Remembering the visited configurations (Lowe 2017) makes this
 * practical. Four more rules keep the search small and do not change its answer:
 *
 * - A read that fits is taken at once. It changes nothing, so no order is lost.
 * - The operation that returns next is tried first (just-in-time linearization, Lowe 2017).
 * - Among operations with the same effect, only the one that returns first is tried, because they could be swapped in
 *   any order.
 * - An operation without an answer is taken only where it matters, not when the next operation leads to the same state
 *   without it.
 *
 * In the worst case, time is exponential in the number of operations under way at once: deciding linearizability is
 * NP-complete (Gibbons and Korach 1997). So there is a budget.
 */
import { type Action, lost } from "../models/model.ts";
import type { Budget, Shortage } from "./budget.ts";
import { Configurations } from "./configurations.ts";

/**
 * An operation that may have happened. It took effect between the two times, or perhaps never when `returned` is
 * Infinity.
 */
export interface Call {
  readonly action: Action;
  readonly invoked: number;
  readonly returned: number;
}

/** `witness`: indices of calls that are invalid even without all others. It is not the smallest such set. */
export type Decision =
  | { readonly verdict: "valid" }
  | { readonly verdict: "invalid"; readonly witness: readonly number[] }
  | { readonly verdict: "unknown"; readonly shortage: Shortage };

export const invalid = (...calls: readonly (number | null)[]): Decision => ({
  verdict: "invalid",
  witness: [...new Set(calls)].filter((index) => index !== null).sort((a, b) => a - b),
});

/** A place in the search: the state, and the candidates from `next` to `end` that are still to be tried there. */
interface Frame {
  readonly state: string;
  /**
   * The state before the operation that led here, if that operation has no answer and made no read possible. Otherwise
   * null.
   */
  readonly without: string | null;
  /** The frontier and the length of the trail before the operation that led here, to go back to. */
  readonly frontier: number;
  readonly trail: number;
  readonly start: number;
  readonly end: number;
  next: number;
}

/** `calls` in the order of their invocation. */
export function search(
  calls: readonly Call[],
  initial: string,
  isLostLast: boolean,
  budget: Budget,
): Decision {
  return new Search(calls, isLostLast, budget).run(initial);
}

class Search {
  readonly #calls: readonly Call[];
  readonly #isLostLast: boolean;
  readonly #budget: Budget;
  /** Calls with an answer, in the order of their returns. The first `#frontier` of them are taken. */
  readonly #byReturn: readonly number[];
  /** Position of each call in `#byReturn`. Calls without an answer come after all others. */
  readonly #rank: Int32Array;
  #frontier = 0;
  #deepest = 0;
  /** The calls that are not taken, in the order of their invocation: a doubly linked list with its ends at index n. */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #isTaken: Uint8Array;
  /** The taken calls, in the order in which they were taken. */
  readonly #trail: number[] = [];
  /** The bit of each call under way at the frontier. Calls that never overlap may share a bit. */
  readonly #slot: Int32Array;
  readonly #bits: Int32Array;
  readonly #been: Configurations;
  /**
   * `#effect`: the effect of each call as a number. `#bestOfEffect`: the best candidate for each effect in the frame
   * that is being made.
   */
  readonly #effect: Int32Array;
  readonly #bestOfEffect: Int32Array;
  readonly #candidates: number[] = [];

  constructor(calls: readonly Call[], isLostLast: boolean, budget: Budget) {
    const n = calls.length;
    this.#calls = calls;
    this.#isLostLast = isLostLast;
    this.#budget = budget;
    this.#byReturn = calls
      .map((_, index) => index)
      .filter((index) => calls[index]!.returned !== Number.POSITIVE_INFINITY)
      .sort((a, b) => calls[a]!.returned - calls[b]!.returned);
    this.#rank = new Int32Array(n).fill(n);
    this.#byReturn.forEach((call, rank) => (this.#rank[call] = rank));
    this.#next = Int32Array.from({ length: n + 1 }, (_, index) => (index + 1) % (n + 1));
    this.#previous = Int32Array.from({ length: n + 1 }, (_, index) => (index + n) % (n + 1));
    this.#isTaken = new Uint8Array(n);
    const { slot, count } = slotsOf(calls, this.#byReturn);
    this.#slot = slot;
    const words = (count + 31) >>> 5;
    this.#bits = new Int32Array(words);
    this.#been = new Configurations(words);
    const effects = new Map<string, number>();
    this.#effect = Int32Array.from(calls, ({ action }) => {
      const known = effects.get(action.effect) ?? effects.size;
      effects.set(action.effect, known);
      return known;
    });
    this.#bestOfEffect = new Int32Array(effects.size).fill(-1);
  }

  run(initial: string): Decision {
    this.#takeReads(initial);
    if (this.#isDone()) return { verdict: "valid" };
    const stack: Frame[] = [this.#frame(initial, null, 0, 0)];
    for (let frame = stack.at(-1); frame; frame = stack.at(-1)) {
      if (frame.next === frame.end) {
        stack.pop();
        this.#candidates.length = frame.start;
        this.#goBack(frame.frontier, frame.trail);
        continue;
      }
      const index = this.#candidates[frame.next++]!;
      const { action, returned } = this.#calls[index]!;
      const state = action.apply(frame.state);
      if (state === null || (frame.without !== null && action.apply(frame.without) === state)) continue;
      if (!this.#budget.spend()) return { verdict: "unknown", shortage: this.#budget.shortage! };
      const frontier = this.#frontier;
      const trail = this.#trail.length;
      this.#take(index);
      this.#takeReads(state);
      if (this.#isDone()) return { verdict: "valid" };
      if (!this.#been.add(state, this.#frontier, this.#bits)) {
        this.#goBack(frontier, trail);
        continue;
      }
      const isIdle = returned === Number.POSITIVE_INFINITY && this.#trail.length === trail + 1;
      stack.push(this.#frame(state, isIdle ? frame.state : null, frontier, trail));
    }
    return { verdict: "invalid", witness: this.#witness() };
  }

  #isDone(): boolean {
    return this.#frontier === this.#byReturn.length;
  }

  /** The latest time at which a call may have begun if it can come next. */
  #horizon(): number {
    const first = this.#byReturn[this.#frontier];
    return first === undefined ? Number.POSITIVE_INFINITY : this.#calls[first]!.returned;
  }

  /** All calls that began before the first return that no order could pass. */
  #witness(): number[] {
    const horizon = this.#calls[this.#byReturn[this.#deepest]!]!.returned;
    return this.#calls.flatMap((call, index) => (call.invoked <= horizon ? [index] : []));
  }

  #takeReads(state: string): void {
    const end = this.#calls.length;
    let horizon = this.#horizon();
    for (let index = this.#next[end]!; index !== end; index = this.#next[index]!) {
      const { action, invoked } = this.#calls[index]!;
      if (invoked > horizon) return;
      if (!action.isRead || action.apply(state) === null) continue;
      this.#take(index);
      horizon = this.#horizon();
    }
  }

  #take(index: number): void {
    const previous = this.#previous[index]!;
    const next = this.#next[index]!;
    this.#next[previous] = next;
    this.#previous[next] = previous;
    this.#isTaken[index] = 1;
    this.#trail.push(index);
    this.#setBit(index);
    const byReturn = this.#byReturn;
    while (this.#frontier < byReturn.length && this.#isTaken[byReturn[this.#frontier]!] === 1) {
      this.#clearBit(byReturn[this.#frontier]!);
      this.#frontier++;
    }
    if (this.#frontier > this.#deepest) this.#deepest = this.#frontier;
  }

  /**
   * Clears the bits of the calls taken since then first, because a call that was passed since may have shared its bit
   * with one of them.
   */
  #goBack(frontier: number, trail: number): void {
    while (this.#trail.length > trail) {
      const index = this.#trail.pop()!;
      this.#next[this.#previous[index]!] = index;
      this.#previous[this.#next[index]!] = index;
      this.#isTaken[index] = 0;
      this.#clearBit(index);
    }
    while (this.#frontier > frontier) {
      const index = this.#byReturn[--this.#frontier]!;
      if (this.#isTaken[index] === 1) this.#setBit(index);
    }
  }

  #setBit(index: number): void {
    const slot = this.#slot[index]!;
    this.#bits[slot >>> 5]! |= 1 << (slot & 31);
  }

  #clearBit(index: number): void {
    const slot = this.#slot[index]!;
    this.#bits[slot >>> 5]! &= ~(1 << (slot & 31));
  }

  /**
   * Finds the candidates for the next operation. Reads that do not fit wait. For each effect, only the call that
   * returns first is a candidate. The candidate that returns next is tried first.
   */
  #frame(state: string, without: string | null, frontier: number, trail: number): Frame {
    const candidates = this.#candidates;
    const start = candidates.length;
    const end = this.#calls.length;
    const horizon = this.#horizon();
    for (let index = this.#next[end]!; index !== end; index = this.#next[index]!) {
      if (this.#calls[index]!.invoked > horizon) break;
      if (this.#calls[index]!.action.isRead) continue;
      const effect = this.#effect[index]!;
      const best = this.#bestOfEffect[effect]!;
      if (best < 0) {
        this.#bestOfEffect[effect] = candidates.length;
        candidates.push(index);
      } else if (this.#rank[index]! < this.#rank[candidates[best]!]!) candidates[best] = index;
    }
    for (let at = start; at < candidates.length; at++)
      this.#bestOfEffect[this.#effect[candidates[at]!]!] = -1;
    this.#sort(start, state);
    return { state, without, frontier, trail, start, end: candidates.length, next: start };
  }

  /** Insertion sort, because there are few candidates. */
  #sort(start: number, state: string): void {
    const candidates = this.#candidates;
    for (let at = start + 1; at < candidates.length; at++) {
      const index = candidates[at]!;
      const rank = this.#rank[index]!;
      let to = at;
      for (; to > start && this.#rank[candidates[to - 1]!]! > rank; to--)
        candidates[to] = candidates[to - 1]!;
      candidates[to] = index;
    }
    if (!this.#isLostLast || state === lost) return;
    const found = candidates.slice(start);
    const isLosing = (index: number) => this.#calls[index]!.action.apply(state) === lost;
    candidates.length = start;
    const losing: number[] = [];
    for (const index of found) {
      if (isLosing(index)) losing.push(index);
      else candidates.push(index);
    }
    for (const index of losing) candidates.push(index);
  }
}

/** Gives each call its own bit while it is under way. When a call has returned, its bit is used again. */
function slotsOf(
  calls: readonly Call[],
  byReturn: readonly number[],
): { readonly slot: Int32Array; readonly count: number } {
  const slot = new Int32Array(calls.length);
  const free: number[] = [];
  let count = 0;
  let returned = 0;
  calls.forEach((call, index) => {
    while (returned < byReturn.length && calls[byReturn[returned]!]!.returned < call.invoked) {
      free.push(slot[byReturn[returned++]!]!);
    }
    slot[index] = free.pop() ?? count++;
  });
  return { slot, count };
}
