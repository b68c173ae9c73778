/** The outlines of shapes, as the path data of the window and of SVG and PDF files. */
import type { Box, Point, Shape } from "./shapes.ts";

export const short = (value: number): number => Math.round(value * 100) / 100;

const command = (letter: string, ...values: readonly number[]): string =>
  letter + values.map(short).join(" ");

const arcTo = (radius: number, ...end: Point): string => command("A", radius, radius, 0, 0, 1, ...end);

function boxData({ left, top, right, bottom }: Box, radius: number): string {
  const width = Math.max(0, right - left);
  const r = Math.min(radius, width / 2, (bottom - top) / 2);
  if (r < 0.01) return `${command("M", left, top)}h${short(width)}v${short(bottom - top)}h${short(-width)}Z`;
  const corners = [
    command("M", left + r, top),
    command("L", right - r, top) + arcTo(r, right, top + r),
    command("L", right, bottom - r) + arcTo(r, right - r, bottom),
    command("L", left + r, bottom) + arcTo(r, left, bottom - r),
    command("L", left, top + r) + arcTo(r, left + r, top),
  ];
  return `${corners.join("")}Z`;
}

/** A box begins where an SVG rectangle does, so that its dashes lie at the same places. */
export function pathOf(shape: Exclude<Shape, { kind: "text" }>): string {
  if (shape.kind === "box") return boxData(shape.box, shape.radius ?? 0);
  if (shape.kind === "path") {
    const line = shape.points.map((point, index) => command(index === 0 ? "M" : "L", ...point)).join("");
    return shape.isClosed === true && line !== "" ? `${line}Z` : line;
  }
  // In two halves, because one arc cannot be a whole circle. They are round only if their ends are two radii apart.
  const x = short(shape.centre[0]);
  const y = shape.centre[1];
  const radius = short(shape.radius);
  return command("M", x - radius, y) + arcTo(radius, x + radius, y) + arcTo(radius, x - radius, y);
}
