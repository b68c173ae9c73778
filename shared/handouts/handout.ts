/**
 * Handouts: the slides of a deck as PDF, SVG or PNG files. The command line and the window both use this. It brings
 * fonts and large libraries with it, so both load it only when they need it.
 */
import { drawSlide, sizeFor } from "../slides/draw-slide.ts";
import type { Deck } from "../slides/types.ts";
import type { SlideFormatName } from "./formats.ts";
import type { Press } from "./press.ts";
import { editableSvg, outlinedSvg } from "./sheet-svg.ts";
import type { Sheet } from "./sheet.ts";
import { pdfOf } from "./sheets-pdf.ts";
import { Typesetter } from "./typesetter.ts";

export interface HandoutWish {
  readonly format: SlideFormatName;
  /** The beginning of each file's name. */
  readonly name: string;
  /** Only this slide, counted from 0. */
  readonly slide?: number | undefined;
  /** True for 16:9, and otherwise 4:3. */
  readonly isWide?: boolean | undefined;
}

interface HandoutFile {
  readonly name: string;
  readonly content: string | Uint8Array;
}

export interface Handout {
  readonly files: readonly HandoutFile[];
  /** Sentences about what the files do not show. */
  readonly notes: readonly string[];
}

/** Pixels of a PNG for each one of a slide. */
const pngScale = 2;
/** How many texts or letters a note names. */
const namedMax = 5;

export async function handoutOf(deck: Deck, wish: HandoutWish, press: Press): Promise<Handout> {
  const { format, name, slide, isWide = false } = wish;
  const typesetter = new Typesetter(press);
  const size = isWide ? sizeFor(16, 9) : sizeFor(4, 3);
  const notes = [...deck.problems];
  const indexes = slide === undefined ? [...deck.slides.keys()] : [slide];
  const sheets = indexes.map((index): Sheet => {
    const { layers, missing } = drawSlide(deck, index, { ...size, measure: typesetter.measure });
    if (missing.length > 0) notes.push(`Slide ${index + 1} has no room for ${listOf(missing)}.`);
    const box = { left: 0, top: 0, right: size.width, bottom: size.height };
    const shapes = [{ kind: "box", box, fill: "surface" } as const, ...layers.flat()];
    return { caption: deck.slides[index]!.caption, ...size, shapes };
  });
  const files: HandoutFile[] = [];
  if (format === "pdf")
    files.push({ name: `${name}.pdf`, content: await pdfOf(deck.title, sheets, press, typesetter) });
  else
    for (const [place, sheet] of sheets.entries())
      files.push({
        name: `${name}${numberOf(indexes[place]!, deck)}.${format}`,
        content:
          format === "svg"
            ? editableSvg(sheet, press, typesetter)
            : await press.rasterise(outlinedSvg(sheet, press, typesetter), pngScale),
      });
  if (typesetter.lacking.size > 0)
    notes.push(
      `No font on this machine has ${listOf([...typesetter.lacking])}, so the slides show boxes instead: export them in the window, or as SVG.`,
    );
  return { files, notes };
}

/** With zeros in front, so that the files are sorted like the slides. */
const numberOf = (index: number, { slides }: Deck) =>
  slides.length === 1 ? "" : `-${String(index + 1).padStart(Math.max(2, String(slides.length).length), "0")}`;

function listOf(texts: readonly string[]): string {
  const named = texts
    .slice(0, namedMax)
    .map((text) => `"${text}"`)
    .join(", ");
  return texts.length > namedMax ? `${named} and ${texts.length - namedMax} more` : named;
}
