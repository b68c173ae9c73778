/**
 * Ambiguity: how easily a label on a slide is taken for that of something else. A class cannot click to find out. So
 * the label of a message is nearer to its own arrow than to any other, and that of a mark is nearer to the mark than to
 * the loose end of a message.
 */
import {
  around,
  between,
  type Box,
  crosses,
  distanceToBox,
  distanceToLine,
  middleOf,
  type Point,
  segmentsOf,
} from "../../drawing/shapes.ts";
import type { Arrow, Stub, Way } from "../types.ts";
import type { Label } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

function gapToWay(box: Box, { points }: Way): number {
  if (segmentsOf(points).some((segment) => crosses(segment, box))) return 0;
  const corners = [box.left, box.right].flatMap((x) => [box.top, box.bottom].map((y): Point => [x, y]));
  return Math.min(
    ...corners.map((corner) => distanceToLine(corner, points)),
    ...points.map((point) => distanceToBox(box, point)),
  );
}

const nameOf = (part: Arrow | Stub): string => ("to" in part ? part.to : part).events[0]!.name;
const fateOf = (part: Arrow | Stub): string => ("to" in part ? "arrived" : part.fate);

/** The arrows of a broadcast share their label. */
const areAlike = (a: Arrow | Stub, b: Arrow | Stub): boolean =>
  a.from === b.from && a.label === b.label && nameOf(a) === nameOf(b) && fateOf(a) === fateOf(b);

/** In font sizes: by how much another arrow must be further away, and by how much it should be. */
const lead = { least: 0.15, clear: 0.6 };

function ofMessage({ ways, em, rows }: Sheet, own: Way, box: Box): number {
  const others = ways.filter(({ part }) => !areAlike(part, own.part));
  const ahead = Math.min(...others.map((way) => gapToWay(box, way))) - gapToWay(box, own);
  if (ahead < em * lead.least) return Infinity;
  const middle = middleOf(box);
  const distance = distanceToLine(middle, own.points);
  const heights = own.points.map(([, y]) => y);
  const nearest = Math.max(Math.min(...heights) + em / 2, Math.min(Math.max(...heights) - em / 2, middle[1]));
  const isBeyondLane = rows.rows.some(({ y }) => (y - middle[1]) * (y - nearest) < 0);
  const leansAway = others.some(({ points }) => distanceToLine(middle, points) < distance);
  return (ahead < em * lead.clear ? 0.5 : 0) + (leansAway ? 0.6 : 0) + (isBeyondLane ? 1 : 0);
}

function ofMark(sheet: Sheet, centre: Point, box: Box): number {
  const { ways, plot, em } = sheet;
  const reach = Math.min(distanceToBox(box, centre), em * 1.2);
  const isAtEnd = ways.some(
    ({ part, points }) => !("to" in part) && distanceToBox(box, points.at(-1)!) < reach,
  );
  if (isAtEnd) return Infinity;
  return box.left < plot.left - em / 2 ? 1.5 : 0;
}

/** 1 is as bad as a line through the label. Infinity rules the place out. */
export function ambiguityOf(sheet: Sheet, { way, about }: Label, box: Box): number {
  if (way !== undefined) return ofMessage(sheet, way, box);
  return about === undefined ? 0 : ofMark(sheet, about, box);
}

/** Boxes that cover the lanes and the messages. A label with a leader line keeps off them. */
export function coversOf({ ways, rows, plot, em }: Sheet): Box[] {
  const ofWays = ways
    .flatMap(({ points }) => segmentsOf(points))
    .flatMap(([start, end]) => {
      const count = Math.ceil(Math.hypot(end[0] - start[0], end[1] - start[1]) / em);
      return Array.from({ length: count }, (_, step) => around(between(start, end, step / count), em * 0.3));
    });
  return [
    ...ofWays,
    ...rows.rows.map(({ y }) => ({ ...plot, left: 0, top: y - em / 2, bottom: y + em / 2 })),
  ];
}
