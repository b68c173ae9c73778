/** Paints the frame around the lanes: the axis above, and the lab's flags below it. */
import { traceGlyph } from "../../base/ui/glyphs.ts";
import { clipTo, fillRect, setFont, setStroke, strokeLine } from "./canvas.ts";
import { pxAt } from "../navigation/view.ts";
import type { Picture } from "./picture.ts";

export function paintAxis({ ctx, layout, ticks, tokens, view }: Picture): void {
  fillRect(ctx, tokens.surface2, [0, 0, layout.width, layout.axisBottom]);
  fillRect(ctx, tokens.line, [0, layout.axisBottom - 1, layout.width, 1]);
  setFont(ctx, `500 ${tokens.size * 0.82}px ${tokens.mono}`, "center");
  let free = layout.gutter + tokens.size * 0.3;
  // Labels of shortened waits get room first, because all slopes are misread without them.
  const byPlace = ticks.toSorted((a, b) => a.value - b.value);
  for (const [index, { value, label, isBreak }] of byPlace.entries()) {
    const x = Math.round(pxAt({ layout, view }, value)) + 0.5;
    if (x < layout.gutter) continue;
    if (isBreak !== true) fillRect(ctx, tokens.line, [x - 0.5, layout.axisBottom - 5, 1, 5]);
    const text = isBreak === true ? `⋯ ${label} ⋯` : label;
    const half = ctx.measureText(text).width / 2 + tokens.size * 0.3;
    const next = byPlace[index + 1];
    const room =
      isBreak !== true && next?.isBreak === true
        ? pxAt({ layout, view }, next.value) - tokens.size * 3
        : layout.width;
    if (x - half < free || x + half > room) continue;
    free = x + half;
    ctx.fillStyle = isBreak === true ? tokens.text : tokens.text2;
    ctx.fillText(text, x, layout.axisBottom / 2);
  }
}

export function paintGrid({ ctx, layout, ticks, tokens, view }: Picture): void {
  for (const { value, isBreak } of ticks) {
    const x = Math.round(pxAt({ layout, view }, value));
    if (isBreak !== true) fillRect(ctx, tokens.line, [x, layout.axisBottom, 1, layout.height], 0.45);
  }
}

/** Paints the poles of the flags through the lanes, behind events and their texts. */
export function paintPoles({ ctx, layout, scene, tokens }: Picture): void {
  for (const { x, event } of scene.flags) {
    // Many poles, or one for each step of a lesson, would look like messages.
    const alpha = event.name === "step" || scene.flags.length > 8 ? 0.1 : 0.3;
    const left = x - tokens.stroke / 2;
    fillRect(ctx, tokens.lab, [left, layout.axisBottom, tokens.stroke, layout.height], alpha);
  }
}

/** Paints a flag for each of the lab's actions, with its text if that does not overlap the next one. */
export function paintFlags(picture: Picture): void {
  const { ctx, layout, scene, tokens, selection } = picture;
  const y = (layout.axisBottom + layout.flagsBottom) / 2;
  const r = tokens.size * 0.46;
  clipTo(ctx, [layout.gutter, layout.axisBottom, layout.width, layout.height]);
  setFont(ctx, `550 ${tokens.size * 0.82}px ${tokens.font}`);
  scene.flags.forEach((flag, index) => {
    const isSelected = selection?.kind === "event" && selection.id === flag.event.id;
    const height = isSelected ? layout.height : layout.top - layout.axisBottom - tokens.size * 0.5;
    const pole = [flag.x - tokens.stroke / 2, layout.axisBottom, tokens.stroke, height] as const;
    fillRect(ctx, isSelected ? tokens.accent : tokens.lab, pole, isSelected ? 1 : 0.3);
    ctx.beginPath();
    traceGlyph(ctx, "lab", flag.x, y + r * 0.45, r);
    ctx.fill();
    const next = scene.flags[index + 1]?.x ?? layout.width;
    const left = flag.x + r * 1.9;
    const text = flag.more === 0 ? flag.text : `${flag.text} +${flag.more}`;
    const right = left + ctx.measureText(text).width;
    if (right < next - 4) ctx.fillText(text, left, y);
  });
  ctx.restore();
}

/** Paints a dashed pole at the moment from which clocks are counted. */
export function paintClocksFrom({ clocksFrom, ctx, lanes, layout, tokens, tracks, view }: Picture): void {
  const [lane] = lanes;
  if (clocksFrom === null || lane === undefined) return;
  const x = pxAt({ layout, view }, tracks.xOfTime(lane, clocksFrom));
  if (x < layout.gutter || x > layout.width) return;
  setStroke(ctx, tokens.text2, tokens.stroke * 0.8);
  ctx.setLineDash([3, 3]);
  strokeLine(ctx, x, layout.axisBottom, x, layout.height);
  ctx.setLineDash([]);
  setFont(ctx, `500 ${tokens.size * 0.82}px ${tokens.font}`);
  ctx.fillStyle = tokens.text2;
  ctx.fillText("clocks count from here", x + 5, (layout.axisBottom + layout.flagsBottom) / 2);
}

/** Paints two dashed poles where a wait is drawn shorter than it was. */
export function paintBreaks({ ctx, layout, ticks, tokens, view }: Picture): void {
  const apart = tokens.size * 0.28;
  ctx.globalAlpha = ticks.filter(({ isBreak }) => isBreak).length > 4 ? 0.35 : 1;
  for (const { value, isBreak } of ticks) {
    if (isBreak !== true) continue;
    const x = Math.round(pxAt({ layout, view }, value));
    setStroke(ctx, tokens.text3, 1);
    ctx.setLineDash([3, 3]);
    ctx.beginPath();
    for (const side of [x - apart, x + apart]) {
      ctx.moveTo(side, layout.top);
      ctx.lineTo(side, layout.height);
    }
    ctx.stroke();
  }
  ctx.setLineDash([]);
  ctx.globalAlpha = 1;
}
