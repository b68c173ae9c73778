/** The widths of texts in the window's font, without kerning. */
import { readFileSync } from "node:fs";
import { create, type Font } from "fontkit";
import { Cache } from "../../../../shared/memoise.ts";
import type { Font as TextFont, Measure } from "../../../../shared/pictures/drawing/shapes.ts";

const folder = new URL("../../../../shared/pictures/handouts/fonts/", import.meta.url);
const [faces, widths] = [new Cache<Font>(4), new Cache<number>(10_000)];

const nameOf = ({ weight, isMono }: TextFont): string =>
  isMono === true ? "JetBrainsMono-Medium" : weight > 500 ? "Inter-Bold" : "Inter-Medium";

const faceOf = (name: string): Font =>
  faces.of(name, () => create(readFileSync(new URL(`${name}.woff`, folder))) as Font);

function widthOf(text: string, name: string): number {
  const face = faceOf(name);
  return face.glyphsForString(text).reduce((sum, glyph) => sum + glyph.advanceWidth, 0) / face.unitsPerEm;
}

export const measure: Measure = (text, font) =>
  font.size * widths.of(nameOf(font) + text, () => widthOf(text, nameOf(font)));

/** How far the letters reach above and below their baseline. */
export function inkOf(text: string, font: TextFont): { readonly up: number; readonly down: number } {
  const face = faceOf(nameOf(font));
  const boxes = face.glyphsForString(text.replaceAll(/\s/g, "")).map(({ bbox }) => bbox);
  const scale = font.size / face.unitsPerEm;
  return {
    up: scale * Math.max(...boxes.map(({ maxY }) => maxY)),
    down: -scale * Math.min(...boxes.map(({ minY }) => minY)),
  };
}
