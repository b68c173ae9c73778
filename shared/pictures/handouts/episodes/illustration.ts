/** An illustration: a picture that a kind of node adds to an episode, such as the hash ring of a join. */
import { ShapeBuilder } from "../../drawing/shape-builder.ts";
import { scaled } from "../../drawing/shapes.ts";
import type { Column } from "./column.ts";

export interface Illustration {
  /** A paragraph about what it shows. */
  readonly text: string;
  /** In pixels of a slide. */
  readonly height: number;
  /** True when the episode's diagram would add nothing. */
  readonly replacesDiagram?: boolean;
  /** The builder is at least as wide as a slide. */
  readonly draw: (builder: ShapeBuilder) => void;
}

const widthMin = 1100;
/** At this size, the type of a slide is as large as the text of a page. */
const zoomMax = 0.8;
const gap = 24;

export function writeIllustration(column: Column, { text, height, draw }: Illustration): void {
  const zoom = Math.min(zoomMax, column.width / widthMin);
  const builder = new ShapeBuilder({ width: column.width / zoom, height, measure: column.measure });
  draw(builder);
  const shapes = builder.finish(null).layers.flat();
  column.write("body", text);
  column.add({ shapes: shapes.map((shape) => scaled(shape, zoom)), height: height * zoom }, gap);
}
