/**
 * Wall-clock times for people. A node measures time from its start, with a clock that nobody can set. When it shows a
 * time, it converts it with the machine's current wall clock. So when a wrong clock is set right, earlier times become
 * right too.
 */
import { now } from "../time.ts";
import { nodeTime } from "./node-time.ts";

/** A smaller difference is ignored: clocks are adjusted like this all the time, and a moment must keep its text. */
const toleranceMs = 500;

/** Difference between the wall clock and the time that the process measures. */
let correction = 0;

export function wallCorrection(): number {
  const found = Date.now() - now();
  if (Math.abs(found - correction) > toleranceMs) correction = found;
  return correction;
}

const textOf = (at: number) => new Date(at + wallCorrection()).toISOString();

/** `at` is a time of the core. While that lags, the result is as far from the present as it is for the core. */
export function wallTime(at: number): string {
  const present = now();
  return textOf(at + (present - nodeTime.now(present)));
}

export const startedAt = () => textOf(now() - performance.now());

export const uptimeMs = () => performance.now();
