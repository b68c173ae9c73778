/** RaftBuilder: a ShapeBuilder with what the figures of Raft share: nodes, messages and remarks. */
import { type TextRun, wrapHeadline } from "../../../../pictures/drawing/text.ts";
import {
  between,
  type Box,
  cross,
  type Font,
  grown,
  middleOf,
  type Point,
  targetOf,
} from "../../../../pictures/drawing/shapes.ts";
import { sizeMin } from "../../../../pictures/slides/types.ts";
import { ShapeBuilder } from "../../../../pictures/drawing/shape-builder.ts";
import type { Actor } from "./cast.ts";
import type { Remark } from "./remarks.ts";

export class RaftBuilder extends ShapeBuilder {
  /** True for less than a whole slide's width. */
  override readonly isNarrow: boolean = this.width < 900;
  override readonly margin: number = this.width < 700 ? 20 : 40;

  /** `size` is that on a whole slide. */
  font(size: number, weight: number): Font {
    return { size: Math.max(sizeMin, this.width < 700 ? size - 4 : size), weight };
  }

  #wrap(text: string, font: Font, fill: string, width: number): TextRun[] {
    return wrapHeadline(text, font, width, this.measure).map((line) => ({ text: line, font, fill }));
  }

  linesOf({ text, note, colour, isHighlighted }: Remark, width: number): TextRun[] {
    return [
      ...this.#wrap(text ?? "", isHighlighted ? this.font(30, 700) : this.font(24, 600), colour, width),
      ...this.#wrap(note ?? "", this.font(isHighlighted ? 26 : 23, 500), colour, width),
    ];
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
    this.write({ text: node, font: nameFont(radius), fill }, middleOf(box), { align: "centre", event });
  }

  /** An arrow along the points. A lost message ends on its way, in a cross. */
  message(
    way: readonly Point[],
    colour: string,
    isHighlighted: boolean,
    event: number,
    isLost = false,
  ): void {
    const look = { stroke: colour, width: isHighlighted ? 6 : 3.5, target: targetOf(event) };
    if (isLost) {
      const points = way.length > 2 ? way.slice(0, -4) : [way[0]!, between(way[0]!, way[1]!, 0.55)];
      this.lines.push({ kind: "path", points, ...look }, ...cross(points.at(-1)!, 12, look));
      return;
    }
    this.arrow(way, colour, look.width, event);
  }
}

const nameFont = (radius: number): Font => ({
  size: Math.max(sizeMin, Math.round(radius * 0.88)),
  weight: 700,
});
