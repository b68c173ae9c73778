/** The strokes that all parts of the timeline paint with. Each leaves its colour and font set for what follows. */
import type { TimelineTokens } from "./tokens.ts";

export interface Pen {
  readonly ctx: CanvasRenderingContext2D;
  readonly tokens: TimelineTokens;
}

type Context = Pen["ctx"];
type Rect = readonly [x: number, y: number, width: number, height: number];

export function fillRect(ctx: Context, colour: string, rect: Rect, alpha = 1): void {
  ctx.fillStyle = colour;
  ctx.globalAlpha = alpha;
  ctx.fillRect(...rect);
  ctx.globalAlpha = 1;
}

export function setStroke(ctx: Context, colour: string, width: number): void {
  ctx.strokeStyle = colour;
  ctx.lineWidth = width;
}

export function strokeLine(ctx: Context, x1: number, y1: number, x2: number, y2: number): void {
  ctx.beginPath();
  ctx.moveTo(x1, y1);
  ctx.lineTo(x2, y2);
  ctx.stroke();
}

/** Until the next `restore`, nothing is painted outside of the rectangle. */
export function clipTo(ctx: Context, rect: Rect): void {
  ctx.save();
  ctx.beginPath();
  ctx.rect(...rect);
  ctx.clip();
}

/** Fills a rectangle with slanted lines, of which the first begins at `start`. */
export function hatch(ctx: Context, rect: Rect, start: number, step: number): void {
  const [left, top, width, height] = rect;
  clipTo(ctx, rect);
  ctx.beginPath();
  for (let x = start; x < left + width; x += step) {
    ctx.moveTo(x, top + height);
    ctx.lineTo(x + height, top);
  }
  ctx.stroke();
  ctx.restore();
}

/** Text is written with its middle at the given height. */
export function setFont(ctx: Context, font: string, align: CanvasTextAlign = "left"): void {
  ctx.font = font;
  ctx.textAlign = align;
  ctx.textBaseline = "middle";
}

/** After this, `strokeText` draws a halo that keeps a text readable over lines. */
export function prepareHalo({ ctx, tokens }: Pen, baseline: CanvasTextBaseline = "middle"): void {
  ctx.textAlign = "left";
  ctx.textBaseline = baseline;
  ctx.lineJoin = "round";
  setStroke(ctx, tokens.surface, tokens.stroke * 2.4);
}
