/** Ties: in a what-if, a step's label that also stands over another dot gets a frame, with a pointer to its own. */
import type { Box, Point, Shape } from "../../drawing/shapes.ts";
import type { PlacedLabel } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

/** Whether a label in this box could be taken for that of another dot of its lane. */
export function isAtOtherDot(sheet: Sheet, [x, y]: Point, { left, right }: Box): boolean {
  const middle = (left + right) / 2;
  return sheet.story.marks.some((mark) => {
    const dot = sheet.pointOf(mark);
    if (dot === null || dot[1] !== y || dot[0] === x) return false;
    return Math.abs(dot[0] - middle) < Math.abs(x - middle) + sheet.em * 0.8;
  });
}

export function tiesOf(sheet: Sheet, placed: readonly PlacedLabel[]): Shape[] {
  const { em, thin } = sheet;
  return placed.flatMap(({ label: { about, lines }, box }): Shape[] => {
    if (about === undefined || !isAtOtherDot(sheet, about, box)) return [];
    const [x, y] = about;
    if (box.top < y && y < box.bottom) return [];
    const { fill } = lines[0]!;
    const frame = { ...box, left: box.left - em * 0.3, right: box.right + em * 0.3 };
    const edge = y < box.top ? box.top : box.bottom;
    const half = em * 0.35;
    const base = Math.max(frame.left + half, Math.min(frame.right - half, x));
    const points: Point[] = [[base - half, edge], about, [base + half, edge]];
    return [
      { kind: "box", box: frame, radius: em * 0.15, stroke: fill, width: thin * 0.7 },
      { kind: "path", points, isClosed: true, fill },
    ];
  });
}
