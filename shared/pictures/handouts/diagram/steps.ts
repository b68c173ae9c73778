/** The captions of a lesson's or sketch's steps: a letter under the place where a step begins, and its words below. */
import { heightOf, paragraph, textAt, wrap } from "../../drawing/text.ts";
import type { Shape } from "../../drawing/shapes.ts";
import type { Column } from "../../story/types.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { lowerBound } from "../../../trace/event-log.ts";
import { namesLeft, type Paper } from "./layout.ts";
import { em, fonts } from "./sizes.ts";
import type { Strip } from "./strip.ts";

export interface StepCaption {
  /** Numbers are taken by the messages that span rows. Only the steps of a demonstration keep theirs. */
  readonly letter: string;
  readonly text: string;
  /** The index of the first column that follows it in the whole story, or else of the last one. */
  readonly column: number;
}

const letterOf = (index: number): string =>
  (index < 26 ? "" : letterOf(Math.floor(index / 26) - 1)) + String.fromCharCode(97 + (index % 26));

/** The event before which it stands, its words, and for the step of a demonstration its number. */
export type Caption = readonly [before: RecordedEvent, text: string, number?: number];

/** `captions` are in their order. */
export const placedCaptions = (captions: readonly Caption[], columns: readonly Column[]): StepCaption[] =>
  captions.map(([{ at, id }, text, number], index) => {
    const next = lowerBound(columns, (column) => column.at < at || (column.at === at && column.id < id));
    return {
      letter: number?.toString() ?? letterOf(index),
      text,
      column: Math.min(next, columns.length - 1),
    };
  });

const font = { ...fonts.quiet, weight: 700 };
const lineHeight = em * 1.4;

/** Draws those of a strip, from the height `top` on. */
export function drawCaptions(
  all: readonly StepCaption[],
  { start, end, columns }: Strip,
  { top, width, px }: { readonly top: number; readonly width: number; readonly px: (x: number) => number },
  { measure }: Paper,
): { readonly shapes: readonly Shape[]; readonly height: number } {
  const captions = all.filter(({ column }) => start <= column && column < end);
  if (captions.length === 0) return { shapes: [], height: 0 };
  const shapes: Shape[] = [];
  let [free, y] = [0, top + lineHeight];
  for (const [column, own] of Map.groupBy(captions, (caption) => caption.column)) {
    const text = own.length === 1 ? `(${own[0]!.letter})` : `(${own[0]!.letter}–${own.at(-1)!.letter})`;
    const left = Math.max(free, px(columns[column - start]!.x) - measure(text, font) / 2);
    free = left + measure(text, font) + em * 0.2;
    shapes.push(textAt([left, top + lineHeight / 2], { text, font, fill: "text" }));
  }
  const indent =
    namesLeft + em * 0.5 + Math.max(...captions.map(({ letter }) => measure(`(${letter})`, font)));
  for (const { letter, text } of captions) {
    const lines = wrap(text, fonts.quiet, width - indent - namesLeft, measure);
    shapes.push(
      ...paragraph([`(${letter})`], namesLeft, y, font, "text"),
      ...paragraph(lines, indent, y, fonts.quiet, "text"),
    );
    y += heightOf(lines, fonts.quiet);
  }
  return { shapes, height: y - top };
}
