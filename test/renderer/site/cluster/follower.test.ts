import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type Followed, Follower } from "../../../../renderer/site/cluster/follower.ts";

/** `costMs`: the real time that one virtual millisecond takes. */
function following(costMs = 0) {
  const seen = { gait: "follow" as ReturnType<Followed["gait"]>, virtualMs: 0, lostMs: 0 };
  let workMs = 0;
  vi.spyOn(performance, "now").mockImplementation(() => Date.now() + workMs);
  const follower = new Follower({
    gait: () => seen.gait,
    advance(ms) {
      seen.virtualMs += ms;
      workMs += ms * costMs;
    },
    afterBeat: (lostMs) => void (seen.lostMs += lostMs),
  });
  follower.wake();
  return { seen, follower };
}

beforeEach(() => void vi.useFakeTimers({ now: 0, toFake: ["setTimeout", "Date"] }));
afterEach(() => void vi.useRealTimers().restoreAllMocks());

it("follows the wall clock, has no timer during a rest, and does not make up for it", async () => {
  const { seen, follower } = following();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(seen).toMatchObject({ virtualMs: 1_000, lostMs: 0 });
  seen.gait = "rest";
  await vi.advanceTimersByTimeAsync(60_000);
  expect(vi.getTimerCount()).toBe(0);
  seen.gait = "follow";
  follower.wake();
  follower.wake();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(seen).toMatchObject({ virtualMs: 2_000, lostMs: 60_000 });
  expect(vi.getTimerCount()).toBe(1);
});

it("leaves out the time in which the machine slept", async () => {
  const { seen } = following();
  await vi.advanceTimersByTimeAsync(1_000);
  vi.setSystemTime(3_600_000);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(seen.virtualMs).toBeLessThanOrEqual(2_250);
  expect(seen.virtualMs + seen.lostMs).toBe(3_601_000);
});

it("runs slower when the machine cannot keep up, and leaves it half of the time", async () => {
  const { seen } = following(4);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(seen.virtualMs).toBeGreaterThan(150);
  expect(seen.virtualMs * 4).toBeLessThan(1_000);
});
