/** The page and the type of a proof's picture. The sizes are chosen so that it can be read at 40 %. */
import { escapeLine } from "../../text/escape.ts";
import { heightOf, paragraph, wrap } from "../slides/wrap.ts";
import { type Font, type Measure, moved, type Point, type Shape } from "../story/picture/shapes.ts";

export const page = { width: 1024, left: 24, right: 1000 } as const;

export const fonts = {
  loud: { size: 32, weight: 700 },
  strong: { size: 28, weight: 700 },
  plain: { size: 28, weight: 500 },
  badge: { size: 24, weight: 700 },
  quiet: { size: 24, weight: 500 },
} as const satisfies Record<string, Font>;

/** A part of the picture, from the height 0 down. */
export interface Panel {
  readonly height: number;
  readonly shapes: readonly Shape[];
}

/** Words that have been set, with their top left corner at 0, 0. */
export interface Block extends Panel {
  readonly width: number;
}

export const placed = ({ shapes }: Panel, at: Point): Shape[] => shapes.map((shape) => moved(shape, at));

export const softOf = (tone: string | null): string => (tone === null ? "surface-2" : `${tone}-soft`);

interface Look {
  readonly font: Font;
  readonly fill: string;
  readonly linesMax?: number;
}

/** The text on at most `linesMax` lines. The last one ends with an ellipsis if that is not all. */
export function blockOf(
  text: string,
  { font, fill, linesMax = 4 }: Look,
  widthMax: number,
  measure: Measure,
): Block {
  const all = wrap(escapeLine(text), font, widthMax, measure);
  const lines = all.slice(0, linesMax);
  if (all.length > linesMax) {
    const rest = all.slice(linesMax - 1, linesMax + 1).join("\u00a0");
    const [start] = wrap(rest.replaceAll(" ", "\u00a0"), font, widthMax - measure("…", font), measure);
    lines[linesMax - 1] = `${start!.replaceAll("\u00a0", " ").trimEnd()}…`;
  }
  return {
    width: Math.max(0, ...lines.map((line) => measure(line, font))),
    height: heightOf(lines, font),
    shapes: paragraph(lines, 0, 0, font, fill),
  };
}

/** A text that may take the whole width of the page. */
export function lineAcross(text: string, look: Look, measure: Measure): Panel {
  const block = blockOf(text, { linesMax: 6, ...look }, page.right - page.left, measure);
  return { height: block.height, shapes: placed(block, [page.left, 0]) };
}

/** Puts the blocks side by side, and begins a new line where `widthMax` is reached. */
export function flowed(blocks: readonly Block[], widthMax: number, [gapX, gapY]: Point): Block {
  const shapes: Shape[] = [];
  let [x, top, width, height] = [0, 0, 0, 0];
  for (const block of blocks) {
    if (x > 0 && x + block.width > widthMax) [x, top] = [0, height + gapY];
    shapes.push(...placed(block, [x, top]));
    width = Math.max(width, x + block.width);
    height = Math.max(height, top + block.height);
    x += block.width + gapX;
  }
  return { width, height, shapes };
}

export function stacked(panels: readonly Panel[], gap: number): Panel {
  let top = 0;
  const shapes = panels.flatMap((panel) => {
    top += panel.height + gap;
    return placed(panel, [0, top - panel.height - gap]);
  });
  return { height: Math.max(0, top - gap), shapes };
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

/** A line through the points, with a head at the last one. */
export function arrowAlong(points: readonly Point[], colour: string, width: number): Shape[] {
  const [[x1, y1], [x2, y2]] = points.slice(-2) as [Point, Point];
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const size = 8 + 3 * width;
  const back = (turn: number, length = size): Point => [
    x2 - length * Math.cos(angle + turn),
    y2 - length * Math.sin(angle + turn),
  ];
  const shaft = points.filter(([x, y], at) => at === 0 || Math.hypot(x - x2, y - y2) > size);
  return [
    { kind: "path", points: [...shaft, back(0, size * 0.8)], stroke: colour, width },
    { kind: "path", points: [[x2, y2], back(0.42), back(-0.42)], isClosed: true, fill: colour },
  ];
}
