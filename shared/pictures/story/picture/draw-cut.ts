/** Draws a cut through a story, and says whether it is consistent. */
import { orphansOf } from "../order.ts";
import type { Mark } from "../types.ts";
import { either, level } from "./labels.ts";
import type { Point } from "./shapes.ts";
import type { Sheet } from "./sheet.ts";

/** `last`: the last mark of each lane before the cut. */
export function drawCut(sheet: Sheet, last: readonly Mark[]): void {
  const { story, rows, em, plot } = sheet;
  const points = rows.rows.map(({ nodes, y }): Point => {
    const mark = last.find(({ node }) => nodes.includes(node));
    if (mark === undefined) return [plot.left + em * 0.6, y];
    const next = story.marks.find(({ node, x }) => node === mark.node && x > mark.x);
    return [Math.min(sheet.px(mark.x) + em * 1.2, sheet.px((mark.x + (next?.x ?? Infinity)) / 2)), y];
  });
  const reach = Math.min(rows.pitch * 0.6, em * 2.6);
  const [first, final] = [points[0]!, points.at(-1)!];
  const ends: Point[] = [
    [first[0], first[1] - reach],
    [final[0], final[1] + reach],
  ];
  const line = [ends[0]!, ...points, ends[1]!];
  const [text, colour] =
    sheet.focus.slide?.hidesVerdict === true
      ? ["cut", "text-2"]
      : orphansOf(story, last).length === 0
        ? ["consistent cut", "accent"]
        : ["inconsistent cut", "danger"];
  const before: Point[] = [[plot.left, ends[0]![1]], ...line, [plot.left, ends[1]![1]]];
  sheet.layers.ground.push({ kind: "path", points: before, isClosed: true, fill: colour, opacity: 0.09 });
  sheet.layers.loud.push({
    kind: "path",
    points: line,
    stroke: colour,
    width: sheet.thin * 1.6,
    dash: [em * 0.5, em * 0.4],
  });
  for (const [index, point] of line.slice(1).entries()) sheet.lines.push([line[index]!, point]);
  sheet.labels.push({
    lines: [{ text, fill: colour, font: sheet.font(1.15, 700) }],
    importance: 86,
    places: either(
      level(ends, em * 0.5),
      level(
        line.slice(1).map(([x, y], index) => [(x + line[index]![0]) / 2, (y + line[index]![1]) / 2]),
        em * 0.8,
      ),
    ),
  });
}
