/** The shapes that the figures of Raft share: nodes, arrows, and words of several lines. */
import type { Line } from "../../../story/picture/labels.ts";
import {
  between,
  type Box,
  cross,
  type Font,
  type Measure,
  type Point,
  type Shape,
  type Target,
} from "../../../story/picture/shapes.ts";
import { type Canvas, type Drawn, sizeMin } from "../../types.ts";
import { wrapHeadline } from "../../wrap.ts";
import { Easel } from "../../figures/easel.ts";
import type { Actor } from "./cast.ts";
import type { Remark } from "./remarks.ts";

export const targetOf = (id: number): Target => ({ kind: "event", id });
export const middleOf = ({ left, top, right, bottom }: Box): Point => [
  (left + right) / 2,
  (top + bottom) / 2,
];

export class Pen {
  readonly width: number;
  readonly height: number;
  readonly measure: Measure;
  /** True for less than a whole slide's width. */
  readonly isNarrow: boolean;
  readonly margin: number;
  readonly layers: Readonly<Record<"back" | "arrows" | "parts" | "words", Shape[]>>;
  readonly missing: string[];
  readonly #easel: Easel;
  readonly #selected: number | null;

  constructor({ width, height, measure }: Canvas, selected: number | null) {
    [this.width, this.height, this.measure, this.#selected] = [width, height, measure, selected];
    this.#easel = new Easel({ width, height, measure });
    const { back, lines: arrows, marks: parts, texts: words, missing } = this.#easel;
    [this.layers, this.missing] = [{ back, arrows, parts, words }, missing];
    this.isNarrow = width < 900;
    this.margin = width < 700 ? 20 : 40;
  }

  /** `size` is that on a whole slide. */
  font(size: number, weight: number): Font {
    return { size: Math.max(sizeMin, this.width < 700 ? size - 4 : size), weight };
  }

  lines(text: string, font: Font, fill: string, width: number): Line[] {
    return wrapHeadline(text, font, width, this.measure).map((line) => ({ text: line, font, fill }));
  }

  linesOf({ text, note, colour, isLoud }: Remark, width: number): Line[] {
    return [
      ...this.lines(text ?? "", isLoud ? this.font(30, 700) : this.font(24, 600), colour, width),
      ...this.lines(note ?? "", this.font(isLoud ? 26 : 23, 500), colour, width),
    ];
  }

  widthOf(lines: readonly Line[]): number {
    return Math.max(0, ...lines.map(({ text, font }) => this.measure(text, font)));
  }

  /** `y` is the middle of the lines. `anchor`: 0 when `x` is their left edge, 0.5 their middle, 1 their right edge. */
  write(lines: readonly Line[], [x, y]: Point, anchor: number, event?: number, halo?: string): void {
    const words = lines.map(({ text, font, fill }) => ({ text, font, fill, ...(halo && { halo }) }));
    this.#easel.writeAll(words, [x, y], 0.5, {
      align: anchor,
      event: event === undefined ? undefined : { id: event },
    });
  }

  rule(left: number, right: number, y: number, stroke = "line", width = 2): void {
    this.layers.back.push({ kind: "path", points: [left, right].map((x) => [x, y]), stroke, width });
  }

  /** A name that is too long for its disc makes the disc wider. */
  discOf({ node }: Actor, [x, y]: Point, radius: number): Box {
    const half = Math.max(radius, this.measure(node, nameFont(radius)) / 2 + 12);
    return { left: x - half, right: x + half, top: y - radius, bottom: y + radius };
  }

  /** A leader has a ring, and a node that is down is hollow. */
  node(actor: Actor, box: Box): void {
    const { node, tone, isDown, isLeader, event } = actor;
    const radius = (box.bottom - box.top) / 2;
    const look = isDown ? { fill: "surface", stroke: "faint", width: 3, dash: [5, 7] } : { fill: tone };
    const ring = { fill: "surface", stroke: "consensus", width: 4 };
    if (isLeader) this.layers.parts.push({ kind: "box", box: grown(box, 7), radius: radius + 7, ...ring });
    this.layers.parts.push({ kind: "box", box, radius, ...look, target: targetOf(event) });
    const fill = isDown ? "text-3" : "on-node";
    this.write([{ text: node, font: nameFont(radius), fill }], middleOf(box), 0.5, event);
  }

  /** An arrow along the points. A lost message ends on its way, in a cross. */
  arrow(way: readonly Point[], colour: string, isLoud: boolean, event: number, isLost = false): void {
    const look = { stroke: colour, width: isLoud ? 6 : 3.5, target: targetOf(event) };
    const [before, tip] = [way.at(-2)!, way.at(-1)!];
    if (isLost) {
      const points = way.length > 2 ? way.slice(0, -4) : [before, between(before, tip, 0.55)];
      this.layers.arrows.push({ kind: "path", points, ...look }, ...cross(points.at(-1)!, 12, look));
      return;
    }
    this.#easel.arrow(way, colour, look.width, { id: event });
  }

  get drawn(): Drawn {
    return this.#easel.finish(this.#selected);
  }
}

const nameFont = (radius: number): Font => ({
  size: Math.max(sizeMin, Math.round(radius * 0.88)),
  weight: 700,
});

export const grown = ({ left, top, right, bottom }: Box, by: number): Box => ({
  left: left - by,
  top: top - by,
  right: right + by,
  bottom: bottom + by,
});
