/** The sizes of a diagram for paper. It is laid out in pixels, like every picture of a story. */
import type { Font } from "../../drawing/shapes.ts";

export const pointsPerPixel = 0.5;
export const pixelsPerCm = 72 / 2.54 / pointsPerPixel;
/** The font size in pixels. No text is smaller, so none is under 7 points. */
export const em = 14;

export const fonts = {
  name: { size: em * 1.15, weight: 700 },
  quiet: { size: em, weight: 500 },
  bar: { size: em * 1.05, weight: 550 },
} as const satisfies Record<string, Font>;
