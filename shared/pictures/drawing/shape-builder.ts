/** ShapeBuilder: collects the shapes of a figure in layers, with the words and arrows that all figures need. */
import {
  arrowAlong,
  type Font,
  horizontalLine,
  type Measure,
  type Point,
  type Shape,
  type Target,
  targetOf,
} from "./shapes.ts";
import { heightOf, wrap } from "./wrap.ts";

export const fonts = {
  small: { size: 20, weight: 500 },
  plain: { size: 22, weight: 500 },
  strong: { size: 22, weight: 700 },
  note: { size: 25, weight: 500 },
  loud: { size: 27, weight: 700 },
  loudest: { size: 32, weight: 700 },
} as const satisfies Record<string, Font>;

export interface TextRun {
  readonly text: string;
  readonly font: Font;
  readonly fill: string;
  readonly halo?: string;
}

/** The event that a click selects. */
type Aim = { readonly id: number };

interface Placing {
  /** The part of the words that is at the given place. As a number, from 0 at the left to 1. */
  readonly align?: "left" | "centre" | "right" | number;
  readonly event?: Aim | undefined;
}

const shares = { left: 0, centre: 0.5, right: 1 };

/** Makes a shape clickable. */
export const aimedAt = (event: Aim | undefined): { readonly target?: Target } =>
  event === undefined ? {} : { target: targetOf(event.id) };

export class ShapeBuilder {
  readonly width: number;
  readonly height: number;
  /** True for half a slide and for an upright phone. */
  readonly isNarrow: boolean;
  /** The room that stays free at the left and at the right. */
  readonly margin: number;
  readonly back: Shape[] = [];
  readonly lines: Shape[] = [];
  readonly marks: Shape[] = [];
  readonly missing: string[] = [];
  readonly texts: Shape[] = [];
  readonly measure: Measure;

  constructor({ width, height, measure }: Pick<ShapeBuilder, "width" | "height" | "measure">) {
    this.width = width;
    this.height = height;
    this.measure = measure;
    this.isNarrow = width < 800;
    this.margin = width < 600 ? 22 : 40;
  }

  widthOf({ text, font }: Pick<TextRun, "text" | "font">): number {
    return this.measure(text, font);
  }

  widest(lines: readonly Pick<TextRun, "text" | "font">[]): number {
    return Math.max(0, ...lines.map((line) => this.widthOf(line)));
  }

  /** One line, with its middle at the height of the point. */
  write(label: TextRun, [x, y]: Point, { align = "left", event }: Placing = {}): void {
    const left = x - this.widthOf(label) * (typeof align === "number" ? align : shares[align]);
    this.texts.push({ kind: "text", at: [left, y], ...label, ...aimedAt(event) });
  }

  /** Breaks the words into lines of this width. */
  wrapped(parts: readonly TextRun[], width: number): TextRun[] {
    return parts.flatMap((part) =>
      wrap(part.text, part.font, width, this.measure).map((text) => ({ ...part, text })),
    );
  }

  /** Lines below each other. `share` tells which part of them is at the point: 0 is their top, 1 their bottom. */
  writeAll(lines: readonly TextRun[], [x, y]: Point, share: number, placing: Placing = {}): void {
    let top = y - heightOfLines(lines) * share;
    for (const line of lines) {
      const height = heightOfLines([line]);
      this.write(line, [x, top + height / 2], placing);
      top += height;
    }
  }

  /** Says why there is nothing to draw. */
  note(text: string): void {
    const lines = this.wrapped([{ text, font: fonts.note, fill: "text-3" }], this.width - 2 * this.margin);
    this.writeAll(lines, [this.width / 2, this.height / 2], 0.5, { align: "centre" });
  }

  /** A line through the points, with a head at the last one. */
  arrow(points: readonly Point[], colour: string, width: number, event?: Aim): void {
    this.lines.push(...arrowAlong(points, colour, width, aimedAt(event)));
  }

  rule(left: number, right: number, y: number, stroke = "line", width = 2): void {
    this.back.push(horizontalLine(left, right, y, { stroke, width }));
  }

  /** `y` is the middle of the lines. `align`: 0 when `x` is their left edge, 0.5 their middle, 1 their right edge. */
  writeLines(lines: readonly TextRun[], [x, y]: Point, align: number, id?: number): void {
    this.writeAll(lines, [x, y], 0.5, { align, event: id === undefined ? undefined : { id } });
  }

  /** What belongs to the selected event gets a glow behind it. */
  finish(selected: number | null): { readonly layers: Shape[][]; readonly missing: string[] } {
    const glow = [...this.lines, ...this.marks].flatMap(({ target, ...shape }): Shape[] =>
      target?.kind === "event" && target.id === selected
        ? [{ ...shape, stroke: "accent", width: 22, opacity: 0.35, dash: [] }]
        : [],
    );
    return { layers: [this.back, glow, this.lines, this.marks, this.texts], missing: this.missing };
  }
}

export const heightOfLines = (lines: readonly TextRun[]): number =>
  lines.reduce((sum, { text, font }) => sum + heightOf([text], font), 0);
