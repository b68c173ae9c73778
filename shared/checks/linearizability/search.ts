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
 * The search for a counter-example also has calls that are optional although they have ended. Such a call may be left
 * out when its return is the next.
 *
 * In the worst case, time is exponential in the number of operations under way at once: deciding linearizability is
 * NP-complete (Gibbons and Korach 1997). So there is a budget.
 */
import { type CompiledObject, lost, type Pace, workOn } from "../models/model.ts";
import type { Budget } from "./budget.ts";
import { type Call, type DeadEnd, type Decision, inOrderOfReturn } from "./call.ts";
import { Configurations } from "./configurations.ts";

/** The candidate that leaves out the optional call that returns next. */
const leaveOut = -1;
/** So many candidates count as one state. */
const candidatesPerState = 16;
/** The candidates of all frames together. Thousands of calls at once would otherwise fill the memory. */
const candidatesMax = 1 << 23;
const lastCallsMax = 3;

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

/** `calls` are in the order of their invocation. The verdict is "unknown" after `statesMax` states. */
export function search(
  calls: readonly Call[],
  { initial, isLostLast = false }: Pick<CompiledObject, "initial" | "isLostLast">,
  budget: Budget,
  statesMax: number,
): Decision {
  const searching = new Search(calls, isLostLast, budget.pace);
  const decision = searching.run(initial, Math.min(statesMax, budget.left));
  budget.spend(searching.states);
  return decision;
}

/** Typed arrays take longer to make than a search of a hundred calls takes. */
const filled = (length: number, value: number) => Array<number>(length).fill(value);

class Search {
  states = 0;
  readonly #calls: readonly Call[];
  readonly #isLostLast: boolean;
  readonly #pace: Pace;
  /** Calls that have ended, in the order of their returns. The first `#frontier` of them are taken. */
  readonly #byReturn: readonly number[];
  /** Position of each call in `#byReturn`. Calls without an end come after all others. */
  readonly #rank: number[];
  #frontier = 0;
  #deepest = -1;
  #deadEnd: DeadEnd | null = null;
  /** The calls that are not taken, in the order of their invocation: a doubly linked list with its ends at index n. */
  readonly #next: number[];
  readonly #previous: number[];
  readonly #isTaken: number[];
  /** The taken calls, in the order in which they were taken. */
  readonly #trail: number[] = [];
  /** The bit of each call under way at the frontier. Calls that never overlap may share a bit. */
  readonly #slot: readonly number[];
  readonly #bits: Int32Array;
  /** Made when the search first goes back, which many never do. */
  #failed: Configurations | null = null;
  /**
   * `#effect`: the effect of each call as a number. `#bestOfEffect`: the best candidate for each effect in the frame
   * that is being made.
   */
  readonly #effect: readonly number[];
  readonly #bestOfEffect: number[];
  readonly #candidates: number[] = [];

  constructor(calls: readonly Call[], isLostLast: boolean, pace: Pace) {
    const n = calls.length;
    this.#calls = calls;
    this.#isLostLast = isLostLast;
    this.#pace = pace;
    this.#byReturn = inOrderOfReturn(calls);
    this.#rank = filled(n, n);
    for (let rank = 0; rank < this.#byReturn.length; rank++) this.#rank[this.#byReturn[rank]!] = rank;
    this.#next = filled(n + 1, 0);
    this.#previous = filled(n + 1, n);
    for (let index = 0; index < n; index++) {
      this.#next[index] = index + 1;
      this.#previous[index + 1] = index;
    }
    this.#isTaken = filled(n, 0);
    const { slot, count } = slotsOf(calls, this.#byReturn);
    this.#slot = slot;
    this.#bits = new Int32Array((count + 31) >>> 5);
    this.#effect = effectsOf(calls, pace);
    this.#bestOfEffect = filled(2 * n, -1);
  }

  run(initial: string, statesMax: number): Decision {
    this.#takeReads(initial);
    if (this.#isDone()) return { verdict: "valid" };
    const stack: Frame[] = [this.#frame(initial, null, 0, 0)];
    while (stack.length > 0) {
      const frame = stack[stack.length - 1]!;
      if (frame.next === frame.end) {
        stack.pop();
        this.#leave(frame);
        continue;
      }
      const candidate = this.#candidates[frame.next++]!;
      const index = candidate === leaveOut ? this.#byReturn[this.#frontier]! : candidate;
      const state = candidate === leaveOut ? frame.state : this.#stateAfter(this.#calls[index]!, frame);
      if (state === null) continue;
      if (this.states >= statesMax || this.#candidates.length > candidatesMax) return { verdict: "unknown" };
      this.states++;
      const frontier = this.#frontier;
      const trail = this.#trail.length;
      this.#take(index);
      this.#takeReads(state);
      if (this.#isDone()) return { verdict: "valid" };
      if (this.#failed?.has(state, this.#frontier, this.#bits) === true) {
        this.#goBack(frontier, trail);
        continue;
      }
      const isIdle = this.#rank[index] === this.#calls.length && this.#trail.length === trail + 1;
      stack.push(this.#frame(state, isIdle ? frame.state : null, frontier, trail));
    }
    return { verdict: "invalid", witness: this.#witness(), deadEnd: this.#deadEnd! };
  }

  /** Null when the call does not fit here, or is of no use. */
  #stateAfter({ action, isOptional }: Call, { state, without }: Frame): string | null {
    this.#pace(workOn(state));
    const after = action.apply(state);
    if (after === null || (isOptional && after === state)) return null;
    return without !== null && action.apply(without) === after ? null : after;
  }

  /** Goes back from a frame whose candidates have all been tried. */
  #leave({ state, start, frontier, trail }: Frame): void {
    if (this.#frontier > this.#deepest) {
      this.#deepest = this.#frontier;
      this.#deadEnd = {
        last: this.#trail.slice(-lastCallsMax),
        state,
        stuck: this.#byReturn[this.#frontier]!,
      };
    }
    this.#failed ??= new Configurations(this.#bits.length);
    this.#failed.add(state, this.#frontier, this.#bits);
    while (this.#candidates.length > start) this.#candidates.pop();
    this.#goBack(frontier, trail);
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
    return this.#calls.filter(({ invoked }) => invoked <= horizon).map((_, index) => index);
  }

  #takeReads(state: string): void {
    const end = this.#calls.length;
    let horizon = this.#horizon();
    let seen = 0;
    for (let index = this.#next[end]!; index !== end; index = this.#next[index]!) {
      const { action, invoked } = this.#calls[index]!;
      if (invoked > horizon) break;
      seen++;
      if (!action.isRead || action.apply(state) === null) continue;
      this.#take(index);
      horizon = this.#horizon();
    }
    this.#pace(seen * workOn(state));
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
    if (this.#calls[this.#byReturn[this.#frontier]!]!.isOptional) candidates.push(leaveOut);
    const first = candidates.length;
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
    for (let at = first; at < candidates.length; at++)
      this.#bestOfEffect[this.#effect[candidates[at]!]!] = -1;
    this.#sort(first);
    if (this.#isLostLast && state !== lost) this.#putLosingLast(first, state);
    this.states += Math.floor((candidates.length - start) / candidatesPerState);
    return { state, without, frontier, trail, start, end: candidates.length, next: start };
  }

  /** Insertion sort, because there are few candidates. */
  #sort(start: number): void {
    const candidates = this.#candidates;
    for (let at = start + 1; at < candidates.length; at++) {
      const index = candidates[at]!;
      const rank = this.#rank[index]!;
      let to = at;
      for (; to > start && this.#rank[candidates[to - 1]!]! > rank; to--)
        candidates[to] = candidates[to - 1]!;
      candidates[to] = index;
      if (at - to > candidatesPerState) this.#pace(at - to);
    }
  }

  #putLosingLast(start: number, state: string): void {
    const candidates = this.#candidates;
    const losing: number[] = [];
    for (const index of candidates.splice(start)) {
      this.#pace(workOn(state));
      if (this.#calls[index]!.action.apply(state) === lost) losing.push(index);
      else candidates.push(index);
    }
    for (const index of losing) candidates.push(index);
  }
}

/**
 * A number below 2n for the effect of each call. An optional call that ends cannot be swapped with one that must take
 * effect, so it counts as another effect.
 */
function effectsOf(calls: readonly Call[], pace: Pace): readonly number[] {
  const numbers = new Map<string, number>();
  return calls.map(({ action: { effect, isRead }, isOptional, returned }) => {
    if (isRead) return 0;
    pace(workOn(effect));
    const number = numbers.get(effect) ?? numbers.set(effect, numbers.size).size - 1;
    return 2 * number + (isOptional && returned !== Number.POSITIVE_INFINITY ? 1 : 0);
  });
}

/** Gives each call its own bit while it is under way. When a call has returned, its bit is used again. */
function slotsOf(
  calls: readonly Call[],
  byReturn: readonly number[],
): { readonly slot: readonly number[]; readonly count: number } {
  const slot = filled(calls.length, 0);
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
