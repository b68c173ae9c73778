/** Draws the table of a diagram at the right of its lanes, or on an upright slide below them. */
import {
  type Box,
  type Font,
  horizontalLine,
  type Measure,
  moved,
  type Shape,
} from "../../drawing/shapes.ts";
import { centredText, heightOf, paragraph, textAt, wrap } from "../../drawing/text.ts";
import { type Canvas, type Drawn, margin, sizeMin } from "../types.ts";
import type { ClockTable, VectorRow } from "./clock-table.ts";

/** All tables have one width, so that the lanes do not move between slides. */
const tableWidth = 372;
const [padding, gap] = [14, 12];
/** The font sizes of the vectors. A table takes the largest that fits. */
const sizes = [34, 30, 27, 24, sizeMin];
/** The part of an upright picture's height that a table may take. */
const uprightShare = 0.45;

export interface DrawnTable extends Drawn {
  /** The room that is left for the lanes. */
  readonly rest: Canvas;
}

export function drawClockTable(table: ClockTable | null, canvas: Canvas): DrawnTable {
  const nothing = { layers: [], missing: [], rest: canvas };
  if (table === null) return nothing;
  const layouts = sizes.map((size) => layOut(table, size, canvas.measure));
  const largestIn = (room: number) => layouts.find(({ fits, height }) => fits && height <= room - gap);
  const below = canvas.isUpright === true ? largestIn(canvas.height * uprightShare) : undefined;
  const [laid, isBelow] = [below ?? largestIn(canvas.height), below !== undefined];
  if (laid === undefined) return { ...nothing, missing: ["the table"] };
  const [left, top] = isBelow
    ? [(canvas.width - tableWidth) / 2, canvas.height - laid.height - gap / 2]
    : [canvas.width - margin - tableWidth, (canvas.height - laid.height) / 2];
  const box: Box = { left: 0, top: 0, right: tableWidth, bottom: laid.height };
  const layers: Shape[][] = [
    [{ kind: "box", box, radius: 10, stroke: "line", width: 2 }],
    laid.grounds,
    laid.words,
  ];
  return {
    layers: layers.map((layer) => layer.map((shape) => moved(shape, [left, top]))),
    missing: [],
    rest: isBelow ? { ...canvas, height: top } : { ...canvas, width: left },
  };
}

interface Laid {
  readonly grounds: Shape[];
  readonly words: Shape[];
  readonly height: number;
  /** False when a row is wider than the table. */
  readonly fits: boolean;
}

/** A space that SVG does not collapse. */
const blank = "\u00a0";

function layOut(table: ClockTable, size: number, measure: Measure): Laid {
  const { title, nodes, rows, signs, verdict, reason } = table;
  const fontOf = (share: number, weight: number): Font => ({
    size: Math.max(sizeMin, Math.round(size * share)),
    weight,
  });
  const [vectorFont, nameFont] = [{ size, weight: 700, isMono: true }, fontOf(0.76, 650)];
  const letter = measure("0", vectorFont);
  // In letters. A column has room for its entries and for the name of its node.
  const widths = nodes.map((node, column) =>
    Math.max(
      Math.ceil(measure(node, nameFont) / letter) - 1,
      ...rows.map(({ entries }) => entries[column]!.text.length),
    ),
  );
  const textOf = ({ entries }: VectorRow) =>
    `⟨${entries.map(({ text }, column) => text.padStart(widths[column]!, blank)).join(`,${blank}`)}⟩`;
  const left = tableWidth - padding - Math.max(0, ...rows.map((row) => measure(textOf(row), vectorFont)));
  const endOf = (column: number) =>
    left +
    measure("⟨", vectorFont) +
    (widths.slice(0, column + 1).reduce((sum, width) => sum + width + 2, 0) - 2) * letter;
  const [grounds, words]: [Shape[], Shape[]] = [[], []];
  let y = padding * 0.7;
  const write = (text: string | null | undefined, font: Font, fill: string) => {
    const lines = text == null ? [] : wrap(text, font, tableWidth - 2 * padding, measure);
    words.push(...paragraph(lines, padding, y, font, fill));
    y += heightOf(lines, font);
  };
  const writeAcross = (texts: readonly string[], font: Font, fill: string) => {
    for (const [column, text] of texts.entries()) {
      const x = endOf(column) - (Math.min(widths[column]!, text.length) * letter) / 2;
      words.push(centredText([x, y + font.size * 0.6], { text, font, fill }, measure));
    }
    if (texts.length > 0) y += font.size * 1.2;
  };
  write(title, fontOf(0.65, 500), "text-2");
  writeAcross(nodes, nameFont, "text-2");
  for (const [index, row] of rows.entries()) {
    const { name, entries, tone, isResult } = row;
    if (isResult === true) {
      grounds.push(
        horizontalLine(padding, tableWidth - padding, y + size * 0.15, { stroke: "text-3", width: 2 }),
      );
      y += size * 0.3;
    }
    const middle = y + size * 0.72;
    words.push(
      textAt([padding, middle], { text: name, font: nameFont, fill: tone }),
      textAt([left, middle], { text: textOf(row), font: vectorFont, fill: tone }),
    );
    for (const [column, { text, isDecisive }] of entries.entries()) {
      if (!isDecisive) continue;
      const [from, to] = [endOf(column) - (text.length + 0.12) * letter, endOf(column) + 0.12 * letter];
      const box = { left: from, right: to, top: middle - size * 0.6, bottom: middle + size * 0.6 };
      grounds.push({ kind: "box", box, radius: 6, fill: `${tone}-soft`, stroke: tone, width: 2 });
    }
    y += size * 1.44;
    if (index === 0) writeAcross(signs ?? [], fontOf(1, 700), "text");
  }
  if (verdict !== undefined && rows.length > 0) y += size * 0.2;
  write(verdict, fontOf(0.9, 700), "text");
  write(reason, fontOf(0.7, 500), "text-2");
  const fits = rows.every(({ name }) => padding + measure(name, nameFont) + gap / 2 <= left);
  return { grounds, words, height: y + padding * 0.7, fits };
}
