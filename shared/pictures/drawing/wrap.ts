/** Breaks text into lines that fit a width. */
import type { Font, Measure, Shape } from "./shapes.ts";

/** A letter with its accents, or signs that are joined into one. */
const letters = /\P{M}\p{M}*(?:\u200d\P{M}\p{M}*)*|\p{M}+/gu;

/** A word that is wider than a line is broken between its letters, as are scripts without spaces. */
export function wrap(text: string, font: Font, width: number, measure: Measure): string[] {
  const fits = (line: string) => measure(line, font) <= width;
  const lines: string[] = [];
  for (const word of text.split(/[ \t\r\n]+/).filter(Boolean)) {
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

const leading = 1.25;

export const heightOf = (lines: readonly string[], { size }: Font): number => lines.length * size * leading;

export const paragraph = (
  lines: readonly string[],
  left: number,
  top: number,
  font: Font,
  fill: string,
): Shape[] =>
  lines.map((text, index) => ({
    kind: "text",
    at: [left, top + (index + 0.5) * font.size * leading],
    text,
    font,
    fill,
  }));
