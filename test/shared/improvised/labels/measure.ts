/** The widths of texts in the window's font, without kerning. */
import { readFileSync } from "node:fs";
import { create, type Font } from "fontkit";
import { Cache } from "../../../../shared/memoise.ts";
import type { Measure } from "../../../../shared/pictures/drawing/shapes.ts";

const folder = new URL("../../../../shared/pictures/handouts/fonts/", import.meta.url);
const [faces, widths] = [new Cache<Font>(4), new Cache<number>(10_000)];

function widthOf(text: string, name: string): number {
  const face = faces.of(name, () => create(readFileSync(new URL(`${name}.woff`, folder))) as Font);
  return face.glyphsForString(text).reduce((sum, glyph) => sum + glyph.advanceWidth, 0) / face.unitsPerEm;
}

export const measure: Measure = (text, { size, weight, isMono }) => {
  const name = isMono === true ? "JetBrainsMono-Medium" : weight > 500 ? "Inter-Bold" : "Inter-Medium";
  return size * widths.of(name + text, () => widthOf(text, name));
};
