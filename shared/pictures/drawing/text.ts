/** Text in pictures: measures it, breaks it into lines or shortens it to fit a width, and turns it into shapes. */
import type { Font, Measure, Point, Shape, Target } from "./shapes.ts";

/** One line of text in one font and colour. */
export interface TextRun {
  readonly text: string;
  readonly font: Font;
  readonly fill: string;
  readonly halo?: string;
  readonly target?: Target;
}

/** A letter with its accents, or signs that are joined into one. */
const letters = /\P{M}\p{M}*(?:\u200d\P{M}\p{M}*)*|\p{M}+/gu;

/** A word that is wider than a line is broken between its letters, as are scripts without spaces. */
export function wrap(text: string, font: Font, width: number, measure: Measure): string[] {
  const fits = (line: string) => measure(line, font) <= width;
  const lines: string[] = [];
  // "x = new" stays on one line, if it can.
  const phrases = text.match(/[^ \t\r\n]+(?: = [^ \t\r\n]+)?/g) ?? [];
  const words = phrases.flatMap((each) => (each.includes(" ") && !fits(each) ? each.split(" ") : each));
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && fits(longer)) lines[lines.length - 1] = longer;
    else if (fits(word)) lines.push(word);
    else {
      lines.push("");
      for (const segment of word.match(letters) ?? []) {
        if (lines.at(-1) !== "" && !fits(lines.at(-1) + segment)) lines.push("");
        lines[lines.length - 1] += segment;
      }
    }
  }
  return lines;
}

/** A headline breaks where its sentence pauses, if that takes no further line. Otherwise its lines are even. */
export function wrapHeadline(text: string, font: Font, width: number, measure: Measure): string[] {
  const plain = wrap(text, font, width, measure);
  if (plain.length < 2) return plain;
  const pauses = [...text.matchAll(/[.?!:,;] /g)]
    .map(({ index }) => index + 1)
    .filter((end) => end > text.length / 5)
    .sort((a, b) => Number(text[a - 1] === ",") - Number(text[b - 1] === ",") || b - a);
  const atPauses = pauses.map((end) =>
    [text.slice(0, end), text.slice(end)].flatMap((part) => wrap(part, font, width, measure)),
  );
  const narrower = [0.6, 0.7, 0.8, 0.9].map((share) => wrap(text, font, width * share, measure));
  return [...atPauses, ...narrower].find((lines) => lines.length === plain.length) ?? plain;
}

export const widest = (lines: readonly Pick<TextRun, "text" | "font">[], measure: Measure): number =>
  Math.max(0, ...lines.map(({ text, font }) => measure(text, font)));

const leading = 1.25;

export const heightOf = (lines: readonly string[], { size }: Font): number => lines.length * size * leading;

export const heightOfLines = (lines: readonly TextRun[]): number =>
  lines.reduce((sum, { font }) => sum + font.size * leading, 0);

export type Text = Extract<Shape, { kind: "text" }>;

/** `at` is the middle of the text's left edge. */
export const textAt = (at: Point, run: TextRun): Text => ({ kind: "text", at, ...run });

export const centredText = ([x, y]: Point, run: TextRun, measure: Measure): Text =>
  textAt([x - measure(run.text, run.font) / 2, y], run);

/** Lines below each other, each with its own left edge. */
export function textBlock(lines: readonly TextRun[], top: number, leftOf: (line: TextRun) => number): Text[] {
  let bottom = top;
  return lines.map((line) => {
    const height = line.font.size * leading;
    bottom += height;
    return textAt([leftOf(line), bottom - height / 2], line);
  });
}

export function paragraph(
  lines: readonly string[],
  left: number,
  top: number,
  font: Font,
  fill: string,
): Shape[] {
  const runs = lines.map((text) => ({ text, font, fill }));
  return textBlock(runs, top, () => left);
}
