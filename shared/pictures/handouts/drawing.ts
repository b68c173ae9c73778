/** Writes the shapes of a sheet as SVG. This module brings no fonts with it, so an exported page can have it. */
import { baselineOf, type Font, haloOf, type Measure, type Shape } from "../drawing/shapes.ts";
import { markupOf } from "../../text/escape.ts";
import { pathOf } from "../drawing/path.ts";
import { colourOf, type Style } from "./press.ts";
import type { Text } from "../drawing/text.ts";
import type { Sheet } from "./sheet.ts";
import { type Attributes, element, svgFile, textElement } from "./svg.ts";

/** The fonts in which the texts of an SVG are set. */
export interface Lettering {
  readonly measure: Measure;
  /** Their rules @font-face. */
  readonly rules: readonly string[];
  faceOf(font: Font): { readonly families: readonly string[]; readonly weight: number };
}

/** Many programs ignore the fonts inside an SVG. Ours are a little wider than these, so texts keep to their room. */
const fallbacks = { sans: "Arial, Helvetica, sans-serif", mono: "monospace" };

export function textSvg(sheet: Sheet, style: Style, lettering: Lettering): string {
  const drawing = drawingOf(sheet, style, (shape, paint) => {
    const { text, font, at } = shape;
    const { families, weight } = lettering.faceOf(font);
    const names = [...families.map((name) => `'${name}'`), fallbacks[font.isMono === true ? "mono" : "sans"]];
    const place = { x: at[0], y: baselineOf(shape), ...fontOf(names.join(", "), font.size, weight) };
    return textElement(text, lettering.measure(text, font), { ...place, ...paint });
  });
  const head = [
    element("title", {}, markupOf(sheet.caption)),
    element("style", {}, lettering.rules.join("\n")),
  ];
  return svgFile(sheet.width, sheet.height, [...head, drawing], sheet.pointsPerPixel);
}

export const fontOf = (families: string, size: number, weight: number): Attributes => ({
  "font-family": families,
  "font-size": size,
  "font-weight": weight,
  "xml:space": "preserve",
});

export function drawingOf(
  { shapes }: Sheet,
  style: Style,
  write: (text: Text, paint: Attributes) => string,
): string {
  const colour = (token?: string) => token !== undefined && colourOf(token, style);
  const elementsOf = (shape: Shape): string[] => {
    const paint = { fill: colour(shape.fill) || "none", opacity: shape.opacity ?? false } as const;
    if (shape.kind !== "text") {
      const line: Attributes = {
        "stroke-width": shape.width ?? false,
        "stroke-linecap": shape.isBlunt === true && "butt",
        "stroke-dasharray": shape.dash?.join(" ") || false,
      };
      return [element("path", { d: pathOf(shape), ...paint, stroke: colour(shape.stroke), ...line })];
    }
    // The halo is an element of its own, because few programs know "paint-order".
    const halo = { ...paint, fill: "none", stroke: colour(shape.halo), "stroke-width": haloOf(shape.font) };
    return [...(shape.halo === undefined ? [] : [write(shape, halo)]), write(shape, paint)];
  };
  const joins = { "stroke-linecap": "round", "stroke-linejoin": "round" };
  return element("g", joins, `\n${shapes.flatMap(elementsOf).join("\n")}\n`);
}
