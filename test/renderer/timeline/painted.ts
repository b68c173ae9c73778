/** What the diagram in a page paints: its texts, straight lines and dots, taken from a real canvas. */
import type { Page } from "playwright-core";

export interface Painted {
  readonly texts: { text: string; x: number; y: number }[];
  readonly lines: { x1: number; y1: number; x2: number; y2: number; colour: string; isDashed: boolean }[];
  readonly dots: { x: number; y: number; colour: string }[];
}

export const paintedOn = (page: Page): Promise<Painted> =>
  page.evaluate(() => {
    const painted: Painted = { texts: [], lines: [], dots: [] };
    const ctx = document.createElement("canvas").getContext("2d")!;
    let [x1, y1] = [0, 0];
    window.harness.timeline.current!.canvas!.paintOn(
      Object.assign(ctx, {
        fillText: (text: string, x: number, y: number) => painted.texts.push({ text, x, y }),
        arc: (x: number, y: number) => painted.dots.push({ x, y, colour: ctx.fillStyle as string }),
        moveTo: (x: number, y: number) => void ([x1, y1] = [x, y]),
        lineTo(x2: number, y2: number) {
          const isDashed = ctx.getLineDash().length > 0;
          painted.lines.push({ x1, y1, x2, y2, colour: ctx.strokeStyle as string, isDashed });
          [x1, y1] = [x2, y2];
        },
      }),
    );
    return painted;
  });
