/** A slide that has been laid out, and is ready to be written in any format. */
import type { Shape } from "../story/picture/shapes.ts";

export interface Sheet {
  readonly caption: string;
  readonly width: number;
  readonly height: number;
  /** From the back to the front, beginning with the background. */
  readonly shapes: readonly Shape[];
}

export type Text = Extract<Shape, { kind: "text" }>;
