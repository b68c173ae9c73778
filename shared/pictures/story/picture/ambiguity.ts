/**
 * Ambiguity: how easily a label on a slide is taken for that of something else. A class cannot click to find out. So
 * the label of a message is nearer to its own arrow than to any other, and that of a mark is nearer to the mark than to
 * the loose end of a message.
 */
import {
  around,
  between,
  type Box,
  distanceToBox,
  distanceToLine,
  middleOf,
  overlaps,
  type Point,
  segmentsOf,
} from "../../drawing/shapes.ts";
import type { Arrow, Stub, Way } from "../types.ts";
import type { Label, PlacedLabel } from "./labels.ts";
import type { Sheet } from "./sheet.ts";
import { gapToWay, needsTie } from "./ties.ts";

const nameOf = (part: Arrow | Stub): string => ("to" in part ? part.to : part).events[0]!.name;
const fateOf = (part: Arrow | Stub): string => ("to" in part ? "arrived" : part.fate);

/** The arrows of a broadcast share their label. */
const areAlike = (a: Arrow | Stub, b: Arrow | Stub): boolean =>
  a.from === b.from && a.label === b.label && nameOf(a) === nameOf(b) && fateOf(a) === fateOf(b);

/** In font sizes: by how much another arrow must be further away, and by how much it should be. */
const lead = { least: 0.15, clear: 0.6 };

/** Words in this room seem to name the message that is lost there. */
const aroundCrosses = (ways: readonly Way[], em: number): Box[] =>
  ways.filter(({ part }) => fateOf(part) === "lost").map(({ points }) => around(points.at(-1)!, em * 1.1));

function ofMessage({ ways, em, rows, plot, isWhatIf }: Sheet, own: Way, box: Box): number {
  const others = ways.filter(({ part }) => !areAlike(part, own.part));
  const ahead = Math.min(...others.map((way) => gapToWay(box, way))) - gapToWay(box, own);
  if (ahead < em * lead.least) return Infinity;
  const middle = middleOf(box);
  const distance = distanceToLine(middle, own.points);
  if (isWhatIf && "to" in own.part && aroundCrosses(ways, em).some((near) => overlaps(near, box)))
    return Infinity;
  // Words with the arrow through their middle leave no doubt.
  if (isWhatIf && "to" in own.part && distance < em * 0.1) return 0;
  const heights = own.points.map(([, y]) => y);
  const nearest = Math.max(Math.min(...heights) + em / 2, Math.min(Math.max(...heights) - em / 2, middle[1]));
  const isBeyondLane = rows.rows.some(({ y }) => (y - middle[1]) * (y - nearest) < 0);
  const leansAway = others.some(({ points }) => distanceToLine(middle, points) < distance);
  const doubt = isWhatIf ? Math.max(0, 2 - ahead / em) : ahead < em * lead.clear ? 0.5 : 0;
  const isOnBand = isWhatIf && rows.rows.some(({ y }) => box.top < y + em / 2 && y - em / 2 < box.bottom);
  const isOverName = isWhatIf && box.left < plot.left;
  return doubt + (isOverName ? 1.5 : 0) + (leansAway ? 0.6 : 0) + (isBeyondLane || isOnBand ? 1 : 0);
}

function ofMark(sheet: Sheet, centre: Point, box: Box): number {
  const { ways, plot, em, isWhatIf } = sheet;
  const reach = Math.min(distanceToBox(box, centre), em * 1.2);
  const isAtEnd = ways.some(
    ({ part, points }) => !("to" in part) && distanceToBox(box, points.at(-1)!) < reach,
  );
  if (isAtEnd) return Infinity;
  const isOverName = box.left < plot.left - (isWhatIf ? em * 1.5 : em / 2);
  return (isOverName ? 1.5 : 0) + (isWhatIf && needsTie(sheet, centre, box) ? 0.5 : 0);
}

/** Words in this room above or below a label read as another line of it. */
const nextLinesOf = (box: Box, em: number): Box => ({
  ...box,
  top: box.top - em * 0.5,
  bottom: box.bottom + em * 0.5,
});

/** Words on a lane or in a client's row clearly belong there, unless they name a message. */
const isInRow = ({ rows }: Sheet, { way }: Label, { top, bottom }: Box): boolean =>
  way === undefined && (bottom < rows.top || rows.rows.some(({ y }) => top - 1 < y && y < bottom + 1));

/** 1 is as bad as a line through the label. Infinity rules the place out. */
export function ambiguityOf(sheet: Sheet, label: Label, box: Box, placed: readonly PlacedLabel[]): number {
  const { way, about } = label;
  if (sheet.isWhatIf && !isInRow(sheet, label, box) && label.isOnBand !== true) {
    const near = nextLinesOf(box, sheet.em);
    const sameLine = { ...box, left: box.left - sheet.em * 1.2, right: box.right + sheet.em * 1.2 };
    const others = placed.filter((other) => !isInRow(sheet, other.label, other.box));
    if (others.some((other) => overlaps(other.box, near) || overlaps(other.box, sameLine))) return Infinity;
  }
  if (way !== undefined) return ofMessage(sheet, way, box);
  return about === undefined ? 0 : ofMark(sheet, about, box);
}

/** Boxes that cover the lanes and the messages. A label with a leader line keeps off them. */
export function coversOf({ ways, rows, plot, em, isWhatIf }: Sheet, placed: readonly PlacedLabel[]): Box[] {
  const ofWays = ways
    .flatMap(({ points }) => segmentsOf(points))
    .flatMap(([start, end]) => {
      const count = Math.ceil(Math.hypot(end[0] - start[0], end[1] - start[1]) / em);
      return Array.from({ length: count }, (_, step) => around(between(start, end, step / count), em * 0.3));
    });
  return [
    ...ofWays,
    ...(isWhatIf ? [...placed.map(({ box }) => nextLinesOf(box, em)), ...aroundCrosses(ways, em)] : []),
    ...rows.rows.map(({ y }) => ({ ...plot, left: 0, top: y - em / 2, bottom: y + em / 2 })),
  ];
}
