/** Ends a check when its time is up, however deep in its loops it is. */
import type { Verdicts } from "./describe.ts";
import type { Limits, Verdict } from "./types.ts";

/** Counts so many small steps of work, one by default. Throws when the time is up; `inTime` catches that. */
export type Tick = (steps?: number) => void;

/** Thrown when the time or the memory of a check has run out. */
export class LimitReached extends Error {}

/** For work that has no limit. */
export const untimed: Tick = () => {};

const stepsPerLook = 4096;

export function inTime(verdicts: Verdicts, limits: Limits, check: (tick: Tick) => Verdict): Verdict {
  let left = 0;
  try {
    return check((steps = 1) => {
      left -= steps;
      if (left > 0) return;
      if (limits.isTimeUp()) throw new LimitReached();
      left = stepsPerLook;
    });
  } catch (error) {
    if (error instanceof LimitReached) return verdicts.outOfTime();
    throw error;
  }
}
