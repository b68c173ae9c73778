/** Clipping: the part of a shape that lies in a box. */
import {
  around,
  between,
  type Box,
  contains,
  overlaps,
  type Path,
  type Point,
  type Shape,
} from "./shapes.ts";

/** For each edge of a box: how far a point lies on its inner side. */
type Depth = (point: Point) => number;

const depthsIn = ({ left, top, right, bottom }: Box): Depth[] => [
  ([x]) => x - left,
  ([x]) => right - x,
  ([, y]) => y - top,
  ([, y]) => bottom - y,
];

/** The pieces of a line on the inner side of one edge. Each begins where a pattern of this `period` would repeat. */
function piecesOf(points: readonly Point[], depth: Depth, period = 0): Point[][] {
  const pieces: Point[][] = [[]];
  let travelled = 0;
  for (const [index, point] of points.entries()) {
    const before = points[index - 1] ?? point;
    const isInside = depth(point) >= 0;
    const length = Math.hypot(point[0] - before[0], point[1] - before[1]);
    if (isInside !== depth(before) >= 0) {
      if (isInside) pieces.push([]);
      const share = depth(before) / (depth(before) - depth(point));
      const skipped = isInside && period > 0 ? period - ((travelled + share * length) % period) : 0;
      pieces.at(-1)!.push(between(before, point, Math.min(1, share + skipped / length)));
    }
    travelled += length;
    if (isInside) pieces.at(-1)!.push(point);
  }
  return pieces.filter(({ length }) => length > 0);
}

const closed = (points: readonly Point[]): Point[] => [...points, ...points.slice(0, 1)];

/** With an odd number of lengths, dashes and gaps swap in every second round. */
const periodOf = (dash: readonly number[]): number =>
  dash.reduce((sum, length) => sum + length, 0) * (1 + (dash.length % 2));

/** Area and line are cut apart, so that no line runs along the box (Sutherland and Hodgman's clipping). */
function clippedPath({ fill, stroke, ...path }: Path, box: Box): Shape[] {
  let area = path.points;
  let lines = [path.isClosed === true ? closed(path.points) : path.points];
  for (const depth of depthsIn(box)) {
    area = piecesOf(closed(area), depth).flat();
    lines = lines.flatMap((line) => piecesOf(line, depth, periodOf(path.dash ?? [])));
  }
  return [
    ...(fill === undefined || area.length === 0 ? [] : [{ ...path, points: area, isClosed: true, fill }]),
    ...(stroke === undefined ? [] : lines.map((points) => ({ ...path, points, isClosed: false, stroke }))),
  ];
}

export const intersection = (a: Box, b: Box): Box => ({
  left: Math.max(a.left, b.left),
  top: Math.max(a.top, b.top),
  right: Math.min(a.right, b.right),
  bottom: Math.min(a.bottom, b.bottom),
});

/** Circles and texts are not cut: they stay whole if they may reach into the box. */
export function clipped(shape: Shape, box: Box): Shape[] {
  if (shape.kind === "circle") return overlaps(around(shape.centre, shape.radius), box) ? [shape] : [];
  if (shape.kind === "box")
    return overlaps(shape.box, box) ? [{ ...shape, box: intersection(shape.box, box) }] : [];
  if (shape.kind === "path")
    return shape.points.every((point) => contains(box, around(point, 0))) ? [shape] : clippedPath(shape, box);
  const { at, font, text } = shape;
  const room = { ...around(at, font.size / 2), left: at[0], right: at[0] + text.length * font.size };
  return overlaps(room, box) ? [shape] : [];
}
