/** The page of a proof's picture: its width, fonts and badges. */
import { type Block, blockOf, type Panel, placed, type TextStyle } from "../drawing/blocks.ts";
import type { Font, Measure } from "../drawing/shapes.ts";

export const page = { width: 1024, left: 24, right: 1000 } as const;

export const fonts = {
  loud: { size: 32, weight: 700 },
  strong: { size: 28, weight: 700 },
  plain: { size: 28, weight: 500 },
  badge: { size: 24, weight: 700 },
  quiet: { size: 24, weight: 500 },
} as const satisfies Record<string, Font>;

export const softOf = (tone: string | null): string => (tone === null ? "surface-2" : `${tone}-soft`);

/** A text that may take the whole width of the page. */
export function lineAcross(text: string, look: TextStyle, measure: Measure): Panel {
  const block = blockOf(text, { linesMax: 6, ...look }, page.right - page.left, measure);
  return { height: block.height, shapes: placed(block, [page.left, 0]) };
}

const badgeHeight = 38;

/** The number of a step, or the name of a transaction, on a disc. */
export function badgeOf(text: string, [fill, ink]: readonly [string, string], measure: Measure): Block {
  const inner = measure(text, fonts.badge);
  const width = Math.max(badgeHeight, inner + 12);
  const middle = badgeHeight / 2;
  return {
    width,
    height: badgeHeight,
    shapes: [
      { kind: "box", box: { left: 0, top: 0, right: width, bottom: badgeHeight }, radius: middle, fill },
      { kind: "text", at: [(width - inner) / 2, middle], text, font: fonts.badge, fill: ink },
    ],
  };
}
