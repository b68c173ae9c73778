/** A side figure: one that stands beside others on a slide, and is drawn with a ShapeBuilder. */
import { ShapeBuilder } from "../drawing/shape-builder.ts";
import type { Figure } from "./types.ts";

export const sideFigure = (description: string, paint: (builder: ShapeBuilder) => void): Figure => ({
  isWide: false,
  description,
  draw(canvas, selected) {
    const builder = new ShapeBuilder(canvas);
    paint(builder);
    return builder.finish(selected);
  },
});
