/**
 * The edges of a strip: the names of its lanes, its times, and the messages that go on in another strip.
 *
 * Such a message is drawn as two short arrows with the same number. Both end between the lanes: an arrow that began on
 * the sender's lane would seem to follow everything that the sender did in the strips before.
 */
import { priorities } from "../../story/picture/priorities.ts";
import type { TimeMs } from "../../../ids.ts";
import { nodesLabel } from "../../../trace/faults/labels.ts";
import { heightOf, paragraph, textAt } from "../../drawing/text.ts";
import { radiusOf } from "../../story/picture/draw-marks.ts";
import { dashOf, drawHead, drawLine, labelFor } from "../../story/picture/draw-messages.ts";
import { beside, either, level, type Places } from "../../story/picture/labels.ts";
import { type Box, distanceToBox, type Point, type Shape, towards } from "../../drawing/shapes.ts";
import type { Sheet } from "../../story/picture/sheet.ts";
import { fittingLabels, tickColumns } from "../../story/picture/ticks.ts";
import type { Arrow, Mark } from "../../story/types.ts";
import { nameLines, namesLeft, type Paper } from "./layout.ts";
import { em, fonts } from "./sizes.ts";
import type { Strip } from "./strip.ts";
import { fittedClients } from "../../story/picture/draw-names.ts";
import { drawZones, zonesWidth } from "../../story/picture/draw-zones.ts";

/** The numbers of the marks whose messages go on in a later strip, by the id of each mark's first event. */
export type Numbers = ReadonlyMap<number, number>;

/** The loose ends of a short arrow: pixels to the side, and the share of its greatest height. */
const slopes: readonly Point[] = [
  [em * 1.7, 1],
  [em * 2.3, 0.6],
  [em * 0.4, 1],
];
/** Two arrows are told apart from this angle on, in radians. */
const angleMin = 0.35;

export function drawNames(sheet: Sheet, paper: Paper): Shape[] {
  const { rows, taken, plot } = sheet;
  const named = (lines: readonly string[], y: number, isHighlighted: boolean, indent = 0): Shape[] => {
    const font = isHighlighted ? fonts.name : fonts.quiet;
    const top = y - heightOf(lines, font) / 2;
    // Without the space between lines, so that a long label may begin above a name.
    taken.push({ left: 0, right: plot.left, top: top + em * 0.2, bottom: y * 2 - top - em * 0.2 });
    return paragraph(lines, namesLeft + indent, top, font, isHighlighted ? "text" : "text-3");
  };
  const zones = zonesWidth(paper.lanes, fonts.quiet, paper.measure);
  if (zones > 0) taken.push({ left: 0, right: namesLeft + zones, top: rows.top, bottom: plot.bottom });
  return [
    ...drawZones(rows, paper, namesLeft, fonts.quiet),
    ...fittedClients(sheet, fonts.quiet, plot.left - namesLeft).flatMap(({ text, y }) =>
      named([text], y, false),
    ),
    ...rows.rows.flatMap(({ name, nodes, y }) =>
      nodes.length === 1 ? named(nameLines(name, paper), y, true, zones) : named([name], y, false, zones),
    ),
  ];
}

/** Dotted lines lead from the ends of a bar to the steps that took the request and answered it. They spare other bars. */
export function drawGuides(sheet: Sheet, barBoxes: readonly Box[]): void {
  const { rows, story, layers, thin } = sheet;
  const look = { stroke: "line-strong", width: thin * 0.7, dash: [0, em * 0.28] };
  for (const [bar, y] of rows.barY)
    for (const mark of new Set([bar.asked, bar.answered])) {
      const point = mark !== null && story.marks.includes(mark) ? sheet.pointOf(mark) : null;
      if (point === null) continue;
      const [x, end] = point;
      const spared = barBoxes
        .filter(({ left, right, top }) => top > y && left <= x && x <= right)
        .sort((a, b) => a.top - b.top);
      for (const [index, start] of [y, ...spared.map(({ bottom }) => bottom)].entries()) {
        const points = [start, spared[index]?.top ?? end].map((height): Point => [x, height]);
        if (points[1]![1] > start) layers.lanes.push({ kind: "path", points, ...look });
      }
    }
}

export function drawContinued(sheet: Sheet, { leaving, arriving }: Strip, numbers: Numbers): void {
  const { story, frame } = sheet;
  const place = (node: Mark["node"]) => frame.lanes.findIndex(({ nodes }) => nodes.includes(node));
  const isDown = ({ from, to }: Arrow) => place(to.node) > place(from.node);
  const isDrawn = ({ from, to }: Arrow) => Math.min(place(from.node), place(to.node)) >= 0;
  const together = Map.groupBy(leaving.filter(isDrawn), (arrow) => `${arrow.from.x} ${isDown(arrow)}`);
  const ends = [
    ...[...together.values()].map((arrows) => {
      const [arrow, receivers] = [arrows[0]!, [...new Set(arrows.map(({ to }) => story.nameOf(to.node)))]];
      const half = drawHalf(sheet, arrow, arrow.from, isDown(arrow));
      return { ...half, caption: `to ${nodesLabel(receivers)}` };
    }),
    ...arriving.filter(isDrawn).map((arrow) => ({
      ...drawHalf(sheet, arrow, arrow.to, isDown(arrow)),
      caption: labelFor(arrow, arrow.label?.replaceAll("\n", " ") ?? null),
    })),
  ];
  const all = ends.map(({ loose }) => loose);
  for (const { arrow, loose, isBelow, isLeaving, fill, caption } of ends) {
    const near = (gap: number) => either(level([loose], gap), beside(loose, gap * 0.5, isBelow));
    const label = (text: string) => [{ text, fill, font: fonts.quiet }];
    // The number comes before all other words: without it, the message cannot be followed.
    const number = `(${numbers.get(arrow.from.events[0]!.id)!})`;
    const places = nearestTo(loose, all, either(near(em * 0.35), near(em * 0.7)));
    sheet.labels.push({ lines: label(number), priority: priorities.edgeNumber, places });
    if (caption === null) continue;
    const behind = level([loose], frame.measure(number, fonts.quiet) + em * 0.9);
    const further = nearestTo(loose, all, isLeaving ? behind : either(behind, near(em * 3)));
    sheet.labels.push({
      lines: label(caption),
      priority: priorities.edgeCaption,
      places: further,
      isOptional: isLeaving,
    });
  }
}

/** Those of the places at which a label is clearly nearer to its own point than to the others. */
const nearestTo =
  (own: Point, all: readonly Point[], places: Places): Places =>
  (width, height) =>
    places(width, height).filter(([left, top]) => {
      const box = { left, top, right: left + width, bottom: top + height };
      return all.every(
        (other) => other === own || distanceToBox(box, other) > distanceToBox(box, own) + em * 0.25,
      );
    });

function drawHalf(sheet: Sheet, arrow: Arrow, mark: Mark, isDown: boolean) {
  const { from, value } = arrow;
  const [centre, way] = [sheet.pointOf(mark)!, mark === from ? 1 : -1];
  const loose = looseEndOf(sheet, centre, [way, isDown ? way : -way]);
  const tip = towards(centre, loose, radiusOf(sheet, mark) + 1.5);
  const [start, end] = mark === from ? [centre, loose] : [loose, tip];
  const pen = {
    colour: value === null || value.tone === "value-old" ? "text-3" : value.tone,
    isHighlighted: false,
  };
  drawLine(sheet, [start, end], pen, dashOf(sheet, arrow));
  drawHead(sheet, start, end, pen);
  return { arrow, loose, isBelow: loose[1] > centre[1], isLeaving: mark === from, fill: pen.colour };
}

/** Of a few slopes in this direction, the first that no other arrow at the mark has. */
function looseEndOf({ rows, lines }: Sheet, centre: Point, [right, down]: Point): Point {
  const rise = Math.min(rows.pitch * 0.42, em * 1.9) * down;
  const angleOf = ([x, y]: Point) => Math.atan2(y - centre[1], x - centre[0]);
  const isAtMark = ([x, y]: Point) => Math.hypot(x - centre[0], y - centre[1]) < em * 0.7;
  const taken = lines.flatMap(([a, b]) => (isAtMark(a) ? angleOf(b) : isAtMark(b) ? angleOf(a) : []));
  const ends = slopes.map(([x, share]): Point => [centre[0] + right * x, centre[1] + rise * share]);
  const clearanceOf = (end: Point) =>
    Math.min(angleMin, ...taken.map((angle) => Math.abs(angle - angleOf(end))));
  return ends.sort((a, b) => clearanceOf(b) - clearanceOf(a))[0]!;
}

export const timesHeight = em * 1.6;

/** The times of the strip's beginning, of its requests and faults, and of its end, as far as there is room. */
export function drawTimes(sheet: Sheet, { columns }: Strip, timeText: (at: TimeMs) => string): Shape[] {
  const { story, plot, frame, thin } = sheet;
  const wanted = tickColumns(story, columns).map(({ x, at }) => {
    const text = timeText(at);
    return { text, x: sheet.px(x), width: frame.measure(text, fonts.quiet), margin: em };
  });
  return fittingLabels(wanted).flatMap(({ text, x, left }): Shape[] => {
    const points = [0, em * 0.3].map((down): Point => [x, plot.bottom + down]);
    return [
      { kind: "path", points, stroke: "text-3", width: thin * 0.7 },
      textAt([left, plot.bottom + em], { text, font: fonts.quiet, fill: "text-3" }),
    ];
  });
}
