/** Draws the table of the logs: the indexes above it, its cells, and the verdicts below it. */
import { type TextRun, heightOfLines } from "../../../../pictures/drawing/text.ts";
import { type Box, middleOf, targetOf } from "../../../../pictures/drawing/shapes.ts";
import { sizeMin } from "../../../../pictures/slides/types.ts";
import type { Cell, Column, LogTable } from "./log-table.ts";
import type { RaftBuilder } from "./builder.ts";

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
  builder: RaftBuilder,
  { columns, rows }: LogTable,
  grid: Grid,
  loud: ReadonlySet<number>,
): void {
  for (const [place, column] of columns.entries()) {
    drawHead(builder, column, boxOf(grid, 0, place));
    drawVerdict(builder, column, boxOf(grid, rows.length - 1, place));
    for (const [row, cells] of rows.entries())
      if (!cells.some(({ from, to }) => from <= place && place <= to))
        builder.back.push({ kind: "box", box: boxOf(grid, row, place), radius: 8, fill: "surface-2" });
  }
  for (const [row, cells] of rows.entries())
    for (const cell of cells)
      drawCell(builder, cell, boxOf(grid, row, cell.from, cell.to), loud.has(cell.event));
}

function drawHead(builder: RaftBuilder, { kind, first, last }: Column, box: Box): void {
  const [font, range] = [builder.font(23, 500), first === last ? `${first}` : `${first}–${last}`];
  const isNamed = kind === "entry" && builder.measure(`index ${range}`, font) < box.right - box.left;
  builder.write(
    { text: isNamed ? `index ${range}` : range, font, fill: "text-3" },
    [middleOf(box)[0], box.top - 28],
    { align: "centre" },
  );
  builder.rule(box.left, box.right, box.top - 10);
}

/** The name of an entry, with and without its key. */
const namesOf = (text: string): string[] => [text, text.replace(/^.*? = /, "")];

/** Where the name of its entry has no room, the verdict still has the colour of that entry. */
function drawVerdict(builder: RaftBuilder, { verdict }: Column, lowest: Box): void {
  if (verdict === null) return;
  const { subject, count, state } = verdict;
  const [fill, weight] = subject === null ? ["text-2", 500] : [subject.tone, 600];
  const names = subject === null ? [""] : [...namesOf(subject.text).map((name) => `${name} `), ""];
  const heads = names.map((name) => (count === null ? name.trim() : `${name}${count},`)).filter(Boolean);
  const whole = heads.flatMap((head) => [[`${head} ${state}`], [head, state]]);
  const lines = [...whole, [state], state.split(/ (.*)/, 2)]
    .flatMap((parts) =>
      [24, sizeMin].map((size) => parts.map((text) => ({ text, fill, font: builder.font(size, weight) }))),
    )
    .find((form) => builder.widest(form) <= lowest.right - lowest.left + 6);
  if (lines === undefined) return;
  builder.rule(lowest.left, lowest.right, lowest.bottom + 10);
  builder.write(lines, [middleOf(lowest)[0], lowest.bottom + 14], { align: "centre", valign: "top" });
}

/** A committed entry has a solid edge, as in RaftScope, and any other a dashed one. A lost one has none. */
function drawCell(builder: RaftBuilder, cell: Cell, box: Box, isHighlighted: boolean): void {
  const { kind, tone, isCommitted, event } = cell;
  const isSnapshot = kind === "snapshot";
  const look =
    kind === "lost" || kind === "removed"
      ? { fill: "surface-2" }
      : {
          fill: isSnapshot ? "value-old" : `${tone}-soft`,
          stroke: tone,
          width: isHighlighted ? 4.5 : 2,
          ...(!isCommitted && { dash: [8, 8] }),
        };
  builder.marks.push({ kind: "box", box, radius: 8, ...look, target: targetOf(event) });
  const lines = formsOf(cell, isSnapshot ? "surface" : tone).find(
    (form) =>
      builder.widest(form) <= box.right - box.left - 10 && heightOfLines(form) <= box.bottom - box.top,
  );
  if (lines === undefined) builder.missing.push(cell.text);
  else builder.write(lines, middleOf(box), { align: "centre", event });
}

/** The ways to write a cell, the best one first. The shorter ones leave the key out. */
function formsOf({ kind, text, term, replaced }: Cell, fill: string): TextRun[][] {
  const line = (label: string, size: number, weight = 700): TextRun => ({
    text: label,
    font: { size, weight },
    fill,
  });
  const past = (label: string, size = sizeMin): TextRun => ({ ...line(label, size, 650), fill: "danger" });
  if (kind === "folded")
    return [[text], text.split(" "), ["…"]].flatMap((parts) =>
      [24, sizeMin].map((size) => parts.map((part) => line(part, size, 500))),
    );
  if (kind === "lost")
    return namesOf(text).flatMap((name) => [
      [past(`lost: ${name}`, 24)],
      [past(`lost: ${name}`)],
      [past("lost:"), past(name)],
    ]);
  if (kind === "removed")
    return namesOf(text === "no-op" && term !== null ? `term ${term}` : text).flatMap((name) => [
      [line("truncated", sizeMin, 500), past(`was ${name}`)],
      [past(`was ${name}`)],
      [past("was"), past(name)],
    ]);
  if (replaced !== undefined) {
    const labels = [...(term === null ? [] : namesOf(`${text}, term ${term}`)), ...namesOf(text)];
    const formers =
      replaced.text === text && term !== null ? [`term ${replaced.term}`] : namesOf(replaced.text);
    const pairs = labels.flatMap((label) => formers.map((former) => [label, `was ${former}`] as const));
    return [
      ...pairs.flatMap(([label, was]) =>
        [28, 24, sizeMin].map((size) => [line(label, size, 650), past(was)]),
      ),
      ...pairs.map((pair) => [line(pair.join(", "), sizeMin, 650)]),
    ];
  }
  return namesOf(text).flatMap((label) =>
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
