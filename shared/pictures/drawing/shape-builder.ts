/** ShapeBuilder: collects the shapes of a figure in layers, with the words and arrows that all figures need. */
import {
  arrowhead,
  type Font,
  horizontalLine,
  type Measure,
  type Point,
  type Shape,
  type Target,
  targetOf,
  towards,
} from "./shapes.ts";
import { heightOfLines, textBlock, type TextRun, widest, wrap } from "./text.ts";

export const fonts = {
  small: { size: 20, weight: 500 },
  plain: { size: 22, weight: 500 },
  strong: { size: 22, weight: 700 },
  note: { size: 25, weight: 500 },
  loud: { size: 27, weight: 700 },
  loudest: { size: 32, weight: 700 },
} as const satisfies Record<string, Font>;

/** The event that a click selects, or its id. */
type Aim = { readonly id: number } | number;

interface Placing {
  /** The part of the text that is at the given point. By default, that is the middle of its left edge. */
  readonly align?: "left" | "centre" | "right";
  readonly valign?: "top" | "middle" | "bottom";
  /** Breaks the text into lines of this width. */
  readonly width?: number;
  readonly event?: Aim | undefined;
}

const shares = { left: 0, centre: 0.5, right: 1, top: 0, middle: 0.5, bottom: 1 };

/** Makes a shape clickable. */
export const aimedAt = (event: Aim | undefined): { readonly target?: Target } =>
  event === undefined ? {} : { target: targetOf(typeof event === "number" ? event : event.id) };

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
    return widest(lines, this.measure);
  }

  /** Writes one line, or several below each other. */
  write(text: TextRun | readonly TextRun[], [x, y]: Point, placing: Placing = {}): void {
    const { align = "left", valign = "middle", width, event } = placing;
    const runs = [text].flat().map((run) => ({ ...run, ...aimedAt(event) }));
    const lines = width === undefined ? runs : this.wrapped(runs, width);
    const top = y - heightOfLines(lines) * shares[valign];
    this.texts.push(...textBlock(lines, top, (line) => x - this.widthOf(line) * shares[align]));
  }

  /** Breaks the words into lines of this width. */
  wrapped(parts: readonly TextRun[], width: number): TextRun[] {
    return parts.flatMap((part) =>
      wrap(part.text, part.font, width, this.measure).map((text) => ({ ...part, text })),
    );
  }

  /** Says why there is nothing to draw. */
  note(text: string): void {
    const lines = this.wrapped([{ text, font: fonts.note, fill: "text-3" }], this.width - 2 * this.margin);
    this.write(lines, [this.width / 2, this.height / 2], { align: "centre" });
  }

  /** A line through the points, with a head at the last one. The last segment must be longer than the head. */
  arrow(points: readonly Point[], colour: string, width: number, event?: Aim): void {
    const from = points.at(-2)!;
    const tip = points.at(-1)!;
    const headLength = 7 + width * 2.2;
    const shaft = [...points.slice(0, -1), towards(tip, from, headLength)];
    this.lines.push(
      { kind: "path", points: shaft, stroke: colour, width, ...aimedAt(event) },
      arrowhead(from, tip, headLength, { fill: colour, ...aimedAt(event) }),
    );
  }

  rule(left: number, right: number, y: number, stroke = "line", width = 2): void {
    this.back.push(horizontalLine(left, right, y, { stroke, width }));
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
