/**
 * Sets lines of text: finds a font for each letter, and measures and outlines the result. Slides are laid out with the
 * same widths with which they are drawn, so a file looks the same on every machine.
 */
import type { Font as FontFile } from "fontkit/core";
import type { Font, Measure } from "../drawing/shapes.ts";
import { escapeLine } from "../../text/escape.ts";
import { facesOf } from "./fonts.ts";
import { short } from "../drawing/path.ts";
import type { Press } from "./press.ts";

/** Letters in a row that have the same font. */
export interface Run {
  readonly text: string;
  /** Null when the host draws these letters itself. */
  readonly file: FontFile | null;
  /** From the beginning of the line. */
  readonly left: number;
  readonly width: number;
}

/** A letter with its accents, or an emoji with all of its parts. */
const letterPattern = /.(?:[\p{M}\p{Emoji_Modifier}]|\u200D\p{Extended_Pictographic})*/gsu;
const lettersOf = (text: string): string[] => text.match(letterPattern) ?? [];

export interface Glyph {
  /** The same for all that look the same. */
  readonly name: string;
  /** From the beginning of its run's baseline. */
  readonly x: number;
  readonly y: number;
  /** As SVG data. */
  outlineAt(x: number, y: number): string;
}

export function glyphsOf(text: string, file: FontFile, size: number): Glyph[] {
  const { glyphs, positions } = file.layout(text);
  const scale = size / file.unitsPerEm;
  let pen = 0;
  return glyphs.map(({ id, path }, index) => {
    const { xAdvance, xOffset, yOffset } = positions[index]!;
    pen += xAdvance * scale;
    return {
      name: `${file.postscriptName}-${short(size)}-${id}`.replaceAll(/[^\w.-]/g, ""),
      x: pen + (xOffset - xAdvance) * scale,
      y: -yOffset * scale,
      outlineAt: (x, y) => path.transform(scale, 0, 0, -scale, x, y).toSVG(),
    };
  });
}

export class Typesetter {
  /** The letters that were outlined or printed without a font. */
  readonly lacking = new Set<string>();
  readonly #others: Press["otherScripts"];
  readonly #lines = new Map<string, readonly Run[]>();

  constructor({ otherScripts }: Press) {
    this.#others = otherScripts;
  }

  readonly measure: Measure = (text, font) =>
    this.runsOf(text, font).reduce((sum, run) => sum + run.width, 0);

  runsOf(text: string, font: Font): readonly Run[] {
    const name = `${font.size} ${font.weight} ${font.isMono} ${text}`;
    if (!this.#lines.has(name)) this.#lines.set(name, this.#set(escapeLine(text).normalize("NFC"), font));
    return this.#lines.get(name)!;
  }

  #set(line: string, font: Font): Run[] {
    const own = facesOf(font).map(({ file }) => file);
    const all = lettersOf(line);
    const files = all.map((letter) => this.#fileFor(letter.codePointAt(0)!, own));
    const pieces: { text: string; file: FontFile | null }[] = [];
    for (const [index, letter] of all.entries()) {
      const last = pieces.at(-1);
      // A space between two words of one font belongs to their run, because they may be written from right to left.
      const isInside = letter === " " && last !== undefined && last.file === files[index + 1];
      const file = isInside && last.file?.hasGlyphForCodePoint(32) !== false ? last.file : files[index]!;
      if (last?.file === file) last.text += letter;
      else pieces.push({ text: letter, file });
    }
    let left = 0;
    return pieces.map(({ text, file }) => {
      const run = { text, file, left, width: this.#widthOf(text, file, font) };
      left += run.width;
      return run;
    });
  }

  #fileFor(codePoint: number, own: readonly FontFile[]): FontFile | null {
    const file = own.find((each) => each.hasGlyphForCodePoint(codePoint));
    return file ?? ("fontWith" in this.#others ? this.#others.fontWith(codePoint) : null);
  }

  #widthOf(text: string, file: FontFile | null, font: Font): number {
    if (file !== null) return (file.layout(text).advanceWidth * font.size) / file.unitsPerEm;
    return "widthOf" in this.#others ? this.#others.widthOf(text, font) : lettersOf(text).length * font.size;
  }

  /** Whether `rasterise` draws this run when it gets it as text. Every other run has an outline. */
  isForHost = ({ file }: Run): boolean => file === null && "widthOf" in this.#others;

  /** The outline of a run as SVG data. `x` and `y` are the beginning of its line's baseline. */
  outlineOf({ text, file, left }: Run, { size }: Font, x: number, y: number): string {
    if (file === null) return this.#boxesFor(text, size, x + left, y);
    return glyphsOf(text, file, size)
      .map((glyph) => glyph.outlineAt(x + left + glyph.x, y + glyph.y))
      .join("");
  }

  /** An empty box for each letter that no font has. */
  #boxesFor(text: string, size: number, x: number, y: number): string {
    const boxes = lettersOf(text).map((letter, index) => {
      if (letter === " ") return "";
      this.lacking.add(letter);
      const [left, top] = [x + (index + 0.15) * size, y - 0.7 * size];
      const [outer, inner, line] = [0.7, 0.58, 0.06].map((share) => short(share * size)) as [
        number,
        number,
        number,
      ];
      // The inner square runs the other way round, which makes it a hole.
      return `M${short(left)} ${short(top)}h${outer}v${outer}h${-outer}ZM${short(left + line)} ${short(top + line)}v${inner}h${inner}v${-inner}Z`;
    });
    return boxes.join("");
  }
}
