/** Writes a slide as SVG: with text that can be edited, or with outlines of letters, which need no font. */
import { baselineOf, type Font, haloOf, type Shape } from "../story/picture/shapes.ts";
import { markupOf } from "../text/escape.ts";
import { facesOf } from "./fonts.ts";
import { pathOf } from "./path.ts";
import { colourOf, type Press } from "./press.ts";
import type { Sheet, Text } from "./sheet.ts";
import { type Attributes, element, svgFile, textElement } from "./svg.ts";
import type { Typesetter } from "./typesetter.ts";

/** The fonts are inside the file. Programs that ignore them use a font of the system, in the same width. */
export function editableSvg(sheet: Sheet, press: Press, typesetter: Typesetter): string {
  const texts = sheet.shapes.filter((shape) => shape.kind === "text");
  const faces = texts.flatMap(({ text, font }) =>
    facesOf(font).filter(({ file }) => typesetter.runsOf(text, font).some((run) => run.file === file)),
  );
  const rules = [...new Set(faces)].map(
    ({ family, weight, address }) =>
      `@font-face{font-family:"${family}";font-weight:${weight};src:url(${address})}`,
  );
  const drawing = drawingOf(sheet, press, (shape, paint) => {
    const { text, font, at } = shape;
    const families = facesOf(font)
      .map(({ family }) => `'${family}', `)
      .join("");
    const place = { x: at[0], y: baselineOf(shape), ...fontOf(font, families) };
    return textElement(text, typesetter.measure(text, font), { ...place, ...paint });
  });
  const head = [element("title", {}, markupOf(sheet.caption)), element("style", {}, rules.join("\n"))];
  return svgFile(sheet.width, sheet.height, [...head, drawing]);
}

/** For `rasterise`. Only the letters that the host draws itself stay text. */
export function outlinedSvg(sheet: Sheet, press: Press, typesetter: Typesetter): string {
  const drawing = drawingOf(sheet, press, (shape, paint) => {
    const [{ text, font }, x, y] = [shape, shape.at[0], baselineOf(shape)];
    const runs = typesetter
      .runsOf(text, font)
      .map((run) =>
        typesetter.isForHost(run)
          ? textElement(run.text, run.width, { x: x + run.left, y, ...fontOf(font, ""), ...paint })
          : element("path", { d: typesetter.outlineOf(run, font, x, y), ...paint }),
      );
    return runs.join("");
  });
  return svgFile(sheet.width, sheet.height, [drawing]);
}

const fontOf = (font: Font, families: string): Attributes => ({
  "font-family": families + (families !== "" && font.isMono === true ? "monospace" : "sans-serif"),
  "font-size": font.size,
  "font-weight": facesOf(font)[0].weight,
  "xml:space": "preserve",
});

function drawingOf(
  { shapes }: Sheet,
  press: Press,
  write: (text: Text, paint: Attributes) => string,
): string {
  const colour = (token?: string) => token !== undefined && colourOf(token, press);
  const elementsOf = (shape: Shape): string[] => {
    const paint = { fill: colour(shape.fill) || "none", opacity: shape.opacity ?? false } as const;
    if (shape.kind !== "text") {
      const line: Attributes = {
        "stroke-width": shape.width ?? false,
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
