/**
 * Draws the remarks of a slide on the table of the logs. Words stand along their message if there is room, and
 * otherwise beside their row or in a list below the table.
 */
import { type TextRun, heightOfLines } from "../../../../pictures/drawing/text.ts";
import { type Box, middleOf, type Point } from "../../../../pictures/drawing/shapes.ts";
import { boxOf, footHeight, type Grid } from "./draw-cells.ts";
import type { LogTable } from "./log-table.ts";
import { fieldOf } from "../../../../events/typed.ts";
import type { RaftBuilder } from "./builder.ts";
import { type Remark, describeRemark } from "./remarks.ts";

export interface Stage {
  readonly grid: Grid;
  readonly table: LogTable;
  readonly nodes: readonly string[];
  readonly discs: readonly Box[];
  /** The right edge of the table. */
  readonly right: number;
  /** Whether a message passes a row, in an arc at the right of the table. */
  readonly hasArcs: boolean;
}

interface Note {
  readonly lines: readonly TextRun[];
  readonly event: number;
}

const arcWidth = 38;

/** Entries and snapshots go from cell to cell, and other messages from node to node. */
function wayOf({ grid, table, nodes, discs, right }: Stage, { message, event }: Remark): Point[] {
  const [from, to] = [nodes.indexOf(message?.from ?? ""), nodes.indexOf(message?.to ?? "")];
  if (from < 0 || to < 0) return [];
  if (Math.abs(from - to) > 1) {
    const [top, bottom] = [grid.rows[from]!, grid.rows[to]!];
    const turns = [...Array.from({ length: 16 }, (_, part) => (part / 18) * Math.PI), Math.PI];
    return turns.map((turn) => [
      right + 6 + arcWidth * Math.sin(turn),
      top + ((bottom - top) * (1 - Math.cos(turn))) / 2,
    ]);
  }
  const index = (fieldOf(event, "previousIndex") ?? 0) + 1;
  const carried = table.columns.findIndex(({ last }) => last >= index);
  const isCarrier = carried >= 0 && ["APPEND", "SNAPSHOT"].includes(event.name);
  const [start, end] = [from, to].map((row) => (isCarrier ? boxOf(grid, row, carried) : discs[row]!)) as [
    Box,
    Box,
  ];
  const [x, gap] = [middleOf(start)[0], isCarrier ? 5 : 11];
  return (from < to ? [start.bottom + gap, end.top - gap] : [start.top - gap, end.bottom + gap]).map((y) => [
    x,
    y,
  ]);
}

/** Null when the message does not go straight to the next row, or its words do not fit between the two. */
function along(builder: RaftBuilder, stage: Stage, remark: Remark): { lines: TextRun[]; at: Point } | null {
  const [start, end, third] = wayOf(stage, remark);
  if (start === undefined || end === undefined || third !== undefined) return null;
  const { rows, cellHeight } = stage.grid;
  const left = start[0] + 28;
  const lines = builder.linesOf(remark, builder.width - builder.margin - left);
  const fits = heightOfLines(lines) <= rows[1]! - rows[0]! - cellHeight - 4;
  return fits ? { lines, at: [left, (start[1] + end[1]) / 2] } : null;
}

export const hasRoomAlong = (builder: RaftBuilder, stage: Stage, remark: Remark): boolean =>
  along(builder, stage, remark) !== null;

export function drawMessage(builder: RaftBuilder, stage: Stage, remark: Remark): void {
  const { colour, isHighlighted, event, message } = remark;
  const [way, text] = [wayOf(stage, remark), along(builder, stage, remark)];
  if (way.length > 0) builder.message(way, colour, isHighlighted, event.id, message?.isLost);
  if (text !== null) builder.write(text.lines, text.at, { event: event.id });
}

/** In the list, each remark is one sentence that names its place. */
export const listOf = (builder: RaftBuilder, remarks: readonly Remark[]): Note[] =>
  remarks.map((remark) => ({
    lines: builder.linesOf(
      { ...remark, text: describeRemark(remark), note: null },
      builder.width - 2 * builder.margin,
    ),
    event: remark.event.id,
  }));

export function drawNotes(
  builder: RaftBuilder,
  stage: Stage,
  beside: readonly Remark[],
  list: readonly Note[],
): void {
  const { grid, nodes, right, hasArcs } = stage;
  let top = grid.rows.at(-1)! + grid.cellHeight / 2 + footHeight;
  drawBeside(
    builder,
    right + 22 + (hasArcs ? arcWidth + 8 : 0),
    top,
    nodes.map((node, row) => ({
      y: grid.rows[row]!,
      remarks: beside.filter((remark) => (remark.message?.to ?? remark.node) === node),
    })),
  );
  for (const { lines, event } of list) {
    builder.write(lines, [builder.margin, top], { valign: "top", event });
    top += heightOfLines(lines);
  }
}

/** Words that are higher than their row push those of the next rows down, and the last ones push back up. */
function drawBeside(
  builder: RaftBuilder,
  left: number,
  bottom: number,
  rows: readonly { readonly y: number; readonly remarks: readonly Remark[] }[],
): void {
  let free = 0;
  const notes = rows.flatMap(({ y, remarks }) => {
    const own = remarks.map((remark) => ({
      lines: builder.linesOf(remark, builder.width - 24 - left),
      event: remark.event.id,
    }));
    const start = y - heightOfLines(own.flatMap(({ lines }) => lines)) / 2;
    return own
      .filter(({ lines }) => lines.length > 0)
      .map((note) => {
        const top = Math.max(start, free);
        free = top + heightOfLines(note.lines) + 8;
        return { ...note, top };
      });
  });
  let limit = bottom;
  for (const { lines, event, top } of notes.toReversed()) {
    const height = heightOfLines(lines);
    limit = Math.min(top, limit - height) - 8;
    if (limit < -8) builder.missing.push(lines[0]!.text);
    else builder.write(lines, [left, limit + 8], { valign: "top", event });
  }
}
