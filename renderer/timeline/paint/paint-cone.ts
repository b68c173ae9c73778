/**
 * The light cone of the selected event. It is shown by background, line style and words, so that one of them is visible
 * at every zoom.
 */
import type { Row } from "../lanes/layout.ts";
import { fillRect, setStroke } from "./canvas.ts";
import { endOfLane, strokeLane } from "./paint-lanes.ts";
import type { ConeBounds } from "../scene.ts";
import type { Picture } from "./picture.ts";

/** Shades the light cone over the lanes: the past to the left of the selected event, and the future to the right. */
export function paintCone(picture: Picture): void {
  const { ctx, layout, scene, tokens } = picture;
  const { cone } = scene;
  if (cone === null) return;
  // Events after the cursor are hidden, so the cone ends there too.
  const ends = layout.rows.map(({ node }) => endOfLane(picture, node));
  const last = clampPx(Math.max(...ends), layout.gutter, layout.width + 40);
  const edges = layout.rows.map((row) => ({ row, bounds: cone.get(row.node) }));
  ctx.fillStyle = tokens.accent;
  setStroke(ctx, tokens.accent, tokens.stroke * 0.6);
  for (const side of ["past", "future"] as const) {
    const far = side === "past" ? layout.gutter - 40 : last;
    ctx.beginPath();
    ctx.moveTo(far, layout.rows[0]?.top ?? 0);
    edges.forEach(({ row, bounds }, index) => {
      const x = clampPx(bounds?.[side] ?? far, layout.gutter - 40, last);
      if (index === 0) ctx.lineTo(x, row.top);
      ctx.lineTo(x, row.y);
      if (index === edges.length - 1) ctx.lineTo(x, row.bottom);
    });
    ctx.lineTo(far, layout.rows.at(-1)?.bottom ?? 0);
    ctx.closePath();
    ctx.globalAlpha = side === "past" ? 0.07 : 0.15;
    ctx.fill();
    ctx.globalAlpha = 0.5;
    ctx.stroke();
  }
  ctx.globalAlpha = 1;
}

const clampPx = (x: number, low: number, high: number) => Math.min(Math.max(x, low), high);

/**
 * Draws the lanes: thick in the past, thick and dashed in the future, and dotted where neither event could have known
 * the other.
 */
export function paintConeLanes(picture: Picture): void {
  const { ctx, layout, radius, scene, tokens } = picture;
  if (scene.cone === null) return;
  const line = (from: number, to: number, row: Row, dash: readonly number[]) => {
    if (to <= from) return;
    ctx.setLineDash([...dash]);
    strokeLane(picture, row, from, to);
  };
  for (const row of layout.rows) {
    const { node } = row;
    const bounds = scene.cone.get(node);
    const end = clampPx(endOfLane(picture, node), layout.gutter, layout.width + 10);
    const past = clampPx(bounds?.past ?? layout.gutter, layout.gutter, end);
    const future = clampPx(bounds?.future ?? end, layout.gutter, end);
    setStroke(ctx, tokens.surface, Math.min(tokens.stroke * 2, layout.lane * 0.2));
    line(past + radius, future - radius, row, [radius * 0.8, radius * 0.5]);
    setStroke(ctx, tokens.accent, Math.min(tokens.stroke * 2.4, layout.lane * 0.1));
    line(layout.gutter, past, row, []);
    line(future, end, row, [radius * 2, radius * 0.7]);
  }
  ctx.setLineDash([]);
}

/** The words "past" and "future" on both sides of the selected event, with the room that they take in px. */
export function coneLabels({ ctx, layout, scene, selection, tokens }: Picture) {
  const own = layout.rows
    .map(({ node }) => scene.cone?.get(node))
    .find((bounds) => isSelf(bounds, selection));
  const x = own?.past;
  if (x == null || x < layout.gutter || x > layout.width) return [];
  ctx.font = `650 ${tokens.size * 0.88}px ${tokens.font}`;
  const gap = tokens.size * 0.6;
  const [past, future] = ["past", "future"].map((word) => ctx.measureText(word).width) as [number, number];
  return [
    { word: "past", left: x - gap - past, right: x - gap },
    { word: "future", left: x + gap, right: x + gap + future },
  ].filter(({ left }) => left >= layout.gutter);
}

/** Writes "past" and "future" above the lanes, on both sides of the selected event. */
export function paintConeLabels(picture: Picture): void {
  const { ctx, layout, tokens } = picture;
  const text = coneLabels(picture);
  ctx.textBaseline = "middle";
  ctx.textAlign = "left";
  // Below them, there may be the name of the selected event.
  const bottom = layout.flagsBottom - tokens.size * 0.5;
  for (const { word, left, right } of text) {
    const top = layout.axisBottom + 1;
    fillRect(ctx, tokens.surface, [left - 2, top, right - left + 4, bottom - top]);
    ctx.fillStyle = tokens.accent;
    ctx.fillText(word, left, (layout.axisBottom + bottom) / 2);
  }
}

const isSelf = (bounds: ConeBounds | undefined, selection: Picture["selection"]) =>
  selection?.kind === "event" && bounds?.lastPast?.id === selection.id;
