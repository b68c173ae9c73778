/** Draws the requests on a slide: each is a bar in the row of its client, with its outcome inside. */
import { priorities } from "./priorities.ts";
import type { Bar, Mark } from "../types.ts";
import { level, type Places } from "./labels.ts";
import { arrowhead, type Box, overlaps, type Point } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";
import { barBox, besideBar, drawTie, fittingText, insideBar, paintBar } from "./bar.ts";

export function drawClients(sheet: Sheet): void {
  const { em, rows, thin, frame } = sheet;
  const { stress, next } = sheet.focus.slide!;
  const boxes = new Map<Bar, Box>();
  const ties: { box: Box; point: Point; stroke: string }[] = [];
  // Of the bars whose words have room only before them.
  const words: Box[] = [];
  // Nobody has spaced the requests of a demonstration, so the words of one may reach the next.
  const clearOfBars =
    (places: Places): Places =>
    (width, height) =>
      places(width, height).filter(([left, top]) => {
        const room = { left, top, right: left + width, bottom: top + height };
        return (
          sheet.story.isDemonstration !== true || ![...boxes.values()].some((box) => overlaps(box, room))
        );
      });
  for (const [bar, y] of rows.barY) {
    const stressed = stress?.get(bar);
    const tone = bar.outcome === "failed" ? "danger" : (bar.value?.tone ?? "value-old");
    const strong = stressed === undefined || stressed === "text" ? tone : stressed;
    const left = sheet.px(bar.from);
    // A request that is answered in its own step is a short bar.
    const right = Math.max(left + em * 0.7, Math.min(sheet.plot.right, sheet.px(bar.to ?? Infinity)));
    const box = barBox([left, right], y, rows.barHeight);
    const target = { kind: "event", id: (bar.answered ?? bar.asked).lead.id } as const;
    boxes.set(bar, box);
    paintBar(sheet, box, {
      fill: `${strong}-soft`,
      stroke: strong,
      width: thin * (stressed === undefined ? 0.5 : 1.6),
      target,
    });
    const fonts = [1.15, 1.05, 0.9]
      .slice(stressed === undefined ? 1 : 0)
      .map((scale) => sheet.font(scale, stressed === undefined ? 550 : 700));
    const brief = bar.awaited === undefined ? bar.text : `${bar.asked.label}: waits`;
    const fitting = fittingText(sheet, [...new Set([bar.text, brief])], fonts, right - left - em * 0.5);
    const text = fitting?.text ?? brief;
    const font = fitting?.font ?? fonts[0]!;
    const isInside = fitting !== undefined;
    if (!isInside) sheet.taken.push(box);
    sheet.labels.push({
      lines: [{ text, fill: strong, font }],
      priority: priorities.clientBar,
      places: isInside ? insideBar(box, [0.5]) : clearOfBars(besideBar(box, em * 0.4)),
      anchor: [(left + right) / 2, box.bottom],
      halo: null,
      target,
    });
    const before = left - em * 0.4 - frame.measure(text, font);
    if (!isInside && right + left - before > frame.width) words.push({ ...box, left: before });
    const point = stressed === undefined ? null : bar.answered && sheet.pointOf(bar.answered);
    if (point !== null) ties.push({ box, point, stroke: strong });
  }
  for (const { box, point, stroke } of ties) drawTie(sheet, box, point, { stroke, width: thin * 0.8 }, words);
  const boxOf = (mark: Mark) =>
    [...boxes].find(([{ asked, answered }]) => asked === mark || answered === mark)?.[1];
  const [first, second] = (next ?? []).map(boxOf);
  if (first !== undefined && second !== undefined && first.right < second.left)
    drawThen(sheet, first, second);
}

/** An arrow from the moment at which one request ends to the beginning of the next. */
function drawThen(sheet: Sheet, first: Box, second: Box): void {
  const { em, layers, labels, thin } = sheet;
  const [x, y, tip] = [first.right, (second.top + second.bottom) / 2, second.left - 3];
  const pen = { stroke: "text", width: thin * 1.2 };
  layers.loud.push(
    {
      kind: "path",
      points: [
        [x, (first.top + first.bottom) / 2],
        [x, y],
        [tip - em * 0.4, y],
      ],
      ...pen,
    },
    arrowhead([tip - em, y], [tip, y], em * 0.6, { fill: "text" }),
  );
  labels.push({
    lines: [{ text: "then", fill: "text", font: sheet.font(1.05, 700) }],
    priority: priorities.thenArrow,
    places: level([[x, y]], em * 0.5),
  });
  sheet.taken.push({ left: x, right: tip, top: y - 4, bottom: y + 4 });
}
