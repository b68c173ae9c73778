/** Draws the cards of the nodes below the lanes of an upright slide, so that the lanes keep the whole width. */
import type { Shape } from "../../drawing/shapes.ts";
import { type Canvas, margin, sizeMin } from "../types.ts";
import type { Card } from "./cards.ts";
import { drawCard, type DrawnCards, inLayers, type Layout, layoutOf, lineCountOf } from "./draw-cards.ts";
import { textAt } from "../../drawing/text.ts";

const gap = 10;
const nameFont = { size: 22, weight: 700 };
const nameHeight = 30;
/** What each row of the diagram keeps at least. */
const rowHeightMin = 90;
/** The part of the height that cards may take, unless they have the smallest type. */
const usualShare = 0.4;

interface Grid {
  readonly layout: Layout;
  /** The number of cards side by side. */
  readonly across: number;
  readonly cellWidth: number;
  readonly cellHeight: number;
  readonly height: number;
}

/** The lowest grid for a font size. Undefined when one card is wider than the slide. */
function gridOf(cards: readonly Card[], size: number, { width, measure }: Canvas): Grid | undefined {
  const lines = Math.max(...cards.map(({ ever }) => ever.length));
  const nameWidth = Math.max(...cards.map(({ node }) => measure(node, nameFont)));
  const grids = Array.from({ length: lines }, (_, index): Grid => {
    const cardHeight = (index + 1) * (size + 8) + 6;
    const layout = layoutOf(cards, cardHeight, size, measure);
    const cellWidth = Math.max(layout.width, nameWidth) + gap;
    const cellHeight = nameHeight + cardHeight + gap;
    const across = Math.min(cards.length, Math.floor((width - margin + gap) / cellWidth));
    return { layout, across, cellWidth, cellHeight, height: Math.ceil(cards.length / across) * cellHeight };
  });
  return grids.filter(({ across }) => across > 0).sort((a, b) => a.height - b.height)[0];
}

export interface CardsBelow extends DrawnCards {
  /** Where the room of the lanes ends. */
  readonly top: number;
}

/** `rows`: the number of lanes and clients. Null on a wide slide, and when the cards would leave these too little height. */
export function drawCardsBelow(all: readonly Card[], rows: number, canvas: Canvas): CardsBelow | null {
  const cards = all.filter(({ ever }) => ever.length > 0);
  if (canvas.isUpright !== true || cards.length === 0) return null;
  const fits = ({ height, layout }: Grid) =>
    height <= canvas.height - rows * rowHeightMin &&
    (layout.type.value.size === sizeMin || height <= canvas.height * usualShare);
  const grid = [25, 22, sizeMin].flatMap((size) => gridOf(cards, size, canvas) ?? []).find(fits);
  if (grid === undefined) return null;
  const { layout, across, cellWidth, cellHeight } = grid;
  const top = canvas.height - grid.height;
  const left = Math.min(margin, (canvas.width - across * cellWidth + gap) / 2);
  const shapes = cards.flatMap((card, index): Shape[] => {
    const x = left + (index % across) * cellWidth;
    const y = top + Math.floor(index / across) * cellHeight;
    const middle = y + nameHeight + (lineCountOf(card, layout) * layout.lineHeight) / 2 + 3;
    return [
      textAt([x, y + nameHeight / 2], { text: card.node, font: nameFont, fill: "text" }),
      ...drawCard(card, layout, [x, middle]),
    ];
  });
  return { layers: inLayers(shapes), missing: [], left: canvas.width, top };
}
