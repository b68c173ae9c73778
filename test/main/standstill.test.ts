import { describe, expect, it } from "vitest";
import { type Reading, standstillBetween } from "../../main/standstill.ts";

describe("between two readings of the clocks", () => {
  const before: Reading = { at: 1_000, wall: 1_000, beat: 900, silence: [0, 0] };
  const found = (at: number, more: Partial<Reading>, sleptMs = 0) =>
    standstillBetween(before, { at, wall: at, beat: at - 100, silence: [0, 0], ...more }, () => sleptMs);

  it("finds a freeze, whichever thread wakes first", () => {
    const standstill = { from: 1_001, to: 15_999, ms: 14_998 };
    expect(found(16_000, { beat: 900 })).toEqual(standstill);
    expect(found(16_000, { beat: 16_000, silence: [900, 16_000] })).toEqual(standstill);
  });

  it("finds a sleep in which the monotonic clock has stopped", () => {
    expect(found(1_200, { wall: 61_200 }, 60_000)).toEqual({ from: 1_200, to: 1_200, ms: 60_000 });
  });

  it("counts only the freeze within a time in which the event loop was busy", () => {
    expect(found(30_000, { silence: [10_000, 15_000] })).toMatchObject({ from: 10_001, to: 14_999 });
  });

  it.each<[string, number, Partial<Reading>]>([
    ["a busy event loop", 30_000, {}],
    ["a busy machine", 2_500, { beat: 900 }],
    ["a wall clock that was set", 1_200, { wall: 3_600_000 }],
    ["a freeze that was found before", 1_200, { silence: [-14_000, 1_100] }],
  ])("does not take %s for a standstill", (_, at, more) => {
    expect(found(at, more)).toBeNull();
  });
});
