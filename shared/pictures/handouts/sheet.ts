/** A slide or a page of a diagram that has been laid out, and is ready to be written in any format. */
import type { Shape } from "../drawing/shapes.ts";

export interface Sheet {
  readonly caption: string;
  readonly width: number;
  readonly height: number;
  /** Its size on paper. A slide has none, because it fills whatever shows it. */
  readonly pointsPerPixel?: number | undefined;
  /** From the back to the front, beginning with the background. */
  readonly shapes: readonly Shape[];
}

export type Text = Extract<Shape, { kind: "text" }>;
