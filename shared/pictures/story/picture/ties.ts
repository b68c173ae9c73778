/** Ties: in a what-if, a step's label at another dot or at an arrow gets a frame, with a pointer to its own dot. */
import {
  type Box,
  crosses,
  distanceToBox,
  distanceToLine,
  type Point,
  segmentsOf,
  type Shape,
} from "../../drawing/shapes.ts";
import type { Mark, Way } from "../types.ts";
import type { PlacedLabel } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

export function gapToWay(box: Box, { points }: Way): number {
  if (segmentsOf(points).some((segment) => crosses(segment, box))) return 0;
  const corners = [box.left, box.right].flatMap((x) => [box.top, box.bottom].map((y): Point => [x, y]));
  return Math.min(
    ...corners.map((corner) => distanceToLine(corner, points)),
    ...points.map((point) => distanceToBox(box, point)),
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

/** Whether an arrow is nearer to the label than its dot is. One that ends at that dot counts only if it is in the way. */
function isAtArrow(sheet: Sheet, centre: Point, box: Box): boolean {
  const isHere = (mark: Mark) => sheet.pointOf(mark)?.every((value, axis) => value === centre[axis]) === true;
  return sheet.ways.some((way) => {
    const isOwn = isHere(way.part.from) || ("to" in way.part && isHere(way.part.to));
    return gapToWay(box, way) <= (isOwn ? 0 : distanceToBox(box, centre));
  });
}

export const needsTie = (sheet: Sheet, centre: Point, box: Box): boolean =>
  isAtOtherDot(sheet, centre, box) ||
  isAtArrow(sheet, centre, box) ||
  distanceToBox(box, centre) > sheet.em * 1.8;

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
