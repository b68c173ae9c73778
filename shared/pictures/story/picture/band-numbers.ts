/** Chooses the bands in sight that show the numbers of their versions (../versions.ts), and draws those that fit on none. */
import { oncePer } from "../../../memoise.ts";
import type { TextRun } from "../../drawing/text.ts";
import { bandText, versionIdOf } from "../lanes.ts";
import type { Value, ValueBand } from "../types.ts";
import { firstBands } from "../versions.ts";
import { beside, either, widthOf } from "./labels.ts";
import { priorities } from "./priorities.ts";
import type { Sheet } from "./sheet.ts";

export function numbersRun(sheet: Sheet, value: Value, size: number): TextRun | undefined {
  const text = sheet.story.numbers?.get(versionIdOf(value));
  const font = sheet.font(Math.min(0.95, size / sheet.em), 450);
  return text === undefined ? undefined : { text, fill: value.tone, font };
}

/** In multiples of the font size: the room that a mark takes on each side, with an arrowhead or the ring of a selection. */
const reaches = { usual: 0.75, selected: 1.6 };

/** The pixels of a band's longest part that is free of marks. */
function roomOn(sheet: Sheet, band: ValueBand): number {
  const [left, right] = sheet.spanOf(band) ?? [0, 0];
  let [start, most] = [left + sheet.em * 0.15, 0];
  for (const mark of sheet.story.marks) {
    if (mark.node !== band.node || mark.x < band.from || sheet.px(mark.x) > right + sheet.em) continue;
    const reach = sheet.em * (sheet.focus.selected.includes(mark) ? reaches.selected : reaches.usual);
    most = Math.max(most, sheet.px(mark.x) - reach - start);
    start = Math.max(start, sheet.px(mark.x) + reach);
  }
  return Math.max(most, right - sheet.em * 0.2 - start);
}

function hasRoom(sheet: Sheet, band: ValueBand): boolean {
  if (sheet.rows.rowOf.get(band.node)?.nodes.length !== 1 || sheet.spanOf(band) === null) return false;
  const [room, font] = [roomOn(sheet, band), sheet.font(1.05, 650)];
  return band.values.every((value) => {
    const line = {
      text: bandText(value),
      fill: value.tone,
      font,
      suffix: numbersRun(sheet, value, font.size),
    };
    return widthOf([line], sheet.frame.measure) <= room;
  });
}

/** Where the first band of a value is too short or out of sight, the next one with room takes its place. */
export const numberedBands = oncePer((sheet: Sheet): readonly ValueBand[] =>
  sheet.story.numbers === undefined
    ? []
    : firstBands(
        sheet.story,
        sheet.story.bands.filter((band) => hasRoom(sheet, band)),
      ),
);

export const isNumberedOnBand = (sheet: Sheet, value: Value): boolean =>
  numberedBands(sheet).some(({ values }) => values.map(versionIdOf).includes(versionIdOf(value)));

/** Nobody can point at paper or at a slide. So there, numbers that fit on no band stand beside the first one. */
export function drawNumbersBeside(sheet: Sheet): void {
  const { story, frame, em } = sheet;
  if (frame.slide === undefined) return;
  const drawn = new Set<string>();
  const inSight = story.bands.filter((band) => sheet.spanOf(band) !== null);
  for (const band of firstBands(story, inSight))
    for (const value of band.values) {
      const [run, row] = [numbersRun(sheet, value, em), sheet.rows.rowOf.get(band.node)];
      if (
        run === undefined ||
        row === undefined ||
        drawn.has(versionIdOf(value)) ||
        isNumberedOnBand(sheet, value)
      )
        continue;
      drawn.add(versionIdOf(value));
      const [left, right] = sheet.spanOf(band)!;
      const gaps = [
        Math.max(sheet.half, row.reach ?? 0) + em * 0.15,
        em * 0.65 * band.values.length + em * 0.15,
      ];
      sheet.labels.push({
        lines: [{ ...run, text: `${bandText(value)} ${run.text}` }],
        priority: priorities.versionBeside + left / 1e5,
        places: either(
          ...[(left + right) / 2, left, right].flatMap((x) =>
            gaps.map((gap) => beside([x, row.y], gap, true)),
          ),
        ),
        isOptional: true,
      });
    }
}
