/** A bar: something that takes time, such as a request or a span, as a rounded box with its words in it or beside it. */
import type { Places } from "./labels.ts";
import type { Sheet } from "./sheet.ts";
import { type Box, type Font, type Look, middleOf, type Point, verticalLine } from "../../drawing/shapes.ts";
import type { TextRun } from "../../drawing/text.ts";

export const barBox = ([left, right]: readonly [number, number], y: number, height: number): Box => ({
  left,
  right,
  top: y - height / 2,
  bottom: y + height / 2,
});

/** `rounding`: the radius of its corners, in em. */
export function paintBar({ layers, em }: Sheet, box: Box, look: Look, rounding = 0.35): void {
  layers.bands.push({ kind: "box", box, radius: em * rounding, ...look });
}

/** The first of the texts that fits into the width, in the first font in which it does. */
export const fittingText = (
  { frame }: Sheet,
  texts: readonly string[],
  fonts: readonly Font[],
  width: number,
): Pick<TextRun, "text" | "font"> | undefined =>
  texts
    .flatMap((text) => fonts.map((font) => ({ text, font })))
    .find(({ text, font }) => frame.measure(text, font) <= width);

/** Behind the bar, or else before it. */
export const besideBar =
  (box: Box, gap: number): Places =>
  (width, height) =>
    [box.right + gap, box.left - gap - width].map((x) => [x, middleOf(box)[1] - height / 2]);

/** In the bar, at each of these shares: 0 is its left end, and 1 its right one. */
export const insideBar =
  (box: Box, shares: readonly number[], padding = 0): Places =>
  (width, height) =>
    shares.map((share) => [
      box.left + padding + share * (box.right - box.left - 2 * padding - width),
      middleOf(box)[1] - height / 2,
    ]);

/** The dotted line from a bar down to one of its steps. It passes behind `words`. */
export function drawTie(
  { em, layers }: Sheet,
  bar: Box,
  [x, y]: Point,
  look: Look,
  words: readonly Box[] = [],
): void {
  const gaps = words
    .filter((box) => box.left < x && x < box.right && box.top >= bar.bottom)
    .sort((a, b) => a.top - b.top);
  for (const [index, { bottom }] of [bar, ...gaps].entries())
    layers.lanes.push(verticalLine(x, bottom, gaps[index]?.top ?? y, { ...look, dash: [1.5, em * 0.3] }));
}
