/** Paints a gap of the recording: a grey, hatched piece that is torn out of a lane, with the reason in words. */
import { type Gap, gapLabels } from "../../../shared/trace/gaps.ts";
import type { Row } from "../lanes/layout.ts";
import { fillRect, hatch, setFont, setStroke } from "./canvas.ts";
import type { Picture } from "./picture.ts";

const teeth = 6;

export function paintGap(
  picture: Picture,
  row: Row,
  gap: Gap,
  [left, right]: readonly [number, number],
): void {
  const { ctx, layout, tokens } = picture;
  const half = Math.max(2, Math.min(tokens.size * 1.2, (row.bottom - row.top) * 0.4));
  const rect = [left, row.y - half, right - left, half * 2] as const;
  const step = tokens.size * 0.6;
  fillRect(ctx, tokens.surface2, rect);
  setStroke(ctx, tokens.text3, tokens.stroke * 0.6);
  ctx.globalAlpha = 0.55;
  hatch(ctx, rect, left - Math.ceil((half * 2) / step) * step, step);
  ctx.globalAlpha = 1;
  const tooth = Math.min(tokens.size * 0.3, (right - left) / 3);
  const trace = (x: number, inwards: number, down: number) => {
    for (let index = 0; index <= teeth; index++)
      ctx.lineTo(x + (index % 2) * inwards, row.y + down * half * ((2 * index) / teeth - 1));
  };
  ctx.lineWidth = tokens.stroke * 0.8;
  ctx.beginPath();
  trace(left, tooth, 1);
  trace(right, gap.to === null ? 0 : -tooth, -1);
  ctx.closePath();
  ctx.stroke();

  if (half * 2 < tokens.size || row.group?.collapsed === true) return;
  const [from, to] = [Math.max(left, layout.gutter), Math.min(right, layout.width)];
  setFont(ctx, `650 ${tokens.size}px ${tokens.font}`);
  const label = gapLabels(gap).find((text) => ctx.measureText(text).width + tokens.size * 1.6 < to - from);
  if (label === undefined) return;
  const { width } = ctx.measureText(label);
  const x = (from + to - width) / 2;
  fillRect(ctx, tokens.surface, [x - 4, row.y - tokens.size * 0.65, width + 8, tokens.size * 1.3]);
  ctx.fillStyle = tokens.text;
  ctx.fillText(label, x, row.y);
}
