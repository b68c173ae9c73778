/**
 * The causal order of reads and writes: program order, and each write before the reads that returned it.
 *
 * Each access has a vector that says how far its past reaches into every lane. So "is a before b" is one comparison,
 * and the vectors need accesses × lanes numbers instead of a matrix of accesses × accesses.
 *
 * Source: Mattern 1989 (vectors characterise the order exactly); Bouajjani et al. 2017, §3 (co = (po ∪ rf)⁺).
 */
import type { Access, Accesses } from "./accesses.ts";
import type { Limits } from "../types.ts";

/** The assumed size of one search state in bytes, so that one memory limit works for every checker. */
export const stateBytes = 64;

/** The accesses that come directly before an access. */
function* predecessors(access: Access): Generator<Access> {
  if (access.before) yield access.before;
  yield* access.sources;
}

/** Means that there is no order: these accesses are in a cycle, or come after one. */
export interface Cyclic {
  readonly cyclic: readonly Access[];
}

export class CausalOrder {
  readonly #past = new Map<Access, Uint32Array>();
  readonly #lanes: number;

  private constructor(lanes: number) {
    this.#lanes = lanes;
  }

  /**
   * Returns the order, or the accesses of a cycle that makes it impossible. Returns null when the limits are too small.
   */
  static of({ all, lanes }: Accesses, limits: Limits): CausalOrder | Cyclic | null {
    if ((all.length * lanes * 4) / stateBytes > limits.states) return null;
    const order = new CausalOrder(lanes);
    const waiting = new Map<Access, number>();
    const followers = new Map<Access, Access[]>();
    for (const access of all) {
      if (waiting.size % 1024 === 0 && limits.isTimeUp()) return null;
      let count = 0;
      for (const earlier of predecessors(access)) {
        const list = followers.get(earlier);
        if (list === undefined) followers.set(earlier, [access]);
        else list.push(access);
        count += 1;
      }
      waiting.set(access, count);
    }
    const ready = all.filter((access) => waiting.get(access) === 0);
    for (const access of ready) {
      if ((order.#past.size % 64 === 0 || access.sources.length > 1) && limits.isTimeUp()) return null;
      order.#add(access);
      for (const follower of followers.get(access) ?? []) {
        const count = waiting.get(follower)! - 1;
        waiting.set(follower, count);
        if (count === 0) ready.push(follower);
      }
    }
    return ready.length === all.length ? order : { cyclic: all.filter((access) => !order.#past.has(access)) };
  }

  #add(access: Access): void {
    const past = new Uint32Array(this.#lanes);
    for (const earlier of predecessors(access)) {
      const other = this.#past.get(earlier)!;
      for (let lane = 0; lane < past.length; lane++)
        if (other[lane]! > past[lane]!) past[lane] = other[lane]!;
    }
    past[access.lane] = access.at;
    this.#past.set(access, past);
  }

  /**
   * The last position in `lane` that belongs to the past of `access`, which includes `access` itself. Positions count
   * from 1; 0 means none.
   */
  reach(access: Access, lane: number): number {
    return this.#past.get(access)![lane]!;
  }

  /** True when `a` is in the causal past of `b` and is not `b`. */
  isBefore(a: Access, b: Access): boolean {
    return a !== b && this.reach(b, a.lane) >= a.at;
  }
}

interface PathStep {
  readonly from: Access;
  /** The read that returned `from`. Null at the end of the path, and for a step within one process. */
  readonly via: Access | null;
  readonly next: PathStep | null;
}

/**
 * The accesses of a path from `a` to `b` with the fewest changes of lane, including both. Each access comes before the
 * next in its process, or is the write that the next one returned. Null when there is no path, or when `a` is `b`.
 */
export function pathBetween(a: Access, b: Access): readonly Access[] | null {
  if (a === b) return null;
  const expanded = new Map<number, number>();
  const queue: PathStep[] = [{ from: b, via: null, next: null }];
  for (const step of queue) {
    const { lane, at } = step.from;
    if (lane === a.lane && a.at <= at) return pathFrom(a, step);
    const limit = expanded.get(lane) ?? 0;
    let access: Access | null = step.from;
    for (; access !== null && access.lane === lane && access.at > limit; access = access.before) {
      for (const from of access.sources) queue.push({ from, via: access, next: step });
    }
    // The lane of an unknown write continues in the lane of its process.
    if (access !== null && access.lane !== lane) queue.push({ from: access, via: null, next: step });
    expanded.set(lane, Math.max(limit, at));
  }
  return null;
}

function pathFrom(a: Access, first: PathStep): readonly Access[] {
  const path = [a];
  for (let step: PathStep | null = first; step !== null; step = step.next) {
    for (const access of [step.from, step.via]) {
      if (access !== null && access !== path.at(-1)) path.push(access);
    }
  }
  return path;
}

/** Each search for a shorter cycle may go through the whole history. */
const triesMax = 64;

/**
 * A short cycle through these accesses: each comes before the next, and the last before the first. Null when there
 * is no cycle. When the time is up, it is the shortest so far, or null.
 */
export function shortestCycle(accesses: readonly Access[], limits: Limits): readonly Access[] | null {
  let shortest: readonly Access[] | null = null;
  let tries = 0;
  // Program order alone has no cycle, so every cycle contains a write and a read that returned it.
  for (const read of accesses) {
    for (const write of read.sources) {
      const path = pathBetween(read, write);
      if (path !== null && path.length < (shortest?.length ?? Number.POSITIVE_INFINITY)) shortest = path;
      if (shortest !== null) tries += 1;
      if (shortest?.length === 2 || tries > triesMax || limits.isTimeUp()) return shortest;
    }
  }
  return shortest;
}
