/** Draws the steps of an order as a row of cards, which ends with the one that cannot follow. */
import { type Block, blockOf, flowed, type Panel, placed } from "../drawing/blocks.ts";
import { arrowAlong, type Measure, type Shape } from "../drawing/shapes.ts";
import { badgeOf, fonts, page, softOf } from "./page.ts";

export interface Card {
  readonly badge?: string;
  readonly tone: string | null;
  readonly title: string;
  /** The state after the step, or how it follows from the one before. */
  readonly note: string;
}

const arrowWidth = 40;
const padding = 10;
const textWidthMax = 380;

export function drawOrder(heading: string, cards: readonly Card[], measure: Measure): Panel {
  const width = page.right - page.left;
  const blocks = cards.map((card, at) => cardOf(card, at < cards.length - 1, measure));
  const title = blockOf(heading, { font: fonts.quiet, fill: "text-2" }, width, measure);
  const row = flowed(blocks, width, [0, 12]);
  return {
    height: title.height + 8 + row.height,
    shapes: [...placed(title, [page.left, 0]), ...placed(row, [page.left, title.height + 8])],
  };
}

function cardOf({ badge, tone, title, note }: Card, hasArrow: boolean, measure: Measure): Block {
  const colour = tone ?? "text-2";
  const disc = badge === undefined ? null : badgeOf(badge, [colour, "surface"], measure);
  const left = padding + (disc === null ? 0 : disc.width + 8);
  const [upper, lower] = [
    blockOf(title, { font: fonts.quiet, fill: colour, linesMax: 1 }, textWidthMax, measure),
    blockOf(note, { font: fonts.strong, fill: tone ?? "text", linesMax: 2 }, textWidthMax, measure),
  ];
  const right = left + Math.max(upper.width, lower.width) + padding + 2;
  const height = upper.height + lower.height + 12;
  const arrow = [[right + 5, 38] as const, [right + arrowWidth - 5, 38] as const];
  const shapes: Shape[] = [
    { kind: "box", box: { left: 0, top: 0, right, bottom: height }, radius: 8, fill: softOf(tone) },
    ...(disc === null ? [] : placed(disc, [padding, (height - disc.height) / 2])),
    ...placed(upper, [left, 6]),
    ...placed(lower, [left, 6 + upper.height]),
    ...(hasArrow ? arrowAlong(arrow, "text-2", 3) : []),
  ];
  return { width: right + (hasArrow ? arrowWidth : 0), height, shapes };
}
