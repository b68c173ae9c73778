/** Draws the cards of the nodes at the right end of their lanes. What has just changed is bold, on a ground of its own. */
import type { Rows } from "../../story/picture/rows.ts";
import type { Box, Font, Measure, Point, Shape } from "../../drawing/shapes.ts";
import type { Cell } from "../../story/states.ts";
import { type Canvas, type Drawn, sizeMin } from "../types.ts";
import type { Card, CardLine } from "./cards.ts";
import { textAt } from "../../drawing/text.ts";

const [padding, gap, cellPadding, rightMargin] = [14, 16, 8, 24];
const cardRadius = 10;
const lineHeights = { least: 27, most: 42 };
/** The part of the picture's width that cards may take, and that they may take in the smallest type. */
const shares = { usual: 0.44, most: 0.6 };

interface Type {
  readonly name: Font;
  readonly value: Font;
  readonly loud: Font;
  readonly cell: Font;
  readonly measure: Measure;
}

/** Lines that do not fit below each other go on in a further column. All cards have the same columns. */
export interface Layout {
  readonly type: Type;
  readonly perColumn: number;
  readonly lineHeight: number;
  readonly columns: readonly { readonly names: number; readonly width: number }[];
  readonly width: number;
}

export interface DrawnCards extends Drawn {
  /** Where the room of the lanes ends. */
  readonly left: number;
}

export function drawCards(cards: readonly Card[], { rows, pitch, top }: Rows, canvas: Canvas): DrawnCards {
  const nothing = { layers: [], missing: [], left: canvas.width };
  if (cards.every(({ ever }) => ever.length === 0)) return nothing;
  const height = Math.min(pitch - Math.min(18, pitch * 0.1), 2 * (rows[0]!.y - top));
  const layout = [28, 25, 22, sizeMin]
    .map((size) => layoutOf(cards, height, size, canvas.measure))
    .find(
      ({ width, type }) => width <= canvas.width * (type.value.size > sizeMin ? shares.usual : shares.most),
    );
  if (layout === undefined || height < lineHeights.least)
    return { ...nothing, missing: ["the nodes' states"] };
  const left = canvas.width - rightMargin - layout.width;
  const shapes = cards.flatMap((card) =>
    drawCard(card, layout, [left, rows.find(({ nodes }) => nodes.includes(card.node))!.y]),
  );
  return { layers: inLayers(shapes), missing: [], left };
}

/** The grounds of the cards, the boxes on them, and their words. */
export const inLayers = (shapes: readonly Shape[]): Shape[][] => [
  shapes.filter((shape) => shape.kind === "box" && shape.radius === cardRadius),
  shapes.filter((shape) => shape.kind === "box" && shape.radius !== cardRadius),
  shapes.filter(({ kind }) => kind === "text"),
];

/** The number of lines in a card's longest column. */
export const lineCountOf = ({ lines }: Card, { perColumn }: Layout): number =>
  Math.min(perColumn, Math.max(1, lines.findLastIndex((line) => line !== null) + 1));

export function layoutOf(cards: readonly Card[], height: number, sizeMax: number, measure: Measure): Layout {
  const count = Math.max(...cards.map(({ ever }) => ever.length));
  const perColumn = Math.max(1, Math.min(count, Math.floor((height - 6) / lineHeights.least)));
  const lineHeight = Math.min(lineHeights.most, (height - 6) / perColumn);
  const size = Math.max(sizeMin, Math.min(sizeMax, Math.floor(lineHeight * 0.8)));
  const type = {
    name: { size: Math.max(sizeMin, size - 4), weight: 500 },
    value: { size, weight: 500 },
    loud: { size, weight: 700 },
    cell: { size: Math.max(sizeMin, size - 4), weight: 600 },
    measure,
  };
  const columns = Array.from({ length: Math.ceil(count / perColumn) }, (_, column) => {
    const lines = cards.flatMap(({ ever }) =>
      ever.slice(column * perColumn, (column + 1) * perColumn).flat(),
    );
    const widest = (widthOf: (line: CardLine) => number) =>
      lines.reduce((most, line) => Math.max(most, widthOf(line)), 0);
    const names = widest(({ name }) => measure(name, type.name)) + gap;
    return { names, width: names + widest((line) => valueWidth(line, type)) + 2 * padding };
  });
  return { type, perColumn, lineHeight, columns, width: columns.reduce((sum, { width }) => sum + width, 0) };
}

const cellWidth = ({ text }: Cell, { measure, cell }: Type): number => measure(text, cell) + 2 * cellPadding;

const valueWidth = ({ value }: CardLine, type: Type): number =>
  typeof value === "string"
    ? type.measure(value, type.loud)
    : value.reduce((sum, cell) => sum + cellWidth(cell, type) + 6, -6);

const boxAt = ([left, y]: Point, width: number, height: number): Box => ({
  left,
  right: left + width,
  top: y - height / 2,
  bottom: y + height / 2,
});

/** `left`, `y`: the middle of its left edge. */
export function drawCard(card: Card, layout: Layout, [left, y]: Point): Shape[] {
  const { isDown, lines } = card;
  const { type, perColumn, lineHeight, columns, width } = layout;
  const shown = lines.filter((line) => line !== null);
  const count = lineCountOf(card, layout);
  const look = isDown ? { stroke: "faint", width: 2, dash: [5, 7] } : { fill: "surface-2" };
  const box = boxAt([left, y], width, count * lineHeight + 6);
  const ground: Shape = { kind: "box", box, radius: cardRadius, ...look };
  if (isDown && shown.length === 0)
    return [ground, textAt([left + padding, y], { text: "down", font: type.value, fill: "text-3" })];
  const drawn = lines.flatMap((line, index) => {
    const place = Math.floor(index / perColumn);
    const x = columns.slice(0, place).reduce((sum, column) => sum + column.width, left);
    const middle = y + ((index % perColumn) - (count - 1) / 2) * lineHeight;
    return line === null ? [] : drawLine(line, layout, columns[place]!, [x, middle]);
  });
  return [ground, ...drawn];
}

function drawLine(
  { name, value, isChanged }: CardLine,
  { type, lineHeight }: Layout,
  { names, width }: Layout["columns"][number],
  [left, y]: Point,
): Shape[] {
  const box = boxAt([left + 3, y], width - 6, lineHeight - 1);
  const shapes: Shape[] = isChanged ? [{ kind: "box", box, radius: 7, fill: "accent" }] : [];
  const [quiet, plain] = isChanged ? ["on-accent", "on-accent"] : ["text-2", "text"];
  shapes.push(textAt([left + padding, y], { text: name, font: type.name, fill: quiet }));
  let x = left + padding + names;
  if (typeof value === "string") {
    const font = isChanged ? type.loud : type.value;
    return [...shapes, textAt([x, y], { text: value, font, fill: plain })];
  }
  // As in the figure of the logs, only a committed entry has a solid edge.
  for (const cell of value) {
    const edge = { stroke: plain, width: 2, ...(!cell.isCommitted && { dash: [4, 6] }) };
    shapes.push(
      { kind: "box", box: boxAt([x, y], cellWidth(cell, type), lineHeight - 6), radius: 4, ...edge },
      textAt([x + cellPadding, y], { text: cell.text, font: type.cell, fill: plain }),
    );
    x += cellWidth(cell, type) + 6;
  }
  return shapes;
}
