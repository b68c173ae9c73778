import { expect, it } from "vitest";
import { placeKeys } from "../../../../../shared/kinds/store/layout/ring.ts";

const radii = (turns: readonly number[]) =>
  placeKeys(turns, [0, 0], 100, 10).map((place) => Math.round(Math.hypot(...place)));

it("moves a key inwards only when its neighbour is in the way", () => {
  expect(radii([0.1, 0.101, 0.3, 0.5])).toEqual([100, 90, 100, 100]);
});

it("shares crowded keys among all rows", () => {
  expect(radii([0, 0.001, 0.002, 0.003, 0.004, 0.005])).toEqual([100, 90, 80, 100, 90, 80]);
});
