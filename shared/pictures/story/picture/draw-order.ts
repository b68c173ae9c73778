/** Draws how the selected marks stand to the others: their light cones, that two are concurrent, and cuts. */
import { priorities } from "./priorities.ts";
import { clockInUse, showsOwnCounters, ownCounter } from "../numbering.ts";
import { orphansOf, relationOf } from "../order.ts";
import type { Mark } from "../types.ts";
import { drawCone } from "./draw-cone.ts";
import { alongside, beside, either, level } from "./labels.ts";
import { between, type Point } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";

export function drawOrder(sheet: Sheet): void {
  const { selected, hasCones, slide, past } = sheet.focus;
  drawGuessedOrder(sheet);
  if (slide?.cone != null) drawCone(sheet, slide.cone);
  if (slide?.cut != null) drawCut(sheet, slide.cut);
  if (past?.mark !== undefined) drawCone(sheet, past.mark, ["past"]);
  // The cones of two marks would overlap. One is enough, because the other mark lies in it or outside.
  else if (hasCones && past == null && selected.length > 0) drawCone(sheet, selected.at(-1)!);
  const [first, last] = (slide?.pair ?? selected).toSorted((a, b) => a.x - b.x);
  if (first === undefined || last === undefined) return;
  if (relationOf(sheet.story, first, last) === "concurrent") drawTie(sheet, first, last);
  else if (
    (showsOwnCounters(sheet.story, selected) || clockInUse(sheet.story, selected) === "node") &&
    first.node === last.node
  )
    drawSetback(sheet, first, last);
}

/** Where an import has only guessed that a mark follows the one before it, a question mark breaks the lane. */
function drawGuessedOrder(sheet: Sheet): void {
  const latest = new Map<string, Mark>();
  for (const mark of sheet.story.marks) {
    const [before, y] = [latest.get(mark.node), sheet.rows.rowOf.get(mark.node)?.y];
    latest.set(mark.node, mark);
    if (mark.guess === undefined || before === undefined || y === undefined) continue;
    const x = sheet.px((before.x + mark.x) / 2);
    sheet.labels.push({
      lines: [{ text: "?", fill: "warning", font: sheet.font(1, 700) }],
      priority: priorities.guessedOrder,
      places: (width, height) => [[x - width / 2, y - height / 2]],
      onBar: y,
      target: { kind: "event", id: mark.lead.id },
      isOptional: true,
    });
  }
}

function drawTie(sheet: Sheet, first: Mark, last: Mark): void {
  const [a, b] = [sheet.pointOf(first), sheet.pointOf(last)];
  if (a === null || b === null) return;
  const { em } = sheet;
  sheet.layers.faint.push({
    kind: "path",
    points: [a, b],
    stroke: "text-2",
    width: sheet.thin * 1.2,
    dash: [1.5, em * 0.4],
  });
  sheet.lines.push([a, b]);
  const isUnsure =
    sheet.story.hasUnseenBytes ||
    sheet.story.faults.some(
      ({ kind, from, to }) => kind === "gap" && from < last.x && (to ?? Infinity) > first.x,
    );
  const points = [0.5, 0.38, 0.62, 0.26, 0.74].map((share) => between(a, b, share));
  sheet.labels.push({
    lines: [
      {
        text: isUnsure
          ? "order not known"
          : sheet.story.look.ordersByBytes
            ? "neither could have known"
            : sheet.focus.isOrdered === true
              ? sheet.story.eventClock === undefined
                ? "ordered by other messages"
                : "concurrent in the diagram"
              : "concurrent",
        fill: "text",
        font: sheet.font(1.15, 650),
      },
    ],
    priority: priorities.relation,
    anchor: points.find(([x]) => sheet.plot.left < x && x < sheet.plot.right),
    places:
      sheet.frame.slide === undefined
        ? either(level(points, em * 0.6), beside(points[0]!, em * 0.6))
        : alongside(a, b, em * 0.25),
  });
}

/** A later event of a node has a lower counter than an earlier one. */
function drawSetback(sheet: Sheet, first: Mark, last: Mark): void {
  const [a, b] = [sheet.pointOf(first), sheet.pointOf(last)];
  if (a === null || b === null || ownCounter(last) > ownCounter(first)) return;
  sheet.labels.push({
    lines: [
      {
        text: "later, but a lower clock",
        fill: "danger",
        font: sheet.font(1.15, 650),
      },
    ],
    priority: priorities.clockSetback,
    anchor: b,
    places: either(beside(b, sheet.em * 1.5), level([b], sheet.em * 1.6)),
  });
}

/** Draws a cut, and says whether it is consistent. `last`: the last mark of each lane before the cut. */
function drawCut(sheet: Sheet, last: readonly Mark[]): void {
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
    priority: priorities.consistentCut,
    places: either(
      level(ends, em * 0.5),
      level(
        line.slice(1).map(([x, y], index) => [(x + line[index]![0]) / 2, (y + line[index]![1]) / 2]),
        em * 0.8,
      ),
    ),
  });
}
