/** A column of headings, paragraphs, lists and drawings, which grows downwards from the point 0, 0. */
import { type Font, type Measure, moved, type Shape } from "../../drawing/shapes.ts";
import { heightOf, paragraph, wrap } from "../../drawing/text.ts";
import type { ImpactTable } from "../../../trace/impact/table.ts";

/** In pixels, which are half points on paper. */
const styles = {
  title: { font: { size: 30, weight: 700 }, fill: "text", gap: 10 },
  heading: { font: { size: 22, weight: 700 }, fill: "text", gap: 24 },
  body: { font: { size: 20, weight: 500 }, fill: "text", gap: 10 },
  quiet: { font: { size: 17, weight: 500 }, fill: "text-2", gap: 4 },
  item: { font: { size: 17, weight: 500 }, fill: "text", gap: 4 },
  fault: { font: { size: 17, weight: 700 }, fill: "cut", gap: 4 },
  finding: { font: { size: 17, weight: 700 }, fill: "text", gap: 10 },
} satisfies Record<string, { font: Font; fill: string; gap: number }>;

type StyleName = keyof typeof styles;

const timeWidth = 84;
const roomyTable = { labelWidth: 280, cellWidth: 120, indent: 18 };
const narrowTable = { labelWidth: 240, cellWidth: 84, indent: 18 };
const notePadding = 12;

export interface Block {
  readonly shapes: readonly Shape[];
  readonly height: number;
}

export class Column implements Block {
  readonly shapes: Shape[] = [];
  height = 0;
  readonly width: number;
  readonly measure: Measure;

  constructor(width: number, measure: Measure) {
    this.width = width;
    this.measure = measure;
  }

  add({ shapes, height }: Block, gap = 0): void {
    for (const shape of shapes) this.shapes.push(moved(shape, [0, this.height + gap]));
    this.height += gap + height;
  }

  /** With a `time`, even an empty one, the text is an item of a list. */
  write(style: StyleName, text: string, time?: string): void {
    const { font, fill, gap } = styles[style];
    const left = time === undefined ? 0 : timeWidth;
    const lines = wrap(text, font, this.width - left, this.measure);
    const shapes = [
      ...paragraph(time ? [time] : [], 0, 0, styles.quiet.font, styles.quiet.fill),
      ...paragraph(lines, left, 0, font, fill),
    ];
    this.add({ shapes, height: heightOf(lines, font) }, gap);
  }

  writeTable({ headline, columns, rows, notes }: ImpactTable): void {
    const isRoomy = this.width >= roomyTable.labelWidth + columns.length * roomyTable.cellWidth;
    const table = isRoomy ? roomyTable : narrowTable;
    this.write("finding", headline);
    const head = { label: "", isPart: false, cells: columns.map((text) => ({ text, isBad: false })) };
    for (const { label, isPart, cells } of [head, ...rows]) {
      const { font, fill, gap } = styles.quiet;
      const lines = wrap(label, font, table.labelWidth - (isPart ? table.indent : 0), this.measure);
      const figures = cells.flatMap(({ text, isBad }, index) => {
        const style = styles[isBad ? "fault" : "item"];
        const right = table.labelWidth + (index + 1) * table.cellWidth;
        return paragraph([text], right - this.measure(text, style.font), 0, style.font, style.fill);
      });
      const shapes = [
        ...paragraph(label === "" ? [] : lines, isPart ? table.indent : 0, 0, font, fill),
        ...figures,
      ];
      this.add({ shapes, height: heightOf(label === "" ? [""] : lines, font) }, gap);
    }
    for (const note of notes) this.write("quiet", note);
  }

  /** The user's own words stand in a frame. */
  writeNote(text: string): void {
    const { font, fill } = styles.body;
    const lines = wrap(`Note: ${text}`, font, this.width - 2 * notePadding, this.measure);
    const height = heightOf(lines, font) + 2 * notePadding;
    const box = { left: 0, top: 0, right: this.width, bottom: height };
    const frame: Shape = { kind: "box", box, radius: 6, stroke: "warning", width: 2 };
    this.add(
      { shapes: [frame, ...paragraph(lines, notePadding, notePadding, font, fill)], height },
      notePadding,
    );
  }
}
