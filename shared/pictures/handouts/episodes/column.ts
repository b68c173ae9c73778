/** A column of headings, paragraphs, lists and drawings, which grows downwards from the point 0, 0. */
import { type Font, type Measure, moved, type Shape } from "../../drawing/shapes.ts";
import { heightOf, paragraph, wrap } from "../../drawing/text.ts";
import type { PhaseCell, PhaseColumn } from "../../../trace/impact/phase-table.ts";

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
const table = { labelWidth: 290, cellWidthMax: 200, cellGap: 10, indent: 18, gap: 24 };
const notePadding = 12;

export interface TableLine {
  readonly label: string;
  /** It divides the line above it. */
  readonly isPart: boolean;
  readonly cells: readonly PhaseCell[];
}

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

  writeTable(columns: readonly PhaseColumn[], lines: readonly TableLine[]): void {
    const cellWidth = Math.min(table.cellWidthMax, (this.width - table.labelWidth) / columns.length);
    const writeLine = (label: string, indent: number, cells: readonly [StyleName, string][], gap: number) => {
      const { font, fill } = styles.quiet;
      const head = label === "" ? [] : wrap(label, font, table.labelWidth - indent, this.measure);
      const texts = cells.map(([name, text]) =>
        text === "" ? [] : wrap(text, styles[name].font, cellWidth - table.cellGap, this.measure),
      );
      const shapes = cells.flatMap(([name], index) => {
        const [style, right] = [styles[name], table.labelWidth + (index + 1) * cellWidth];
        return texts[index]!.flatMap((text, line, all) => {
          const top = heightOf(all.slice(0, line), font);
          return paragraph([text], right - this.measure(text, style.font), top, style.font, style.fill);
        });
      });
      const height = Math.max(...[head, ...texts].map((each) => heightOf(each, font)));
      this.add({ shapes: [...paragraph(head, indent, 0, font, fill), ...shapes], height }, gap);
    };
    const names = columns.map(({ name, faults }): [StyleName, string] => [
      faults.length > 0 ? "fault" : "finding",
      name,
    ]);
    writeLine("", 0, names, table.gap);
    writeLine(
      "",
      0,
      columns.map(({ when }) => ["quiet", when]),
      0,
    );
    for (const { label, isPart, cells } of lines) {
      const styled = cells.map(({ text, isBad }): [StyleName, string] => [isBad ? "fault" : "item", text]);
      writeLine(label, isPart ? table.indent : 0, styled, styles.item.gap);
    }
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
