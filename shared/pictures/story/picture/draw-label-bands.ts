/** Draws the labels of an algorithm's nodes, or the roles of real servers, as bands on their lanes. */
import { priorities } from "./priorities.ts";
import { hasWordBands } from "../lanes.ts";
import type { ValueBand } from "../types.ts";
import { isSaidBeside, radiusOf } from "./draw-marks.ts";
import type { Places } from "./labels.ts";
import type { Box, Font, Point } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";

interface Drawn {
  readonly band: ValueBand;
  readonly box: Box;
  /** Its places between the marks of its lane, from left to right. */
  readonly inside: Places;
  /** The largest type in which its words fit there. */
  readonly font: Font | undefined;
}

export function drawLabelBands(sheet: Sheet): void {
  if (!hasWordBands(sheet.story.look)) return;
  const drawn = sheet.story.bands.flatMap((band) => drawBand(sheet, band) ?? []);
  const named = new Set(drawn.flatMap(({ band, font }) => (font === undefined ? [] : band.values[0]!.id)));
  for (const each of drawn) {
    if (each.font !== undefined) writeInside(sheet, each, each.font);
    else if (!isResting(each.band) && !isSaid(sheet, each.band))
      writeOutside(sheet, each, named.has(each.band.values[0]!.id));
  }
}

const isResting = ({ values }: ValueBand): boolean => values[0]!.tone === "value-old";

/** Whether the words of the step that gives the label contain it. */
const isSaid = ({ story }: Sheet, { node, from, values }: ValueBand): boolean =>
  story.marks.some((mark) => mark.node === node && mark.x === from && mark.label?.includes(values[0]!.text));

function drawBand(sheet: Sheet, band: ValueBand): Drawn | null {
  const { em, half, frame, layers, thin } = sheet;
  const [row, span] = [sheet.rows.rowOf.get(band.node), sheet.spanOf(band)];
  if (row === undefined || row.nodes.length > 1 || span === null) return null;
  const { text, tone } = band.values[0]!;
  const isRole = sheet.story.look.bands === "roles";
  const right = Math.max(span[0] + 1, span[1] - (band.to === null ? 0 : 1));
  const box = { left: span[0], right, top: row.y - half, bottom: row.y + half };
  layers.bands.push({
    kind: "box",
    box,
    radius: em * 0.25,
    fill: isResting(band) ? "surface-2" : `${tone}-soft`,
    // In a grey print, only this line tells where one label ends and the next begins.
    ...(frame.paper && { stroke: tone, width: thin * 0.4 }),
    ...(isRole && !frame.paper && { stroke: "faint", width: thin * 0.5 }),
    ...(isRole && !isResting(band) && { stroke: tone, width: thin * 0.8 }),
  });
  const inside = placesInside(sheet, band, box);
  const larger = isRole && frame.slide === undefined ? [isResting(band) ? 1.1 : 1.3] : [];
  const font = [
    ...larger,
    ...(isResting(band) ? [1] : [1.15, 0.95, ...(frame.slide === undefined ? [] : [0.8])]),
  ]
    .map((scale) => sheet.font(Math.min(scale, (half * 2) / em / 1.27), isResting(band) ? 500 : 700))
    .find((each) => inside(frame.measure(text, each), 0).length > 0);
  return { band, box, inside, font };
}

const placesMax = 120;

function placesInside(
  sheet: Sheet,
  { node, from, to }: ValueBand,
  { left, right, top, bottom }: Box,
): Places {
  const marks = sheet.story.marks
    .filter(
      (mark) => mark.node === node && from <= mark.x && mark.x <= (to ?? Infinity) && sheet.sees(mark.x),
    )
    .filter((mark) => !isSaidBeside(sheet, mark))
    .map((mark) => ({ x: sheet.px(mark.x), reach: radiusOf(sheet, mark) * 1.2 + 2 }));
  const [first, last] = [left + sheet.em * 0.4, right - sheet.em * 0.2];
  const step = Math.max(sheet.em * 0.1, (last - first) / placesMax);
  return (width, height) =>
    Array.from(
      { length: Math.max(0, Math.floor((last - first - width) / step) + 1) },
      (_, at) => first + at * step,
    )
      .filter((at) => marks.every(({ x, reach }) => x + reach < at || at + width < x - reach))
      .map((at): Point => [at, (top + bottom - height) / 2]);
}

/** The words stand where the label begins, behind the step that gave it. In the window, a long last band repeats them. */
function writeInside({ em, labels, frame }: Sheet, { band, box, inside }: Drawn, font: Font): void {
  const { text, tone } = band.values[0]!;
  const label = {
    lines: [{ text, fill: isResting(band) ? "text-3" : tone, font }],
    onBar: (box.top + box.bottom) / 2,
    halo: isResting(band) ? "surface-2" : `${tone}-soft`,
    isOptional: true,
  };
  labels.push({
    ...label,
    priority: isResting(band) ? priorities.minorBand : priorities.bandInside,
    places: inside,
  });
  if (frame.slide === undefined && band.to === null && box.right - box.left > em * 30 && !isResting(band))
    labels.push({
      ...label,
      priority: priorities.repeatedBand,
      places: (...size) =>
        inside(...size)
          .slice(-12, -1)
          .toReversed(),
    });
}

/** A colour that another band explains needs no words of its own. */
function writeOutside(sheet: Sheet, { band, box }: Drawn, isExplained: boolean): void {
  const { id, text, tone } = band.values[0]!;
  const { left, right, top, bottom } = box;
  sheet.labels.push({
    lines: [{ text, fill: tone, font: sheet.font(1, 700) }],
    priority: isExplained ? priorities.minorBand : priorities.bandOutside,
    isOptional: true,
    ...(isExplained ? { needsClearRoom: true } : { group: `label ${id}` }),
    places: (width, height) =>
      [(left + right - width) / 2, left, right - width].flatMap((x): Point[] => [
        [x, bottom + 1],
        [x, top - height - 1],
      ]),
  });
}
