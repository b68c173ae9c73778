/**
 * Draws the gaps of a recording: a hatched piece that is torn out of a lane. It is grey, because colours belong to what
 * happened in the cluster. Messages with one end in a gap are dashed, and never crossed out.
 */
import { priorities } from "./priorities.ts";
import type { NodeId } from "../../../ids.ts";
import type { DrawnFault, Mark } from "../types.ts";
import { drawHead, drawLine } from "./draw-messages.ts";
import { radiusOf } from "./draw-marks.ts";
import { beside, either, level, type Places } from "./labels.ts";
import { between, type Box, distance, type Point, type Shape } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";
import { centredText } from "../../drawing/text.ts";
import { errandLabel } from "../labels.ts";

type Gap = Extract<DrawnFault, { kind: "gap" }>;

export function drawGaps(sheet: Sheet): void {
  const { story } = sheet;
  const gaps = story.faults.filter((fault) => fault.kind === "gap");
  if (gaps.length === 0) return;
  for (const gap of gaps) drawGap(sheet, gap);
  for (const { from, fate, receivers, value } of story.stubs)
    if (fate === "unknown")
      for (const node of receivers) drawHalfKnown(sheet, from, node, 1, value?.tone ?? "value-old");
  const reached = new Set(story.arrows.map(({ to }) => to));
  for (const mark of story.marks) {
    const { type, peer } = mark.events[0]!;
    if (type === "receive" && peer !== undefined && !reached.has(mark))
      drawHalfKnown(sheet, mark, peer, -1, "value-old");
  }
}

const gapNear = ({ story }: Sheet, node: NodeId, x: number): Gap | undefined =>
  story.faults.find(
    (fault): fault is Gap =>
      fault.kind === "gap" &&
      fault.node === node &&
      fault.from - nearness <= x &&
      x <= (fault.to ?? Infinity) + nearness,
  );

/** How far from a gap a mark can be that has a message in it, in units of the axis. */
const nearness = 3;

function boxOf(sheet: Sheet, gap: Gap): Box | null {
  const [row, span] = [sheet.rows.rowOf.get(gap.node), sheet.spanOf(gap)];
  if (row === undefined || span === null) return null;
  const half = Math.min(sheet.em * 1.85, sheet.rows.pitch * 0.36);
  return { left: span[0], right: span[1], top: row.y - half, bottom: row.y + half };
}

function drawGap(sheet: Sheet, gap: Gap): void {
  const box = boxOf(sheet, gap);
  if (box === null) return;
  const { em, layers, thin } = sheet;
  const { left, right, top, bottom } = box;
  const target = { kind: "event", id: gap.event } as const;
  const edge = (x: number, isTorn: boolean, inwards: number): Point[] =>
    [0, 1, 2, 3, 4, 5, 6].map((step) => [
      x + (isTorn && step % 2 === 0 ? 0 : isTorn ? inwards * em * 0.35 : 0),
      top + ((bottom - top) * step) / 6,
    ]);
  const [begin, end] = [sheet.sees(gap.from), gap.to !== null && sheet.sees(gap.to)];
  const outline = [...edge(left, begin, 1), ...edge(right, end, -1).toReversed()];
  layers.lanes.push({ kind: "path", points: outline, isClosed: true, fill: "surface-2", target });
  layers.bands.push(
    ...hatching({ ...box, left: left + em * 0.35, right: right - em * 0.35 }, em * 0.6, thin * 0.6),
  );
  layers.bands.push({ kind: "path", points: outline, isClosed: true, stroke: "text-3", width: thin * 0.8 });

  drawLabel(sheet, gap, box);
}

/** The longest label that fits stands in the gap, in two lines if there is room. Otherwise a short one stands beside it. */
function drawLabel(sheet: Sheet, gap: Gap, box: Box): void {
  const { em, frame, layers } = sheet;
  const [width, height] = [box.right - box.left, box.bottom - box.top];
  const [x, y] = [box.left + width / 2, box.top + height / 2];
  const target = { kind: "event", id: gap.event } as const;
  const font = sheet.font(Math.min(1.2, height / em / 1.4), 650);
  const pitch = font.size * 1.22;
  const widthOf = (lines: readonly string[]) => Math.max(...lines.map((text) => frame.measure(text, font)));
  const lines = gap.labels
    .map((label) => (height > pitch * 2.3 ? label.split(/(?<=:) /) : [label]))
    .find((each) => widthOf(each) < width - em * 1.6);
  if (lines === undefined) {
    const shortest = gap.labels.at(-1)!;
    const above: Places = (wide, high) => [[x - wide / 2, box.top - high - em * 0.1]];
    const places = either(above, beside([x, y], height / 2));
    sheet.labels.push({
      lines: [{ text: shortest, fill: "text", font }],
      priority: priorities.gap,
      anchor: [x, box.top],
      places,
      target,
    });
    return;
  }
  const [reach, rise] = [widthOf(lines) / 2 + em * 0.4, (pitch * lines.length) / 2];
  const plate = { left: x - reach, right: x + reach, top: y - rise, bottom: y + rise };
  layers.rings.push({ kind: "box", box: plate, radius: em * 0.25, fill: "surface", target });
  for (const [index, text] of lines.entries()) {
    const middle: Point = [x, plate.top + pitch * (index + 0.5)];
    layers.marks.push(centredText(middle, { text, font, fill: "text", target }, frame.measure));
  }
  sheet.taken.push(box);
}

/** Slanted lines that end at the edges of the box. */
function hatching({ left, right, top, bottom }: Box, step: number, width: number): Shape[] {
  const lines: Shape[] = [];
  for (let x = left - (bottom - top); x < right; x += step) {
    const [from, to] = [Math.max(x, left), Math.min(x + bottom - top, right)];
    const points = [from, to].map((each): Point => [each, bottom - (each - x)]);
    if (from < to) lines.push({ kind: "path", points, stroke: "faint", width });
  }
  return lines;
}

/** A message from a mark into the gap of a node (`direction` 1), or out of it to the mark (-1). */
function drawHalfKnown(sheet: Sheet, mark: Mark, node: NodeId, direction: 1 | -1, tone: string): void {
  const { em } = sheet;
  const gap = gapNear(sheet, node, mark.x);
  const [box, known] = [gap && boxOf(sheet, gap), sheet.pointOf(mark)];
  if (box == null || known === null || !sheet.sees(mark.x)) return;
  const x = Math.min(
    box.right - em * 0.5,
    Math.max(box.left + em * 0.5, sheet.px(mark.x + direction * 0.12)),
  );
  const hidden: Point = [x, known[1] < box.top ? box.top : box.bottom];
  const length = distance(known, hidden);
  const beforeMark = between(hidden, known, 1 - (radiusOf(sheet, mark) + 1.5) / length);
  const [start, tip] = direction === 1 ? [known, hidden] : [hidden, beforeMark];
  const pen =
    tone === "value-old" ? { colour: "text-3", isHighlighted: false } : { colour: tone, isHighlighted: true };
  drawLine(sheet, [start, tip], pen, [em * 0.3, em * 0.35]);
  drawHead(sheet, start, tip, pen);
  if (direction === 1 && !pen.isHighlighted) return;
  const text =
    direction === 1
      ? "arrival not recorded"
      : `${errandLabel(mark.events[0]!) ?? "message"} from ${sheet.story.nameOf(node)}`;
  sheet.labels.push({
    lines: [{ text, fill: pen.colour, font: sheet.font(1, pen.isHighlighted ? 600 : 450) }],
    priority: pen.isHighlighted ? priorities.highlightedStub : priorities.halfKnownMessage,
    places: level([between(start, tip, 0.6), between(start, tip, 0.5)], em * 0.6),
    isOptional: true,
  });
}
