/** Makes the small picture of a lesson for the place Lessons: its answer without words, in thicker lines. */
import type { Deck } from "../../shared/pictures/slides/types.ts";
import { measure } from "../shared/pictures/slides/decks.ts";

const rounded = (name: string, value: unknown) =>
  name === "target" ? undefined : typeof value === "number" && name !== "opacity" ? Math.round(value) : value;

export function thumbnailOf({ slides }: Deck): string {
  const [panel] = slides.find(({ kind }) => kind === "answer")!.panels();
  const layers = panel!.figure
    .draw({ width: 1024, height: 560, measure }, null)
    .layers.map((layer) =>
      layer
        .filter(({ kind, fill, stroke }) => kind !== "text" && (fill ?? stroke) !== undefined)
        .map((shape) =>
          shape.width === undefined || shape.width > 8 ? shape : { ...shape, width: shape.width * 1.8 },
        ),
    )
    .filter((layer) => layer.length > 0);
  return JSON.stringify(layers, rounded);
}
