/** Reads a figure as a student does, and keeps the words of the run apart from those of the author. */
import { memoise } from "../../../memoise.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { Canvas, Panel } from "../types.ts";
import { withoutNumbers } from "./numerals.ts";

export interface Reading {
  /** Each line of text that is drawn, without the numbers that the author has typed. */
  readonly lines: readonly string[];
  /** What the author has written under `say` for the events so far, with their details filled in. */
  readonly labels: readonly { readonly text: string; readonly event: RecordedEvent }[];
}

/** A whole slide, with narrow letters so that every label finds room. Whether it does on a screen is told elsewhere. */
const canvas: Canvas = { width: 1400, height: 600, measure: (text, { size }) => text.length * size * 0.3 };

export const read = memoise(({ origin }: Panel): Reading => {
  if (origin === undefined) return { lines: [], labels: [] };
  const { shot, figureOf } = origin;
  const labels: Reading["labels"][number][] = [];
  const figure = figureOf({
    ...shot,
    reword(text, event) {
      if (shot.eventLog.event(event.id) !== undefined) labels.push({ text, event });
      return withoutNumbers(text);
    },
  });
  const shapes = figure.draw(canvas, null).layers.flat();
  return { lines: shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : [])), labels };
});
