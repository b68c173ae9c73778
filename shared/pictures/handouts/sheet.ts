/** Sheet: a picture that has been laid out, and is ready to be written in any format. */
import { clipped } from "../drawing/clip.ts";
import { grown, type Shape } from "../drawing/shapes.ts";

export interface Sheet {
  readonly caption: string;
  readonly width: number;
  readonly height: number;
  /** Its size on paper. A slide has none, because it fills whatever shows it. */
  readonly pointsPerPixel?: number | undefined;
  /** From the back to the front, beginning with the background. */
  readonly shapes: readonly Shape[];
}

export const pointsPerCm = 72 / 2.54;
/** Shapes are cut this far outside of their sheet, where nobody sees the cut. TeX cannot count to far places. */
const bleed = 100;

/** The shapes of a screen on white ground, without those that only take clicks. `widthCm`: its width on paper. */
export function sheetOf(
  { caption, width, height }: Pick<Sheet, "caption" | "width" | "height">,
  layers: readonly (readonly Shape[])[],
  widthCm?: number,
): Sheet {
  const box = { left: 0, top: 0, right: width, bottom: height };
  const painted = layers.flat().filter(({ fill, stroke }) => (fill ?? stroke) !== undefined);
  return {
    caption,
    width,
    height,
    pointsPerPixel: widthCm === undefined ? undefined : (widthCm * pointsPerCm) / width,
    shapes: [
      { kind: "box", box, fill: "surface" },
      ...painted.flatMap((shape) => clipped(shape, grown(box, bleed))),
    ],
  };
}

/** Publishers ask for 6 or 7 points. */
const pointsMin = 6;

/** In pixels. Infinity if it has no text. */
const smallestText = ({ shapes }: Sheet): number =>
  shapes.reduce(
    (least, shape) => (shape.kind === "text" ? Math.min(least, shape.font.size) : least),
    Infinity,
  );

/** The least points for a pixel at which all its text can be read. */
export const legibleScale = (sheet: Sheet): number =>
  Math.ceil((1_000 * pointsMin) / smallestText(sheet)) / 1_000;

/** Warns of text that is too small to be read on paper. */
export function smallTextNotes(sheets: readonly Sheet[]): string[] {
  const points = Math.min(...sheets.map((sheet) => smallestText(sheet) * (sheet.pointsPerPixel ?? Infinity)));
  if (points >= pointsMin) return [];
  return [
    `At this width the smallest text has ${Math.floor(points * 10) / 10} points: print the picture wider, or show less in it.`,
  ];
}
