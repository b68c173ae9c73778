import type { Point } from "../../../shared/pictures/drawing/shapes.ts";

/** Whether a point lies in a polygon: a ray from it then crosses an odd number of edges. */
export function isInside([x, y]: Point, polygon: readonly Point[]): boolean {
  const crossed = polygon.filter(([x1, y1], index) => {
    const [x2, y2] = polygon.at(index - 1)!;
    return y1 > y !== y2 > y && x < x1 + ((x2 - x1) * (y - y1)) / (y2 - y1);
  });
  return crossed.length % 2 === 1;
}
