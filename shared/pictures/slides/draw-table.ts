/** Draws the table of a slide, and the remarks and links at its foot. */
import type { Box, Font, Measure, Shape } from "../drawing/shapes.ts";
import { heightOf, paragraph, textAt, wrap } from "../drawing/text.ts";
import { type Canvas, type Cell, margin, sizeMin, type Slide, type SlideLink, type Table } from "./types.ts";

export interface PlacedLink extends SlideLink {
  readonly box: Box;
}

interface Part {
  readonly layers: readonly (readonly Shape[])[];
  readonly links: readonly PlacedLink[];
  /** The height at which it ends, towards the picture. */
  readonly edge: number;
}

const gap = 28;
const padding = 4;
const fontOf = ({ isBold }: Cell): Font => ({ size: sizeMin + 1, weight: isBold === true ? 650 : 450 });
const lineHeight = heightOf([""], { size: sizeMin + 1, weight: 450 });

/** A narrow column gets what it needs, and the others share the rest. */
function widthsOf(rows: readonly (readonly Cell[])[], room: number, measure: Measure): number[] {
  const needs = (rows[0] ?? []).map(
    (_, column) =>
      gap + 1 + Math.max(...rows.map((cells) => measure(cells[column]!.text, fontOf(cells[column]!)))),
  );
  const widths = [...needs];
  let left = room + gap;
  for (const [done, column] of [...needs.keys()].sort((a, b) => needs[a]! - needs[b]!).entries()) {
    widths[column] = Math.min(needs[column]!, left / (needs.length - done));
    left -= widths[column];
  }
  return widths.map((width) => width + Math.min(left / needs.length, gap * 2));
}

/** Cells lose their last lines if the table would reach below `bottom`. */
export function drawTable(
  { columns, rows }: Table,
  top: number,
  bottom: number,
  { width, measure }: Canvas,
): Part {
  const [left, right] = [margin, width - margin];
  const head: Table["rows"] = columns.length === 0 ? [] : [{ cells: columns }];
  const widths = widthsOf(
    [...head, ...rows].map(({ cells }) => cells),
    right - left,
    measure,
  );
  const all = [...head, ...rows];
  const wrapped = all.map(({ cells }) =>
    cells.map((cell, column) =>
      wrap(cell.text, fontOf(cell), cells.length === 1 ? right - left : widths[column]! - gap, measure),
    ),
  );
  const heightsWith = (most: number) =>
    wrapped.map(
      (cells) => Math.min(most, Math.max(...cells.map(({ length }) => length))) * lineHeight + 2 * padding,
    );
  const most = [12, 6, 4, 3, 2].find((each) => heightsWith(each).reduce((a, b) => a + b, top) <= bottom) ?? 1;
  const [ground, texts, links] = [[] as Shape[], [] as Shape[], [] as PlacedLink[]];
  let y = top;
  for (const [index, height] of heightsWith(most).entries()) {
    const { cells, isChosen, deck } = all[index]!;
    const box = { left: left - 10, right: right + 10, top: y, bottom: y + height };
    if (isChosen === true) ground.push({ kind: "box", box, radius: 6, fill: "accent-soft" });
    if (deck !== undefined) links.push({ text: cells[0]!.text, deck, box });
    let x = left;
    for (const [column, whole] of wrapped[index]!.entries()) {
      const lines = whole.length <= most ? whole : [...whole.slice(0, most - 1), `${whole[most - 1]}…`];
      texts.push(...paragraph(lines, x, y + padding, fontOf(cells[column]!), cells[column]!.fill));
      x += widths[column]!;
    }
    y += height;
    if (index === head.length - 1 || index === all.length - 1)
      ground.push({
        kind: "path",
        points: [
          [left, y],
          [right, y],
        ],
        stroke: "line",
        width: 1.5,
      });
  }
  return { layers: [ground, texts], links, edge: y + padding };
}

/** The links stand at the right, and take further lines upwards. The remarks stand above them. */
export function drawFoot(slide: Slide, { width, height, measure }: Canvas): Part {
  const { links = [], remarks = [], footnote } = slide;
  const font = { size: sizeMin, weight: 500 };
  const pitch = 30;
  let [x, bottom] = [width - margin, height - 8];
  const place = (text: string): Box => {
    const length = measure(text, font);
    if (x - length < margin) [x, bottom] = [width - margin, bottom - pitch];
    x -= length + gap;
    return { left: x + gap, right: x + gap + length, top: bottom - pitch, bottom };
  };
  const placed = links
    .toReversed()
    .map((link) => ({ ...link, box: place(link.text) }))
    .toReversed();
  const texts: Shape[] = placed.map(({ text, box }) =>
    textAt([box.left, box.top + pitch / 2], { text, font, fill: "accent" }),
  );
  if (footnote !== undefined)
    texts.push(textAt([margin, place(footnote).top + pitch / 2], { text: footnote, font, fill: "text-3" }));
  let edge = bottom - pitch;
  for (const { text, fill } of remarks.toReversed()) {
    const lines = wrap(text, font, width - 2 * margin, measure);
    edge -= heightOf(lines, font) + padding;
    texts.push(...paragraph(lines, margin, edge, font, fill));
  }
  return { layers: [texts], links: placed, edge };
}
