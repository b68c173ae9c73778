import { expect, it } from "vitest";
import { clipped } from "../../../../shared/pictures/drawing/clip.ts";
import type { Path } from "../../../../shared/pictures/drawing/shapes.ts";

it.each([
  [[], 0],
  [[2, 8], 7],
  [[4], 1],
])("a line with the dashes %j keeps them in their places when its start is cut", (dash, start) => {
  const line: Path = {
    kind: "path",
    points: [
      [-23, 5],
      [-10, 5],
      [50, 5],
    ],
    stroke: "text",
    dash,
  };
  const [piece] = clipped(line, { left: 0, top: 0, right: 100, bottom: 10 }) as Path[];
  expect(piece!.points[0]![0]).toBeCloseTo(start);
});
