/** Paints a cross at each failed step of an imported session, also where its lane is too crowded for marks. */
import type { RecordedEvent } from "../../../shared/trace/event.ts";
import { failuresIn } from "../../../shared/trace/highlights.ts";
import { traceCross } from "../../base/ui/glyphs.ts";
import type { Picture } from "./paint.ts";
import type { TimelineTokens } from "./tokens.ts";
import { pxOf } from "../navigation/view.ts";

type Point = readonly [x: number, y: number];

/** Crosses that would cover each other are painted once. */
export function paintCrosses(
  ctx: CanvasRenderingContext2D,
  tokens: TimelineTokens,
  points: readonly Point[],
  radius: number,
): void {
  const apart = new Map(points.map(([x, y]) => [`${Math.round(x / radius)} ${y}`, [x, y] as const]));
  ctx.beginPath();
  for (const [x, y] of apart.values()) traceCross(ctx, x, y, radius);
  for (const [colour, width] of [
    [tokens.surface, 3.6],
    [tokens.danger, 1.8],
  ] as const) {
    [ctx.strokeStyle, ctx.lineWidth] = [colour, tokens.stroke * width];
    ctx.stroke();
  }
}

export function paintFailures({
  ctx,
  history,
  layout,
  now,
  radius,
  scene,
  tokens,
  tracks,
  view,
}: Picture): void {
  const failures = failuresIn(history);
  if (failures.length === 0) return;
  // A mark may stand beside its true place, so that it does not cover another.
  const alone = new Map(
    scene.marks
      .filter(({ start, end }) => end - start === 1)
      .map(({ track, start, x }) => [track.events[start], x]),
  );
  const pointOf = (event: RecordedEvent): Point[] => {
    const [row, place] = [layout.byNode.get(event.node), tracks.xOf(event)];
    if (row?.isInSight !== true || event.at > now || !(view.from <= place && place <= view.to)) return [];
    return [[alone.get(event) ?? layout.gutter + pxOf(view, layout.width - layout.gutter, place), row.y]];
  };
  paintCrosses(ctx, tokens, failures.flatMap(pointOf), radius * 1.15);
}
