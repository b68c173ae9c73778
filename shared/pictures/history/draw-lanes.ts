/** Draws operations as bars on the lanes of their clients. */
import { type Block, blockOf, flowed, type Panel, placed } from "../drawing/blocks.ts";
import type { Operation } from "../../checks/types.ts";
import {
  arrowAlong,
  type Box,
  horizontalLine,
  type Measure,
  middleOf,
  overlaps,
  type Shape,
  verticalLine,
} from "../drawing/shapes.ts";
import { type Bar, type LaidBar, layBars } from "./bars.ts";
import { fonts, page, softOf } from "./page.ts";
import { clientName } from "./words.ts";

interface Drawn extends LaidBar {
  readonly box: Box;
  /** The bar and its words. */
  readonly taken: Box;
}

const nameWidthMax = 190;
const rowGap = 8;
const laneGap = 20;

/** `earlier` had returned before the bar with the arrow began. */
export function drawLanes(bars: readonly Bar[], earlier: Operation | undefined, measure: Measure): Panel {
  const clients = Map.groupBy(bars, ({ operation }) => operation.process);
  const names = new Map([...clients].map(([process, own]) => [process, nameOf(own, measure)]));
  const left = page.left + Math.max(...names.values().map(({ width }) => width)) + 20;
  const laid = layBars(bars, [left, page.right], measure);
  const behind: Shape[] = [];
  const drawn: Drawn[] = [];
  let top = 0;
  for (const [process, name] of names) {
    if (top > 0)
      behind.push(
        horizontalLine(page.left, page.right, top - laneGap / 2, { stroke: "surface-3", width: 1.5 }),
      );
    const rows = rowsOf(laid.filter(({ bar }) => bar.operation.process === process));
    const heights = rows.map((row) => Math.max(...row.map(({ height }) => height)));
    const needed = heights.reduce((sum, height) => sum + rowGap + height);
    const laneHeight = Math.max(needed, name.height);
    behind.push(...placed(name, [page.left, top + (laneHeight - name.height) / 2]));
    let y = top + (laneHeight - needed) / 2;
    for (const [at, row] of rows.entries()) {
      drawn.push(...row.map((each) => drawnAt(each, y + heights[at]! / 2)));
      y += heights[at]! + rowGap;
    }
    top += laneHeight + laneGap;
  }
  const [from, to] = [
    drawn.find(({ bar }) => bar.operation === earlier),
    drawn.find(({ bar }) => bar.hasArrow),
  ];
  return {
    height: top - laneGap,
    shapes: [...behind, ...(from && to ? drawThen(from, to, drawn, measure) : []), ...drawn.flatMap(drawBar)],
  };
}

/** The client, and under it the node to which it sent all of these operations. */
function nameOf(own: readonly Bar[], measure: Measure): Block {
  const { process, node } = own[0]!.operation;
  const hasNode =
    node !== undefined && process !== `at ${node}` && own.every(({ operation }) => operation.node === node);
  const isGuilty = own.some(({ tone }) => tone === "danger");
  const look = {
    font: isGuilty ? fonts.badge : fonts.quiet,
    fill: isGuilty ? "danger" : "text-3",
    linesMax: 2,
  };
  const lines = [clientName(process), ...(hasNode ? [`at ${node}`] : [])];
  return flowed(
    lines.map((line) => blockOf(line, look, nameWidthMax, measure)),
    0,
    [1, 0],
  );
}

/** A lane has several rows where words stand beside bars, or where a client went on without an answer. */
function rowsOf(bars: readonly LaidBar[]): LaidBar[][] {
  const rows: LaidBar[][] = [];
  for (const bar of bars) {
    const isClear = (other: LaidBar) =>
      other.extent[1] + (other.isInside && bar.isInside ? 0 : 32) < bar.extent[0];
    const row = rows.find((each) => each.every(isClear));
    if (row === undefined) rows.push([bar]);
    else row.push(bar);
  }
  return rows;
}

function drawnAt(laid: LaidBar, y: number): Drawn {
  const boxOf = ([left, right]: LaidBar["span"]) => ({
    left,
    right,
    top: y - laid.height / 2,
    bottom: y + laid.height / 2,
  });
  return { ...laid, box: boxOf(laid.span), taken: boxOf(laid.extent) };
}

function drawBar({ bar: { operation, tone }, box, parts }: Drawn): Shape[] {
  const middle = (box.top + box.bottom) / 2;
  return [
    {
      kind: "box",
      box,
      radius: 8,
      fill: tone === "danger" ? tone : softOf(tone),
      stroke: tone ?? "line-strong",
      width: 2,
      ...(operation.outcome === "unknown" && { dash: [10, 8] }),
    },
    ...parts.flatMap(([left, block]) => placed(block, [left, middle - block.height / 2])),
  ];
}

/** A dotted line from the end of one bar to the row of the other, and from there an arrow, if the way is free. */
function drawThen(from: Drawn, to: Drawn, all: readonly Drawn[], measure: Measure): Shape[] {
  const [x, y] = [from.box.right, (to.box.top + to.box.bottom) / 2];
  const way = { ...to.box, left: x + 1, right: to.box.left - 1 };
  if (all.some(({ taken }) => overlaps(taken, way))) return [];
  const word = blockOf("then", { font: fonts.quiet, fill: "text" }, page.width, measure);
  const end = from.box.top < y ? to.box.bottom : to.box.top;
  const arrow = [[x + 4, y + 10] as const, [way.right - 4, y + 10] as const];
  const hasRoom = word.width + 12 <= way.right - x;
  return [
    verticalLine(x, middleOf(from.box)[1], end, { stroke: "text", width: 2.5, dash: [2, 7] }),
    ...arrowAlong(arrow, "text", 3),
    ...(hasRoom ? placed(word, [(x + way.right - word.width) / 2 - 3, y + 3 - word.height]) : []),
  ];
}
