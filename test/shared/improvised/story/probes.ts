/** The places of a picture at which it is compared with the truth, and what stands there. */
import type { Shape } from "../../../../shared/pictures/drawing/shapes.ts";
import type { Interval } from "../../../../shared/pictures/story/types.ts";
import type { RowPicture } from "../picture.ts";
import { endOf, type Moment, type Truth } from "./truth.ts";

/** What the rules about faults read of a picture. A slide has it too. */
export interface Probed extends Pick<RowPicture, "story" | "picture"> {
  readonly row: { readonly at: number; readonly subject: Pick<RowPicture["row"]["subject"], "span"> };
}

export type Rule<Drawn = RowPicture> = (drawn: Drawn, truth: Truth) => Iterable<string>;

export const spanOf = ({ row }: Probed) => row.subject.span ?? { from: row.at, to: Infinity };
export const isInSpan = (drawn: Probed, { at }: Pick<Moment, "at">): boolean =>
  spanOf(drawn).from <= at && at <= spanOf(drawn).to;

export const covers = ({ from, to }: Interval, x: number): boolean => from <= x && x < (to ?? Infinity);
export const pixelOf = ({ picture }: Probed, x: number): number => picture.px(x);
export const isInSight = (drawn: Probed, { from, to }: Interval): boolean =>
  pixelOf(drawn, from) < drawn.picture.plot.right && pixelOf(drawn, to ?? Infinity) > drawn.picture.plot.left;

export const shapesOf = ({ picture }: Probed, id: number): Shape[] =>
  picture.layers.flat().filter(({ target }) => target?.kind === "event" && target.id === id);
export const wordsOf = (shapes: readonly Shape[]): string =>
  shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : [])).join(" ");

/** Each mark of the span, and its end. The step in which a node stops stands before its cross. */
export const probesOf = (drawn: Probed): (Moment & { readonly x: number })[] => [
  ...drawn.story.marks
    .filter(({ lead }) => isInSpan(drawn, lead))
    .map(({ x, events }) => ({
      at: events[0]!.at,
      id: events.at(-1)!.id - Number(events.at(-1)!.name === "stop"),
      x,
    })),
  { ...endOf(spanOf(drawn).to), x: Number.MAX_VALUE },
];

/** Whether the words are the whole text, or parts of it with "…" for the rest. */
export const abbreviates = (words: string, whole: string): boolean =>
  new RegExp(`^${words.replaceAll(/[^\p{L}\d…]/gu, ".").replaceAll("…", ".*")}$`).test(whole);
