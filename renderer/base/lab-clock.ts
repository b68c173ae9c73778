/**
 * The page's clock, without the time in which the lab stood still. It keeps a fixed distance to the times of live
 * events. Real nodes never stand still, but a simulated cluster does while nobody looks at it.
 */
let stoodMs = 0;

export const labClock = {
  now: (): number => performance.now() - stoodMs,
  stood(ms: number): void {
    stoodMs += ms;
  },
};
