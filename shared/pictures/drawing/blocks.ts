/** Blocks: shapes with a size, which are laid out in rows and stacks before they get their place. */
import { escapeLine } from "../../text/escape.ts";
import { type Font, type Measure, moved, type Point, type Shape } from "./shapes.ts";
import { heightOf, paragraph, wrap } from "./wrap.ts";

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

export interface TextStyle {
  readonly font: Font;
  readonly fill: string;
  readonly linesMax?: number;
}

/** The text on at most `linesMax` lines. The last one ends with an ellipsis if that is not all. */
export function blockOf(
  text: string,
  { font, fill, linesMax = 4 }: TextStyle,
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

/** Puts the blocks side by side, and begins a new line where `widthMax` is reached. */
export function flowed(blocks: readonly Block[], widthMax: number, [gapX, gapY]: Point): Block {
  const shapes: Shape[] = [];
  let x = 0;
  let top = 0;
  let width = 0;
  let height = 0;
  for (const block of blocks) {
    if (x > 0 && x + block.width > widthMax) {
      x = 0;
      top = height + gapY;
    }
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
