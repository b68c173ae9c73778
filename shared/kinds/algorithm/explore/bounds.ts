/**
 * The bounds of an exploration. They make the number of states finite, and its result speaks only of runs within them.
 *
 * Timeouts and crashes grow by themselves. Raft does nothing without a timeout, and Paxos has a million states with
 * none. Wider bounds are given up by a count of states and not by time, so the result is the same on each machine.
 */
import { z } from "zod";
import { withoutAbsent } from "../../../fields.ts";

export interface Bounds {
  /** Actions in one run, at all nodes together. */
  readonly actions: number;
  /** Timers that fire in one run. Those of 0 ms are not counted, unless the states have time. */
  readonly timeouts: number;
  readonly crashes: number;
  /** Messages that wait on one link. A lossy link without time is a set, and has no such bound. */
  readonly waiting: number;
  /** Steps in one run. */
  readonly depth: number;
}

export type BoundName = keyof Bounds;

const count = z.number().int().min(0);

/** Those that a user has set. */
export const boundsSchema = z
  .object({ actions: count, timeouts: count, crashes: count, waiting: count.min(1), depth: count })
  .partial();
export type GivenBounds = z.infer<typeof boundsSchema>;

export const usualBounds: Bounds = { actions: 2, timeouts: 0, crashes: 0, waiting: 4, depth: 100 };

export const boundNames = Object.keys(usualBounds) as readonly BoundName[];

/**
 * Each timeout and each crash multiplies the states, and no one number suits both Raft and Paxos. So these two bounds
 * grow, unless the user has set them.
 */
const widths = [
  { timeouts: 0, crashes: 1 },
  { timeouts: 1, crashes: 1 },
  { timeouts: 2, crashes: 1 },
  { timeouts: 3, crashes: 1 },
  { timeouts: 4, crashes: 2 },
];

/** Wider bounds are given up at the first depth that has more states than this. */
export const widerStatesMax = 500_000;

export const firstBounds = (given: GivenBounds): Bounds => ({ ...usualBounds, ...withoutAbsent(given) });

/** The next bounds that allow a run which was cut. Null when there are none. */
export function widerBounds(bounds: Bounds, given: GivenBounds, cut: readonly BoundName[]): Bounds | null {
  const all = widths.map((width): Bounds => ({ ...bounds, ...width, ...withoutAbsent(given) }));
  return all.find((wider) => cut.some((name) => wider[name] > bounds[name])) ?? null;
}
