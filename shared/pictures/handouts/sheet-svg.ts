/** Writes a sheet as SVG: with text that can be edited, or with outlines of letters, which need no font. */
import { baselineOf } from "../drawing/shapes.ts";
import { markupOf } from "../../text/escape.ts";
import { drawingOf, fontOf, textSvg } from "./drawing.ts";
import { facesOf } from "./fonts.ts";
import type { Press } from "./press.ts";
import type { Sheet } from "./sheet.ts";
import { element, svgFile, textElement } from "./svg.ts";
import { glyphsOf, type Typesetter } from "./typesetter.ts";

/** The fonts are inside the file. Programs that ignore them use a font of the system. */
export function editableSvg(sheet: Sheet, press: Press, typesetter: Typesetter): string {
  const texts = sheet.shapes.filter((shape) => shape.kind === "text");
  const faces = texts.flatMap(({ text, font }) =>
    facesOf(font).filter(({ file }) => typesetter.runsOf(text, font).some((run) => run.file === file)),
  );
  return textSvg(sheet, press, {
    measure: typesetter.measure,
    rules: [...new Set(faces)].map(
      ({ family, weight, address }) =>
        `@font-face{font-family:"${family}";font-weight:${weight};src:url(${address})}`,
    ),
    faceOf: (font) => ({
      families: facesOf(font).map(({ family }) => family),
      weight: facesOf(font)[0].weight,
    }),
  });
}

/**
 * Looks the same in every program, also in those that ignore embedded fonts and would set wider letters into a tight
 * diagram. Its letters are outlines, under invisible text that can be searched, copied and read aloud.
 */
export function printableSvg(sheet: Sheet, press: Press, typesetter: Typesetter): string {
  const outlines = new Map<string, string>();
  const drawing = drawingOf(sheet, press, (shape, paint) => {
    const [{ text, font }, x, y] = [shape, shape.at[0], baselineOf(shape)];
    const plain = { y, ...fontOf("sans-serif", font.size, facesOf(font)[0].weight) };
    const letters = typesetter.runsOf(text, font).flatMap((run) => {
      if (run.file === null) return textElement(run.text, run.width, { x: x + run.left, ...plain });
      return glyphsOf(run.text, run.file, font.size).flatMap((glyph) => {
        if (!outlines.has(glyph.name)) outlines.set(glyph.name, glyph.outlineAt(0, 0));
        const place = { x: x + run.left + glyph.x, y: y + glyph.y };
        return outlines.get(glyph.name) === ""
          ? []
          : element("use", { "xlink:href": `#${glyph.name}`, ...place });
      });
    });
    const unseen = textElement(text, typesetter.measure(text, font), { x, ...plain, "fill-opacity": 0 });
    return element("g", paint, letters.join("")) + (paint["fill"] === "none" ? "" : unseen);
  });
  const glyphs = [...outlines].flatMap(([id, d]) => (d === "" ? [] : element("path", { id, d })));
  const lines = [
    element("title", {}, markupOf(sheet.caption)),
    element("defs", {}, glyphs.join("\n")),
    element("g", { "xmlns:xlink": "http://www.w3.org/1999/xlink" }, drawing),
  ];
  return svgFile(sheet.width, sheet.height, lines, sheet.pointsPerPixel);
}

/** For `rasterise`. Only the letters that the host draws itself stay text. */
export function outlinedSvg(sheet: Sheet, press: Press, typesetter: Typesetter): string {
  const drawing = drawingOf(sheet, press, (shape, paint) => {
    const [{ text, font }, x, y] = [shape, shape.at[0], baselineOf(shape)];
    const ofHost = fontOf("sans-serif", font.size, facesOf(font)[0].weight);
    const runs = typesetter
      .runsOf(text, font)
      .map((run) =>
        typesetter.isForHost(run)
          ? textElement(run.text, run.width, { x: x + run.left, y, ...ofHost, ...paint })
          : element("path", { d: typesetter.outlineOf(run, font, x, y), ...paint }),
      );
    return runs.join("");
  });
  return svgFile(sheet.width, sheet.height, [drawing]);
}
