/** Draws the rows of the nodes: bands for memory and disk, the marks of moments, and the messages between them. */
import type { NodeId } from "../../../../ids.ts";
import { type Box, cross, type Point, towards } from "../../../../pictures/drawing/shapes.ts";
import { aimedAt, type ShapeBuilder, fonts } from "../../../../pictures/drawing/shape-builder.ts";
import { fieldOf } from "../../../../events/typed.ts";
import type { Band, Bands } from "./bands.ts";
import { isEnd, type Moment } from "./moments.ts";

export type Row = keyof Bands;

export interface Grid {
  readonly rows: readonly Row[];
  readonly bandHeight: number;
  readonly left: number;
  readonly right: number;
  xOf(column: number): number;
  /** The middle of a band. Without rows for the memory, that of the disk. */
  yOf(node: NodeId, row: Row): number;
}

/** The words and the colour of what a band holds. */
export type Look = (band: Band) => { readonly text: string; readonly tone: string };

export const pointOf = (grid: Grid, { kind, column, node }: Moment): Point => [
  grid.xOf(column),
  grid.yOf(node, kind === "rot" || kind === "failed flush" ? "disk" : "memory"),
];

const boxOf = (grid: Grid, all: readonly Band[], index: number, y: number): Box => ({
  left: grid.xOf(all[index]!.column),
  right: index + 1 < all.length ? grid.xOf(all[index + 1]!.column) : grid.right,
  top: y - grid.bandHeight / 2,
  bottom: y + grid.bandHeight / 2,
});

/** Shades the times in which nodes are off. Neighbours that are off together share one shade. */
export function drawOutages(builder: ShapeBuilder, grid: Grid, bands: ReadonlyMap<NodeId, Bands>): void {
  let above: Box[] = [];
  for (const [node, { memory }] of bands) {
    above = memory.flatMap(({ state }, index) => {
      if (state !== "off") return [];
      const { left, right, top } = boxOf(grid, memory, index, grid.yOf(node, "memory"));
      const neighbour = above.find((box) => box.left === left && box.right === right);
      const bottom = grid.yOf(node, "disk") + grid.bandHeight / 2 + 12;
      return [{ left, right, top: neighbour === undefined ? top - 12 : neighbour.bottom - 1, bottom }];
    });
    for (const box of above) builder.back.push({ kind: "box", box, fill: "cut-soft" });
  }
}

/** `marks`: the places of all marks, which the words of a band keep clear of. */
export function drawNode(
  builder: ShapeBuilder,
  grid: Grid,
  node: NodeId,
  bands: Bands,
  lookOf: Look,
  marks: readonly Point[],
): void {
  const name = { text: node, font: builder.isNarrow ? fonts.strong : fonts.loud, fill: "text" };
  builder.write(name, [builder.margin, (grid.yOf(node, "memory") + grid.yOf(node, "disk")) / 2]);
  for (const row of grid.rows) {
    const y = grid.yOf(node, row);
    const font = builder.isNarrow ? fonts.small : fonts.plain;
    builder.write({ text: row, font, fill: "text-3" }, [grid.left - 10, y], { align: "right" });
    const xs = marks.flatMap((mark) => (mark[1] === y ? mark[0] : []));
    for (const [index, band] of bands[row].entries())
      drawBand(builder, band, boxOf(grid, bands[row], index, y), lookOf, xs);
  }
}

/** The words stand in the last gap between marks that has room for them. */
function drawBand(builder: ShapeBuilder, band: Band, box: Box, lookOf: Look, marks: readonly number[]): void {
  const { text, tone } = lookOf(band);
  if (text === "") {
    builder.back.push({ kind: "box", box, radius: 4, fill: "surface-2", stroke: "line", width: 1.5 });
    return;
  }
  const event = band.moment?.event;
  if (band.state !== "off")
    builder.back.push({ kind: "box", box, radius: 4, fill: `${tone}-soft`, ...aimedAt(event) });
  const label = {
    text,
    font: builder.isNarrow || box.bottom - box.top < 34 ? fonts.strong : fonts.loud,
    fill: tone,
  };
  const stops = [box.left, ...marks.filter((x) => x > box.left && x < box.right), box.right];
  const clear = builder.isNarrow ? 11 : 17;
  const end = stops.findLast(
    (x, index) => index > 0 && x - stops[index - 1]! > builder.widthOf(label) + 2 * clear,
  );
  if (end !== undefined)
    builder.write(label, [end - clear, (box.top + box.bottom) / 2], { align: "right", event });
}

/** `toneOf`: the colour of the value that a moment is about. */
export function drawMoments(
  builder: ShapeBuilder,
  grid: Grid,
  moments: readonly Moment[],
  toneOf: (moment: Moment) => string,
): void {
  const radius = builder.isNarrow ? 7 : 9;
  const link = (from: Point, to: Point, colour: string, width: number, moment: Moment) =>
    builder.arrow([from, towards(to, from, radius + 4)], colour, width, moment.carrier ?? moment.event);
  for (const moment of moments.filter(({ column, kind }) => column > 0 && kind !== "found")) {
    const { kind, event, carrier, column } = moment;
    const centre = pointOf(grid, moment);
    if (isEnd(moment) || kind === "rot")
      builder.marks.push(...cross(centre, radius + 1, { stroke: "danger", width: 4, ...aimedAt(event) }));
    else builder.marks.push({ kind: "circle", centre, radius, fill: toneOf(moment), ...aimedAt(event) });
    if (carrier !== undefined) {
      const write = moments.find((each) => each.kind === "write" && each.event.request === carrier.request);
      const from: Point = [grid.xOf(write?.column ?? column - 0.5), grid.yOf(carrier.node, "memory")];
      const fill = toneOf(write ?? moment);
      if (write === undefined)
        builder.marks.push({ kind: "circle", centre: from, radius, fill, ...aimedAt(carrier) });
      const before = moments.findLast((each) => each.node === moment.node && each.column < column);
      if (moment.isAskedFor === true && before !== undefined)
        link(pointOf(grid, before), from, "faint", 2, moment);
      link(from, centre, fill, 3, moment);
    }
    if (kind !== "reply" || event.op === "get") continue;
    const answered = fieldOf(event, "answered") ?? [];
    for (const copy of moments)
      if (copy.kind === "copy" && copy.carrier!.request === event.request && answered.includes(copy.node))
        link(pointOf(grid, copy), centre, "faint", 2, moment);
  }
}
