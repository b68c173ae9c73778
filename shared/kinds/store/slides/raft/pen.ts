/** The shapes that the figures of Raft share: nodes, arrows, and words of several lines. */
import type { Line } from "../../../../pictures/story/picture/labels.ts";
import {
  between,
  type Box,
  cross,
  type Font,
  type Point,
  type Target,
} from "../../../../pictures/story/picture/shapes.ts";
import { sizeMin } from "../../../../pictures/slides/types.ts";
import { wrapHeadline } from "../../../../pictures/slides/wrap.ts";
import { Easel } from "../../../../pictures/slides/figures/easel.ts";
import type { Actor } from "./cast.ts";
import type { Remark } from "./remarks.ts";

export const targetOf = (id: number): Target => ({ kind: "event", id });
export const middleOf = ({ left, top, right, bottom }: Box): Point => [
  (left + right) / 2,
  (top + bottom) / 2,
];

export class Pen extends Easel {
  /** True for less than a whole slide's width. */
  override readonly isNarrow: boolean = this.width < 900;
  override readonly margin: number = this.width < 700 ? 20 : 40;

  /** `size` is that on a whole slide. */
  font(size: number, weight: number): Font {
    return { size: Math.max(sizeMin, this.width < 700 ? size - 4 : size), weight };
  }

  #wrap(text: string, font: Font, fill: string, width: number): Line[] {
    return wrapHeadline(text, font, width, this.measure).map((line) => ({ text: line, font, fill }));
  }

  linesOf({ text, note, colour, isLoud }: Remark, width: number): Line[] {
    return [
      ...this.#wrap(text ?? "", isLoud ? this.font(30, 700) : this.font(24, 600), colour, width),
      ...this.#wrap(note ?? "", this.font(isLoud ? 26 : 23, 500), colour, width),
    ];
  }

  /** `y` is the middle of the lines. `anchor`: 0 when `x` is their left edge, 0.5 their middle, 1 their right edge. */
  writeLines(lines: readonly Line[], [x, y]: Point, anchor: number, event?: number, halo?: string): void {
    const spans = lines.map(({ text, font, fill }) => ({ text, font, fill, ...(halo && { halo }) }));
    this.writeAll(spans, [x, y], 0.5, {
      align: anchor,
      event: event === undefined ? undefined : { id: event },
    });
  }

  rule(left: number, right: number, y: number, stroke = "line", width = 2): void {
    this.back.push({ kind: "path", points: [left, right].map((x) => [x, y]), stroke, width });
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
    if (isLeader) this.marks.push({ kind: "box", box: grown(box, 7), radius: radius + 7, ...ring });
    this.marks.push({ kind: "box", box, radius, ...look, target: targetOf(event) });
    const fill = isDown ? "text-3" : "on-node";
    this.writeLines([{ text: node, font: nameFont(radius), fill }], middleOf(box), 0.5, event);
  }

  /** An arrow along the points. A lost message ends on its way, in a cross. */
  message(way: readonly Point[], colour: string, isLoud: boolean, event: number, isLost = false): void {
    const look = { stroke: colour, width: isLoud ? 6 : 3.5, target: targetOf(event) };
    const [before, tip] = [way.at(-2)!, way.at(-1)!];
    if (isLost) {
      const points = way.length > 2 ? way.slice(0, -4) : [before, between(before, tip, 0.55)];
      this.lines.push({ kind: "path", points, ...look }, ...cross(points.at(-1)!, 12, look));
      return;
    }
    this.arrow(way, colour, look.width, { id: event });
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
