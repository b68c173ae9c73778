/** Lets lines pass behind words. So a label can stand on its own arrow, where nobody takes it for that of another. */
import { between, type Box, type Point, type Segment, segmentsOf, type Shape } from "../../drawing/shapes.ts";
import { outside } from "../lanes.ts";
import type { Interval } from "../types.ts";
import type { PlacedLabel } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

/** A lane gives way to all words, and an arrow only to those of a message or a step. */
export function interruptLines({ layers }: Sheet, labels: readonly PlacedLabel[]): void {
  const all = labels.map(({ box }) => box);
  const ofEvents = labels.flatMap(({ label, box }) => ((label.way ?? label.about) === undefined ? [] : box));
  for (const name of ["lanes", "bands", "faint", "loud"] as const)
    layers[name] = layers[name].flatMap((shape) =>
      behindWords(shape, name === "lanes" || name === "bands" ? all : ofEvents),
    );
}

/** In pixels, at the sides of the words. */
const padding = 4;

/** The part of a segment within a box, in shares of its length. */
function partIn([[x1, y1], [x2, y2]]: Segment, { left, top, right, bottom }: Box): Interval[] {
  const across = [left - padding, right + padding].map((x) => (x - x1) / (x2 - x1));
  const down = [top, bottom].map((y) => (y - y1) / (y2 - y1));
  const from = Math.max(0, Math.min(...across), Math.min(...down));
  const to = Math.min(1, Math.max(...across), Math.max(...down));
  // A line that only grazes a corner of the padding would get a nick. One that ends inside is shortened.
  const grazes = from > 0 && to < 1 && (to - from) * Math.hypot(x2 - x1, y2 - y1) < padding;
  return from < to && !grazes ? [{ from, to }] : [];
}

function piecesOf(segment: Segment, words: readonly Box[]): Point[][] {
  const holes = words.flatMap((box) => partIn(segment, box)).sort((a, b) => a.from - b.from);
  return outside({ from: 0, to: 1 }, holes).map(({ from, to }) => [
    between(...segment, from),
    between(...segment, to!),
  ]);
}

/** The line in pieces. Any other shape, and the sign of an event, stays whole. */
function behindWords(shape: Shape, words: readonly Box[]): Shape[] {
  if (shape.kind !== "path" || shape.fill !== undefined || shape.target !== undefined) return [shape];
  const segments = segmentsOf(shape.points);
  const met = words.filter((box) => segments.some((segment) => partIn(segment, box).length > 0));
  if (met.length === 0) return [shape];
  return segments.flatMap((segment) => piecesOf(segment, met)).map((points) => ({ ...shape, points }));
}
