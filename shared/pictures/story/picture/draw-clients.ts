/** Draws the requests on a slide: each is a bar in the row of its client, with its outcome inside. */
import { priorities } from "./priorities.ts";
import type { Bar, Mark } from "../types.ts";
import { level } from "./labels.ts";
import { arrowhead, type Box, type Point, verticalLine } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";

/** The dotted line from the bottom of a bar to the mark of its answer. */
interface Tie {
  readonly top: number;
  readonly point: Point;
  readonly stroke: string;
}

export function drawClients(sheet: Sheet): void {
  const { em, rows, layers, thin, frame } = sheet;
  const { stress, next } = sheet.focus.slide!;
  const boxes = new Map<Bar, Box>();
  const ties: Tie[] = [];
  // Of the bars whose words have room only before them.
  const words: Box[] = [];
  for (const [bar, y] of rows.barY) {
    const stressed = stress?.get(bar);
    const tone = bar.outcome === "failed" ? "danger" : (bar.value?.tone ?? "value-old");
    const strong = stressed === undefined || stressed === "text" ? tone : stressed;
    const left = sheet.px(bar.from);
    // A request that is answered in its own step is a short bar.
    const right = Math.max(left + em * 0.7, Math.min(sheet.plot.right, sheet.px(bar.to ?? Infinity)));
    const box = { left, right, top: y - rows.barHeight / 2, bottom: y + rows.barHeight / 2 };
    const target = { kind: "event", id: (bar.answered ?? bar.asked).lead.id } as const;
    boxes.set(bar, box);
    layers.bands.push({
      kind: "box",
      box,
      radius: em * 0.35,
      fill: `${strong}-soft`,
      stroke: strong,
      width: thin * (stressed === undefined ? 0.5 : 1.6),
      target,
    });
    const fonts = [1.15, 1.05, 0.9]
      .slice(stressed === undefined ? 1 : 0)
      .map((scale) => sheet.font(scale, stressed === undefined ? 550 : 700));
    const fitting = fonts.find((each) => frame.measure(bar.text, each) + em * 0.5 <= right - left);
    const [font, isInside] = [fitting ?? fonts[0]!, fitting !== undefined];
    if (!isInside) sheet.taken.push(box);
    sheet.labels.push({
      lines: [{ text: bar.text, fill: strong, font }],
      priority: priorities.clientBar,
      places: (textWidth, height) =>
        (isInside ? [(left + right - textWidth) / 2] : [right + em * 0.4, left - em * 0.4 - textWidth]).map(
          (x) => [x, y - height / 2],
        ),
      anchor: [(left + right) / 2, box.bottom],
      halo: null,
      target,
    });
    const before = left - em * 0.4 - frame.measure(bar.text, font);
    if (!isInside && right + left - before > frame.width) words.push({ ...box, left: before });
    const point = stressed === undefined ? null : bar.answered && sheet.pointOf(bar.answered);
    if (point !== null) ties.push({ top: box.bottom, point, stroke: strong });
  }
  for (const tie of ties) drawTie(sheet, tie, words);
  const boxOf = (mark: Mark) =>
    [...boxes].find(([{ asked, answered }]) => asked === mark || answered === mark)?.[1];
  const [first, second] = (next ?? []).map(boxOf);
  if (first !== undefined && second !== undefined && first.right < second.left)
    drawThen(sheet, first, second);
}

/** It passes behind the words of other bars. */
function drawTie(
  { em, layers, thin }: Sheet,
  { top, point: [x, bottom], stroke }: Tie,
  words: readonly Box[],
): void {
  const gaps = words
    .filter((box) => box.left < x && x < box.right && box.top >= top)
    .sort((a, b) => a.top - b.top);
  const look = { stroke, width: thin * 0.8, dash: [1.5, em * 0.3] };
  for (const [index, from] of [top, ...gaps.map((gap) => gap.bottom)].entries())
    layers.lanes.push(verticalLine(x, from, gaps[index]?.top ?? bottom, look));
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
    arrowhead([tip - em * 0.6, y], [tip, y], 0.28 / 0.6, { fill: "text" }),
  );
  labels.push({
    lines: [{ text: "then", fill: "text", font: sheet.font(1.05, 700) }],
    priority: priorities.thenArrow,
    places: level([[x, y]], em * 0.5),
  });
  sheet.taken.push({ left: x, right: tip, top: y - 4, bottom: y + 4 });
}
