/** Ties: in a what-if, a step's label at another dot or at an arrow gets a frame, with a pointer to its own dot. */
import {
  type Box,
  crosses,
  distanceToLine,
  type Point,
  segmentsOf,
  type Shape,
} from "../../drawing/shapes.ts";
import type { Way } from "../types.ts";
import type { PlacedLabel } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

export const gapToPoint = ({ left, top, right, bottom }: Box, [x, y]: Point): number =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));

export function gapToWay(box: Box, { points }: Way): number {
  if (segmentsOf(points).some((segment) => crosses(segment, box))) return 0;
  const corners = [box.left, box.right].flatMap((x) => [box.top, box.bottom].map((y): Point => [x, y]));
  return Math.min(
    ...corners.map((corner) => distanceToLine(corner, points)),
    ...points.map((point) => gapToPoint(box, point)),
  );
}

/** Whether a label in this box could be taken for that of another dot of its lane. */
function isAtOtherDot(sheet: Sheet, [x, y]: Point, { left, right }: Box): boolean {
  const middle = (left + right) / 2;
  return sheet.story.marks.some((mark) => {
    const dot = sheet.pointOf(mark);
    if (dot === null || dot[1] !== y || dot[0] === x) return false;
    return Math.abs(dot[0] - middle) < Math.abs(x - middle) + sheet.em * 0.8;
  });
}

/** An arrow that ends at the dot is always a little nearer than the middle of that dot. */
function isAtArrow({ ways, em }: Sheet, centre: Point, box: Box): boolean {
  const gap = Math.max(1, gapToPoint(box, centre) - em * 0.6);
  return ways.some((way) => gapToWay(box, way) < gap);
}

export const needsTie = (sheet: Sheet, centre: Point, box: Box): boolean =>
  isAtOtherDot(sheet, centre, box) ||
  isAtArrow(sheet, centre, box) ||
  gapToPoint(box, centre) > sheet.em * 1.8;

export function tiesOf(sheet: Sheet, placed: readonly PlacedLabel[]): Shape[] {
  const { em, thin } = sheet;
  return placed.flatMap(({ label: { about, lines }, box, hasLeader }): Shape[] => {
    if (about === undefined || hasLeader || !needsTie(sheet, about, box)) return [];
    const [x, y] = about;
    if (box.top < y && y < box.bottom) return [];
    const { fill } = lines[0]!;
    const frame = { ...box, left: box.left - em * 0.3, right: box.right + em * 0.3 };
    const edge = y < box.top ? box.top : box.bottom;
    const half = em * 0.22;
    const base = Math.max(frame.left + half, Math.min(frame.right - half, x));
    const points: Point[] = [[base - half, edge], about, [base + half, edge]];
    return [
      { kind: "box", box: frame, radius: em * 0.15, stroke: fill, width: thin * 0.7 },
      { kind: "path", points, isClosed: true, fill },
    ];
  });
}
