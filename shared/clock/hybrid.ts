/**
 * Hybrid logical clocks: stamps that stay close to the wall clock and never contradict happened-before.
 *
 * With wall clocks alone, an effect may have an earlier stamp than its cause as soon as two clocks differ, and "the
 * last write wins" then keeps the first write. A hybrid clock uses the wall time when it is ahead of every stamp seen
 * so far, and otherwise increases `tick`. So a write that has seen a stamp gets a higher one, and no stamp is further
 * ahead of real time than the worst wall clock was. Writes that have not seen each other are still ordered by wall
 * clocks that may be wrong. No total order can do better, and the writes that it drops are reported (event
 * "discarded").
 *
 * A stamp far in the future is ignored by the clock: a forged one from the year 9999 would otherwise carry every clock
 * there for good. The version with that stamp keeps it, and the next write of its key gets a higher one ({@link
 * above}).
 *
 * Source: Kulkarni, Demirbas, Madappa, Avva, Leone 2014, "Logical Physical Clocks", §3.
 */
import type { TimeMs } from "../ids.ts";
import { compareText } from "../text/canonical.ts";
import type { Version } from "./dotted.ts";

export interface Stamp {
  /** Whole milliseconds of some node's wall clock. */
  readonly at: TimeMs;
  /** Counts stamps with the same `at`. */
  readonly tick: number;
}

/** No correct wall clock is this far ahead, so higher stamps are ignored. */
export const stampLeadMax: TimeMs = 24 * 3_600_000;

export class HybridClock {
  #last: Stamp = { at: -Infinity, tick: 0 };

  /** Notes a stamp that was read, received or restored while the wall clock showed `wall`. */
  met(stamp: Stamp, wall: TimeMs): void {
    if (stamp.at <= wall + stampLeadMax && compareTimes(stamp, this.#last) > 0) this.#last = stamp;
  }

  /** The stamp of a new event: above all stamps issued and seen, unless the wall clock has jumped far back. */
  next(wall: TimeMs): Stamp {
    const at = Math.floor(wall);
    const { at: last } = this.#last;
    const isAhead = last >= at && last <= wall + stampLeadMax;
    return (this.#last = isAhead ? above(this.#last) : { at, tick: 0 });
  }
}

/** The next stamp after this one. */
export const above = ({ at, tick }: Stamp): Stamp => ({ at, tick: tick + 1 });

export const stampOf = ({ at, tick = 0 }: Version): Stamp => ({ at, tick });

export const compareTimes = (a: Stamp, b: Stamp): number => a.at - b.at || a.tick - b.tick;

/**
 * The total order of versions for last-write-wins, the same on every node: by stamp, then by node, then by contents.
 */
export function compareStamps(a: Version, b: Version): number {
  return (
    compareTimes(stampOf(a), stampOf(b)) ||
    compareText(a.dot.node, b.dot.node) ||
    compareText(a.value ?? "", b.value ?? "") ||
    Number(a.value !== null) - Number(b.value !== null) ||
    a.dot.counter - b.dot.counter
  );
}
