/**
 * The shapes of the signs, as paths around a centre. Each operation has its own shape, so that colour is never the only
 * difference.
 */
import { cross, onCircle, type Path, type Point } from "../../../shared/pictures/drawing/shapes.ts";
import type { EventOperation } from "../../../shared/events/event.ts";

type Pen = Pick<Path2D, "moveTo" | "lineTo" | "closePath" | "arc" | "rect">;

export function tracePath(pen: Pen, { points, isClosed }: Pick<Path, "points" | "isClosed">): void {
  points.forEach(([x, y], index) => (index === 0 ? pen.moveTo(x, y) : pen.lineTo(x, y)));
  if (isClosed === true) pen.closePath();
}

const polygon = (pen: Pen, points: readonly Point[]): void => tracePath(pen, { points, isClosed: true });

/** All shapes have about the same area, so that none looks more important. */
export function traceGlyph(pen: Pen, op: EventOperation, x: number, y: number, radius: number): void {
  const r = radius;
  switch (op) {
    case "put":
      return polygon(pen, [
        [x, y - r * 1.2],
        [x + r * 1.12, y + r * 0.84],
        [x - r * 1.12, y + r * 0.84],
      ]);
    case "delete":
      return polygon(pen, [
        [x, y + r * 1.2],
        [x + r * 1.12, y - r * 0.84],
        [x - r * 1.12, y - r * 0.84],
      ]);
    case "get":
      pen.moveTo(x + r * 0.92, y);
      return pen.arc(x, y, r * 0.92, 0, Math.PI * 2);
    case "internal":
      return polygon(pen, [
        [x, y - r * 1.02],
        [x + r * 1.02, y],
        [x, y + r * 1.02],
        [x - r * 1.02, y],
      ]);
    case "membership":
      return pen.rect(x - r * 0.78, y - r * 0.78, r * 1.56, r * 1.56);
    case "consensus":
      return polygon(
        pen,
        [0, 1, 2, 3, 4, 5].map((corner) => onCircle([x, y], r * 1.02, 1 / 4 + corner / 6)),
      );
    case "lab":
      return polygon(pen, [
        [x, y - r],
        [x + r * 1.5, y - r * 0.45],
        [x, y + r * 0.1],
      ]);
    default:
      return op satisfies never;
  }
}

/** ✕ */
export function traceCross(pen: Pen, x: number, y: number, r: number): void {
  for (const line of cross([x, y], r)) tracePath(pen, line);
}
