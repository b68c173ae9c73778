/**
 * Finds how far the clocks of lanes are off, from the rule that no message arrives before it was sent.
 *
 * The quickest message from a to b says: shift(a) − shift(b) ≤ its delay. Shortest paths over these bounds give all that
 * follows from them, and lanes can then be given their shifts one by one without a later contradiction (a system of
 * difference constraints). Takes time in proportion to lanes² for each pair of lanes that exchanged a message.
 */
import { duration } from "../../text/time.ts";
import type { FileLocation, Problems } from "./problems.ts";

interface Bound {
  readonly from: number;
  readonly to: number;
  delayMs: number;
  likelyMs: number;
}

/** The shifts that a lane can have, given those of the lanes that have one already. */
interface ShiftRange {
  readonly lane: number;
  least: number;
  most: number;
  likelyLeast: number;
  likelyMost: number;
}

/** Differences below this come from the arithmetic of doubles. */
export const noiseMs = 1e-6;

export class Delays<Lane> {
  readonly #lanes: readonly Lane[];
  readonly #numbers: Map<Lane, number>;
  readonly #bounds = new Map<number, Bound>();

  /** If two clocks disagree and no majority decides, the one whose lane comes first is taken to be right. */
  constructor(lanes: readonly Lane[]) {
    this.#lanes = lanes;
    this.#numbers = new Map(lanes.map((lane, index) => [lane, index]));
  }

  /**
   * Notes a message whose delay is `delayMs` by the two clocks. `likelyMs` is a shorter delay that it probably had. That
   * never makes a lane shift, but a lane that shifts anyway makes room for it too.
   */
  add(sender: Lane, receiver: Lane, delayMs: number, likelyMs = delayMs): void {
    if (sender === receiver || Number.isNaN(delayMs)) return;
    const [from, to] = [this.#numbers.get(sender)!, this.#numbers.get(receiver)!];
    const known = this.#bounds.get(this.#key(from, to));
    if (known === undefined) this.#bounds.set(this.#key(from, to), { from, to, delayMs, likelyMs });
    else
      [known.delayMs, known.likelyMs] = [
        Math.min(known.delayMs, delayMs),
        Math.min(known.likelyMs, likelyMs),
      ];
  }

  /** What to add to the times of each lane whose clock is wrong. As many lanes as possible keep their times. */
  shifts(): Map<Lane, number> {
    const shifts = new Map<Lane, number>();
    if (this.#bounds.values().every(({ delayMs }) => delayMs > -noiseMs)) return shifts;
    const paths = shortestPaths(this.#lanes.length, [...this.#bounds.values()]);
    const conflicts = paths.map(
      (row, a) => row.filter((ms, b) => Math.min(ms, paths[b]![a]!) < -noiseMs).length,
    );
    const open = new Set(
      this.#lanes
        .map((_, lane) => ({
          lane,
          least: -Infinity,
          most: Infinity,
          likelyLeast: -Infinity,
          likelyMost: Infinity,
        }))
        .sort((a, b) => conflicts[a.lane]! - conflicts[b.lane]!),
    );
    while (open.size > 0) {
      const next =
        open.values().find(({ least, most }) => least < noiseMs && most > -noiseMs) ??
        open.values().reduce((a, b) => (b.most - b.least < a.most - a.least ? b : a));
      const ms = shiftWithin(next);
      if (ms !== 0) shifts.set(this.#lanes[next.lane]!, ms);
      open.delete(next);
      for (const room of open) {
        room.least = Math.max(room.least, ms - paths[next.lane]![room.lane]!);
        room.most = Math.min(room.most, ms + paths[room.lane]![next.lane]!);
        room.likelyLeast = Math.max(room.likelyLeast, ms - this.#likelyMs(next.lane, room.lane));
        room.likelyMost = Math.min(room.likelyMost, ms + this.#likelyMs(room.lane, next.lane));
      }
    }
    return shifts;
  }

  #key(from: number, to: number): number {
    return from * this.#lanes.length + to;
  }

  #likelyMs(from: number, to: number): number {
    return this.#bounds.get(this.#key(from, to))?.likelyMs ?? Infinity;
  }
}

/**
 * The least sum of delays from each lane to each other. A clock that drifts or jumps gives a bound that contradicts
 * others. It is loosened if a shift still explains most of it, and ignored otherwise, so the other lanes are not harmed.
 */
function shortestPaths(count: number, bounds: Bound[]): Float64Array[] {
  const paths = Array.from({ length: count }, (_, lane) =>
    new Float64Array(count).fill(Infinity).fill(0, lane, lane + 1),
  );
  for (const { from, to, delayMs } of bounds.sort((a, b) => b.delayMs - a.delayMs)) {
    const onward = paths[to]!;
    const ms = Math.max(delayMs, -onward[from]!);
    if (ms - delayMs > Math.abs(ms)) continue;
    for (const row of paths) {
      const there = row[from]! + ms;
      if (there < row[to]!)
        for (let lane = 0; lane < count; lane++) row[lane] = Math.min(row[lane]!, there + onward[lane]!);
    }
  }
  return paths;
}

function shiftWithin({ least, most, likelyLeast, likelyMost }: ShiftRange): number {
  if (least < noiseMs && most > -noiseMs) return 0;
  const low = Math.min(Math.max(least, likelyLeast), most);
  return shiftBetween(low, Math.max(Math.min(most, likelyMost), low));
}

/**
 * Chooses among shifts that all fit. The middle gives both ways of a round trip the same delay. It is taken when the
 * offset is large; for a small one, the uncertainty would be larger than the error, and the least shift is taken.
 */
export function shiftBetween(low: number, high: number): number {
  const nearest = low > 0 ? low : high;
  return high - low <= 2 * Math.abs(nearest) ? (low + high) / 2 : nearest;
}

export interface ShiftedLane {
  readonly name: string;
  readonly shiftMs: number;
  readonly place: FileLocation;
}

const namedMax = 8;

export function noteShifts(lanes: readonly ShiftedLane[], problems: Problems): void {
  const largestFirst = lanes.toSorted((a, b) => Math.abs(b.shiftMs) - Math.abs(a.shiftMs));
  for (const [index, { name, shiftMs, place }] of largestFirst.entries()) {
    const [error, way] = shiftMs < 0 ? ["ahead", "back"] : ["behind", "forward"];
    problems.add(
      place,
      index < namedMax
        ? `the clock of ${name} seems to be ${duration(Math.abs(shiftMs))} ${error}, so its whole lane was moved ${way} by that much`
        : "the clock of another lane seems to have a smaller offset, and that lane was moved too",
    );
  }
}
