/** A table of compared numbers on a page or a slide. As in the window, a decisive entry has a frame. */
import { headingOf } from "../../../report/compared-lines.ts";
import { truncated } from "../../../text/phrases.ts";
import type { Compared } from "../../../trace/decisions/decision.ts";
import { type Font, scaled, type Shape } from "../../drawing/shapes.ts";
import { centredText, textAt } from "../../drawing/text.ts";
import { valueLabel } from "../../story/labels.ts";
import type { ValueTone } from "../../story/tones.ts";
import type { Block, Column } from "./column.ts";

const plain: Font = { size: 18, weight: 500 };
const bold: Font = { size: 18, weight: 700 };
const rowHeight = 34;
const frameHeight = 28;
const padding = 10;
const columnGap = 16;
const titleMax = 48;

/** `toneOf` gives the colour of a version, by its dot. A table that is too wide is scaled down. */
export function comparedTable(
  { title, columns, rows }: Compared,
  { width, measure }: Pick<Column, "width" | "measure">,
  toneOf: (dot: string | undefined) => ValueTone = () => "value-old",
): Block {
  const heading = truncated(title, titleMax).toWellFormed();
  const padded = (text: string): number => measure(text, bold) + 2 * padding;
  const chips = rows.map(({ value }) => (value === undefined ? "" : valueLabel(value)));
  const chipLeft = Math.max(...rows.map(({ role }) => (role === "" ? 0 : measure(role, plain) + padding)));
  let right = Math.max(measure(heading, plain), ...chips.map((chip) => chipLeft + padded(chip)));
  const middles = columns.map((column, index) => {
    const own = Math.max(...[headingOf(column), ...rows.map(({ cells }) => cells[index]!.text)].map(padded));
    right += columnGap + own;
    return right - own / 2;
  });
  const shapes: Shape[] = [
    textAt([0, rowHeight / 2], { text: heading, font: plain, fill: "text-2" }),
    ...columns.map((column, index) =>
      centredText(
        [middles[index]!, rowHeight / 2],
        { text: headingOf(column), font: bold, fill: "text-2" },
        measure,
      ),
    ),
  ];
  for (const [index, { role, dot, cells }] of rows.entries()) {
    const [y, tone, chip] = [(index + 1.5) * rowHeight, toneOf(dot), chips[index]!];
    const frame = (middle: number, text: string) => ({
      kind: "box" as const,
      box: {
        left: middle - padded(text) / 2,
        top: y - frameHeight / 2,
        right: middle + padded(text) / 2,
        bottom: y + frameHeight / 2,
      },
      radius: 5,
    });
    if (role !== "") shapes.push(textAt([0, y], { text: role, font: plain, fill: "text-2" }));
    if (chip !== "")
      shapes.push(
        { ...frame(chipLeft + padded(chip) / 2, chip), fill: `${tone}-soft` },
        textAt([chipLeft + padding, y], { text: chip, font: bold, fill: tone }),
      );
    for (const [column, { text, isDecisive }] of cells.entries()) {
      const middle = middles[column]!;
      if (isDecisive) shapes.push({ ...frame(middle, text), stroke: "text", width: 2 });
      shapes.push(centredText([middle, y], { text, font: isDecisive ? bold : plain, fill: "text" }, measure));
    }
  }
  const zoom = Math.min(1, width / right);
  return { shapes: shapes.map((shape) => scaled(shape, zoom)), height: (rows.length + 1) * rowHeight * zoom };
}
