import { expect, it } from "vitest";
import { OffsetEstimate } from "../../../../main/lab/joined/clock-offset.ts";

/** A ping at this second that takes 1 ms, and a pong that takes `backMs`. */
const ping = (estimate: OffsetEstimate, second: number, offsetMs: number, backMs = 1) =>
  estimate.add(second * 1_000, second * 1_000 + 1 + offsetMs, second * 1_000 + 1 + backMs);

it("keeps its estimate while pongs wait behind events for minutes", () => {
  const estimate = new OffsetEstimate();
  ping(estimate, 0, 600_000);
  for (let second = 1; second < 300; second++) ping(estimate, second, 600_000, 4_000);
  expect(estimate.best.ms).toBe(600_000);
});

it("follows a clock that drifts, and one that jumps", () => {
  const estimate = new OffsetEstimate();
  for (let second = 0; second <= 1_000; second++) ping(estimate, second, second / 10, 1 + (second % 7));
  expect(Math.abs(estimate.best.ms - 100)).toBeLessThanOrEqual(estimate.best.errorMs);
  expect(estimate.best.errorMs).toBeLessThan(3);
  ping(estimate, 1_001, -60_000, 21);
  expect(estimate.best).toEqual({ ms: -60_010, errorMs: 11 });
});
