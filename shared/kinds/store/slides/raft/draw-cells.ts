/** Draws the table of the logs: the indexes above it, its cells, and the verdicts below it. */
import type { Line } from "../../../../pictures/story/picture/labels.ts";
import type { Box } from "../../../../pictures/story/picture/shapes.ts";
import { sizeMin } from "../../../../pictures/slides/types.ts";
import type { Cell, Column, LogTable } from "./log-table.ts";
import { heightOfLines } from "../../../../pictures/slides/figures/easel.ts";
import { middleOf, type Pen, targetOf } from "./pen.ts";

/** Where the rows and columns are. */
export interface Grid {
  /** The middle of each row. */
  readonly rows: readonly number[];
  readonly cellHeight: number;
  readonly columns: readonly (readonly [left: number, right: number])[];
}

export const headHeight = 42;
export const footHeight = 74;

export const boxOf = ({ rows, columns, cellHeight }: Grid, row: number, from: number, to = from): Box => ({
  left: columns[from]![0],
  right: columns[to]![1],
  top: rows[row]! - cellHeight / 2,
  bottom: rows[row]! + cellHeight / 2,
});

/** `loud`: ids of the events whose cells stand out. */
export function drawTable(
  pen: Pen,
  { columns, rows }: LogTable,
  grid: Grid,
  loud: ReadonlySet<number>,
): void {
  for (const [place, column] of columns.entries()) {
    drawHead(pen, columns, place, grid);
    drawVerdict(pen, column, boxOf(grid, rows.length - 1, place));
    for (const [row, cells] of rows.entries())
      if (column.kind !== "lost" && !cells.some(({ from, to }) => from <= place && place <= to))
        pen.back.push({ kind: "box", box: boxOf(grid, row, place), radius: 8, fill: "surface-2" });
  }
  for (const [row, cells] of rows.entries())
    for (const cell of cells) drawCell(pen, cell, boxOf(grid, row, cell.from, cell.to), loud.has(cell.event));
}

/** Lost entries share the heading of their index. */
function drawHead(pen: Pen, columns: readonly Column[], place: number, grid: Grid): void {
  const { kind, first, last } = columns[place]!;
  if (kind === "lost") return;
  const box = boxOf(grid, 0, columns[place - 1]?.kind === "lost" ? place - 1 : place, place);
  const [font, range] = [pen.font(23, 500), first === last ? `${first}` : `${first}–${last}`];
  const isNamed = kind === "entry" && pen.measure(`index ${range}`, font) < box.right - box.left;
  pen.writeLines(
    [{ text: isNamed ? `index ${range}` : range, font, fill: "text-3" }],
    [middleOf(box)[0], box.top - 28],
    0.5,
  );
  pen.rule(box.left, box.right, box.top - 10);
}

function drawVerdict(pen: Pen, { kind, verdict }: Column, lowest: Box): void {
  const [fill, weight] = kind === "lost" ? ["danger", 650] : ["text-2", 500];
  const forms = [[verdict.join(" ")], verdict, verdict.slice(-1), verdict.at(-1)?.split(" ") ?? []].flatMap(
    (parts) =>
      [24, sizeMin].map((size) => parts.map((text) => ({ text, fill, font: pen.font(size, weight) }))),
  );
  const lines = forms.find((form) => pen.widest(form) <= lowest.right - lowest.left + 4);
  if (verdict.length === 0 || lines === undefined) return;
  pen.rule(lowest.left, lowest.right, lowest.bottom + 10);
  pen.writeLines(lines, [middleOf(lowest)[0], lowest.bottom + 14 + heightOfLines(lines) / 2], 0.5);
}

/** A committed entry has a solid edge, as in RaftScope, and any other a dashed one. */
function drawCell(pen: Pen, cell: Cell, box: Box, isLoud: boolean): void {
  const { kind, tone, isCommitted, event } = cell;
  const isSnapshot = kind === "snapshot";
  pen.marks.push({
    kind: "box",
    box,
    radius: 8,
    fill: isSnapshot ? "value-old" : `${tone}-soft`,
    stroke: tone,
    width: isLoud ? 4.5 : 2,
    ...(!isCommitted && { dash: [8, 8] }),
    target: targetOf(event),
  });
  const lines = formsOf(cell, isSnapshot ? "surface" : tone).find(
    (form) => pen.widest(form) <= box.right - box.left - 10 && heightOfLines(form) <= box.bottom - box.top,
  );
  if (lines === undefined) pen.missing.push(cell.text);
  else pen.writeLines(lines, middleOf(box), 0.5, event, kind === "lost" ? `${tone}-soft` : undefined);
  if (kind !== "lost") return;
  const stroke = { stroke: "danger", width: 4, target: targetOf(event) };
  const points = [[box.left + 3, box.bottom - 6] as const, [box.right - 3, box.top + 6] as const];
  pen.marks.push({ kind: "path", points, ...stroke });
}

/** The ways to write a cell, the best one first. The shorter ones leave the key out. */
function formsOf({ kind, text, term }: Cell, fill: string): Line[][] {
  const line = (label: string, size: number, weight = 700): Line => ({
    text: label,
    font: { size, weight },
    fill,
  });
  if (kind === "folded") return [[line(text, 24, 500)], [line(text, sizeMin, 500)], [line("…", 24)]];
  return [text, text.replace(/^.*? = /, "")].flatMap((label) =>
    term === null
      ? [28, 24, sizeMin].map((size) => [line(label, size)])
      : [
          [line(`${label}, term ${term}`, 24, 650)],
          ...[28, 24, sizeMin].map((size) => [
            line(label, size),
            line(`term ${term}`, Math.max(sizeMin, size - 6), 500),
          ]),
          [line(`${label}, term ${term}`, sizeMin, 650)],
        ],
  );
}
