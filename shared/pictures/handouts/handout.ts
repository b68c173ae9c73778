/**
 * Handouts: the slides of a deck, or the diagram of a part of a session, as PDF, SVG or PNG files. The command line and
 * the window both use this. It brings fonts and large libraries with it, so both load it only when they need it.
 */
import type { PictureFormatName } from "../../contract/transfer.ts";
import { drawSlide, sizeFor } from "../slides/draw-slide.ts";
import type { Deck } from "../slides/types.ts";
import { quotedList } from "../../text/listed.ts";
import { diagramOf, type DiagramSource } from "./diagram/diagram.ts";
import { pngOf } from "./png.ts";
import type { Press } from "./press.ts";
import { editableSvg, outlinedSvg, printableSvg } from "./sheet-svg.ts";
import type { Sheet } from "./sheet.ts";
import { pdfOf } from "./sheets-pdf.ts";
import { Typesetter } from "./typesetter.ts";

interface FilesWish {
  readonly format: PictureFormatName;
  /** The beginning of each file's name. */
  readonly name: string;
}

export interface HandoutWish extends FilesWish {
  /** Only this slide, counted from 0. */
  readonly slide?: number | undefined;
  /** True for 16:9, and otherwise 4:3. */
  readonly isWide?: boolean | undefined;
}

export interface DiagramHandoutWish extends FilesWish {
  readonly widthCm?: number | undefined;
  /** True if each page may become an SVG or PNG of its own. Otherwise these formats end with the first page. */
  readonly takesSeveral?: boolean;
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

export async function handoutOf(deck: Deck, wish: HandoutWish, press: Press): Promise<Handout> {
  const { slide, isWide = false } = wish;
  const typesetter = new Typesetter(press);
  const size = isWide ? sizeFor(16, 9) : sizeFor(4, 3);
  const notes = [...deck.problems];
  const indexes = slide === undefined ? [...deck.slides.keys()] : [slide];
  const sheets = indexes.map((index): Sheet => {
    const { layers, missing } = drawSlide(deck, index, { ...size, measure: typesetter.measure });
    if (missing.length > 0) notes.push(`Slide ${index + 1} has no room for ${quotedList(missing)}.`);
    const box = { left: 0, top: 0, right: size.width, bottom: size.height };
    const shapes = [{ kind: "box", box, fill: "surface" } as const, ...layers.flat()];
    return { caption: deck.slides[index]!.caption, ...size, shapes };
  });
  const endings = indexes.map((index) => numberOf(index, deck.slides.length));
  return printed({ title: deck.title, sheets, endings, notes, svgOf: editableSvg }, wish, press, typesetter);
}

export function diagramHandoutOf(
  source: DiagramSource,
  wish: DiagramHandoutWish,
  press: Press,
): Promise<Handout> {
  const typesetter = new Typesetter(press);
  const isOnePage = wish.format !== "pdf" && wish.takesSeveral !== true;
  const { sheets, notes } = diagramOf(source, { widthCm: wish.widthCm, isOnePage }, typesetter.measure);
  const endings = sheets.map((_, index) => numberOf(index, sheets.length));
  return printed(
    { title: source.title, sheets, endings, notes, svgOf: printableSvg },
    wish,
    press,
    typesetter,
  );
}

interface LaidOut {
  readonly title: string;
  readonly sheets: readonly Sheet[];
  /** For each sheet, the end of its name if it gets a file of its own. */
  readonly endings: readonly string[];
  readonly notes: readonly string[];
  readonly svgOf: typeof editableSvg;
}

async function printed(
  { title, sheets, endings, notes, svgOf }: LaidOut,
  { format, name }: FilesWish,
  press: Press,
  typesetter: Typesetter,
): Promise<Handout> {
  const files: HandoutFile[] = [];
  if (format === "pdf")
    files.push({ name: `${name}.pdf`, content: await pdfOf(title, sheets, press, typesetter) });
  else
    for (const [place, sheet] of sheets.entries())
      files.push({
        name: `${name}${endings[place]!}.${format}`,
        content:
          format === "svg"
            ? svgOf(sheet, press, typesetter)
            : await pngOf(sheet, (pixels) => outlinedSvg(pixels, press, typesetter), press),
      });
  if (typesetter.lacking.size === 0) return { files, notes };
  const lacking = `No font on this machine has ${quotedList([...typesetter.lacking])}, so boxes stand for them: install a font that has them, or export as SVG.`;
  return { files, notes: [...notes, lacking] };
}

/** With zeros in front, so that the files are sorted like the sheets. */
const numberOf = (index: number, count: number): string =>
  count === 1 ? "" : `-${String(index + 1).padStart(Math.max(2, String(count).length), "0")}`;
