/** Collects the shapes of a figure in layers, with the words and arrows that all figures need. */
import { between, type Font, type Point, type Shape, type Target } from "../../story/picture/shapes.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { Canvas, Drawn, Figure } from "../types.ts";
import { heightOf, wrap } from "../wrap.ts";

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
type Aim = Pick<RecordedEvent, "id">;

interface Placing {
  /** The part of the words that is at the given place. As a number, from 0 at the left to 1. */
  readonly align?: "left" | "centre" | "right" | number;
  readonly event?: Aim | undefined;
}

const shares = { left: 0, centre: 0.5, right: 1 };

/** Makes a shape clickable. */
export const aimedAt = (event: Aim | undefined): { readonly target?: Target } =>
  event === undefined ? {} : { target: { kind: "event", id: event.id } };

export const withCommas = (count: number): string => count.toLocaleString("en-US");

export class Easel {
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
  readonly measure: Canvas["measure"];

  constructor({ width, height, measure }: Canvas) {
    [this.width, this.height, this.measure] = [width, height, measure];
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
    const [from, tip] = [points.at(-2)!, points.at(-1)!];
    const size = 7 + width * 2.2;
    const neck = between(tip, from, size / Math.hypot(tip[0] - from[0], tip[1] - from[1]));
    const [dx, dy] = [(tip[1] - neck[1]) * 0.45, (neck[0] - tip[0]) * 0.45];
    const corners: Point[] = [tip, [neck[0] + dx, neck[1] + dy], [neck[0] - dx, neck[1] - dy]];
    this.lines.push(
      { kind: "path", points: [...points.slice(0, -1), neck], stroke: colour, width, ...aimedAt(event) },
      { kind: "path", points: corners, isClosed: true, fill: colour, ...aimedAt(event) },
    );
  }

  /** What belongs to the selected event gets a glow behind it. */
  finish(selected: number | null): Drawn {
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

/** A figure that stands beside others, and is painted on an easel. */
export const easelFigure = (description: string, paint: (easel: Easel) => void): Figure => ({
  isWide: false,
  description,
  draw(canvas, selected) {
    const easel = new Easel(canvas);
    paint(easel);
    return easel.finish(selected);
  },
});
