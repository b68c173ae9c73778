/** The elements of SVG files, written so that programs other than browsers read them too. */
import { markupOf } from "../../text/escape.ts";
import { short } from "../drawing/path.ts";

/** An attribute that is false is left out. */
export type Attributes = Readonly<Record<string, string | number | false>>;

export function element(name: string, attributes: Attributes, content?: string): string {
  const pairs = Object.entries(attributes).map(([key, value]) =>
    value === false ? "" : ` ${key}="${typeof value === "number" ? short(value) : markupOf(value)}"`,
  );
  return `<${name}${pairs.join("")}${content === undefined ? "/>" : `>${content}</${name}>`}`;
}

/** With its length given, a text keeps its room where the reader has another font. */
export const textElement = (text: string, width: number, attributes: Attributes): string =>
  element("text", { ...attributes, textLength: width, lengthAdjust: "spacingAndGlyphs" }, markupOf(text));

/** With `pointsPerPixel`, the drawing has a size on paper. */
export function svgFile(
  width: number,
  height: number,
  lines: readonly string[],
  pointsPerPixel?: number,
): string {
  const lengthOf = (pixels: number) =>
    pointsPerPixel === undefined ? pixels : `${short(pixels * pointsPerPixel)}pt`;
  const size = { width: lengthOf(width), height: lengthOf(height) };
  const root = { xmlns: "http://www.w3.org/2000/svg", ...size, viewBox: `0 0 ${width} ${height}` };
  return `${element("svg", root, `\n${lines.filter(Boolean).join("\n")}\n`)}\n`;
}
