/** Draws the recap of a slide: the strip at its left edge with the earlier steps that its arrows and bars come from. */
import { priorities } from "./priorities.ts";
import type { Sheet } from "./sheet.ts";

export function drawRecap(sheet: Sheet): void {
  const { em, layers, plot, rows, story, thin } = sheet;
  if (story.recapEnd === undefined) return;
  const box = { ...plot, top: rows.top, right: sheet.px(story.recapEnd) };
  layers.lanes.push({ kind: "box", box, fill: "faint", opacity: 0.15 });
  for (const { y } of rows.rows) {
    const points = [
      [box.left, y],
      [box.right, y],
    ] as const;
    layers.lanes.push({ kind: "path", points, stroke: "faint", width: thin, dash: [1, em * 0.3] });
    sheet.lines.push(points);
  }
  sheet.labels.push({
    lines: [{ text: "earlier", fill: "text-2", font: sheet.font(1, 550) }],
    priority: priorities.recap,
    margin: 0,
    halo: null,
    places: (width, height) =>
      [box.top, box.bottom - height].map((top) => [(box.left + box.right - width) / 2, top]),
  });
}
