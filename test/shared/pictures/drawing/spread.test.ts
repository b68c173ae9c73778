import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { spread, warpFor } from "../../../../shared/pictures/drawing/spread.ts";

describe("signs on a line", () => {
  it("stay where there is room, share a crowded spot, and keep within the ends", () => {
    expect(spread([0, 50, 50, 80], [10, 10, 10, 10], 0, 100)).toEqual([5, 45, 55, 80]);
  });
});

describe("the distortion of the ring", () => {
  const turn = fc.nat(9_999).map((step) => step / 10_000);

  it("keeps places apart all the way round, and every key between the same two places", () => {
    const property = fc.property(
      fc.uniqueArray(turn, { minLength: 2, maxLength: 16 }),
      turn,
      (turns, key) => {
        const warp = warpFor(turns, 0.05);
        const sorted = turns.toSorted((a, b) => a - b);
        for (const [index, at] of sorted.entries()) {
          expect(warp(sorted[index + 1] ?? sorted[0]! + 1) - warp(at)).toBeGreaterThan(0.05 - 1e-9);
          expect(Math.sign(warp(key) - warp(at))).toBe(Math.sign(key - at));
        }
      },
    );
    fc.assert(property);
  });

  it("moves nothing where the places are apart already", () => {
    expect(warpFor([0.1, 0.4, 0.8], 0.05)(0.3)).toBeCloseTo(0.3, 9);
  });
});
