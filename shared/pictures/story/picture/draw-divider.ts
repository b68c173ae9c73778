/** Draws the divider of a slide: a vertical line across all lanes, such as that at the first difference of two runs. */
import { type Point, type Shape, verticalLine } from "../../drawing/shapes.ts";
import { outside } from "../lanes.ts";
import { level, type PlacedLabel } from "./labels.ts";
import { priorities } from "./priorities.ts";
import type { Sheet } from "./sheet.ts";

const pixelOf = ({ plot, frame }: Sheet, x: number): number => plot.left + (x - frame.left) * frame.unit;

export function labelDivider(sheet: Sheet): void {
  const { em, frame, plot, rows } = sheet;
  const divider = frame.slide?.divider;
  if (divider?.text == null) return;
  const heights = [
    rows.top + em * 0.75,
    plot.bottom - em * 0.7,
    ...rows.rows.map(({ y }) => y + rows.pitch / 2),
  ];
  const points = heights.map((y): Point => [pixelOf(sheet, divider.x), y]);
  sheet.labels.push({
    lines: [{ text: divider.text, fill: "accent", font: sheet.font(1, 650) }],
    priority: priorities.divider,
    places: level(points, em * 0.4),
    anchor: points[1],
  });
}

/** It leaves a gap for each label in its way. */
export function dividerOf(sheet: Sheet, labels: readonly PlacedLabel[]): Shape[] {
  const divider = sheet.frame.slide?.divider;
  if (divider === undefined) return [];
  const x = pixelOf(sheet, divider.x);
  const gaps = labels
    .filter(({ box }) => box.left - 2 < x && x < box.right + 2)
    .map(({ box }) => ({ from: box.top, to: box.bottom }))
    .sort((a, b) => a.from - b.from);
  return outside({ from: 4, to: sheet.plot.bottom - 4 }, gaps).map(({ from, to }) =>
    verticalLine(x, from, to!, { stroke: "accent", width: 2, dash: [6, 6] }),
  );
}
