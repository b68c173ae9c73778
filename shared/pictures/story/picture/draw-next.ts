/** Draws a step that has not happened: the one at which somebody points in a run by hand. */
import { priorities } from "./priorities.ts";
import { drawHead, drawLine } from "./draw-messages.ts";
import { beside, either, level } from "./labels.ts";
import { cross, type Point, towards } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";

export function drawNext(sheet: Sheet): void {
  const { em, story, layers, plot, thin } = sheet;
  const { next } = sheet.focus;
  const y = next && sheet.rows.rowOf.get(next.node)?.y;
  if (next == null || y == null) return;
  const last = story.columns.at(-1);
  const end: Point = [Math.min(plot.right - em, (last ? sheet.px(last.x) : plot.left) + em * 4), y];
  const pen = { colour: next.isFault === true ? "cut" : "accent", isHighlighted: true };
  const sender = story.marks.find(({ events }) =>
    events.some(({ type, message }) => type === "send" && message === next.message),
  );
  const start = sender && sheet.pointOf(sender);
  // The message belongs to another key than the story.
  if (next.message !== undefined && sender === undefined && story.key !== null) return;
  if (start) {
    const tip = towards(end, start, em * 0.7);
    layers.faint.push({
      kind: "path",
      points: [start, tip],
      stroke: pen.colour,
      width: em * 0.7,
      opacity: 0.2,
    });
    drawLine(sheet, [start, tip], pen, [em * 0.5, em * 0.35]);
    drawHead(sheet, start, tip, pen);
  }
  const look = { stroke: pen.colour, width: thin * 1.8 };
  if (next.isFault === true) layers.marks.push(...cross(end, em * 0.45, look));
  else layers.marks.push({ kind: "circle", centre: end, radius: em * 0.5, fill: "surface", ...look });
  sheet.labels.push({
    lines: [{ text: next.text, fill: pen.colour, font: sheet.font(1.1, 700) }],
    priority: priorities.selected,
    places: either(beside(end, em * 1.1), level([end], em * 0.9)),
  });
}
