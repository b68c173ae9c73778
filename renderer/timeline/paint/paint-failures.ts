/** Paints a cross at each failed step of an imported session, also where its lane is too crowded for marks. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { failuresIn } from "../../../shared/trace/imported/highlights.ts";
import { traceCross } from "../../base/ui/glyphs.ts";
import { setStroke, type Pen } from "./canvas.ts";
import { pxAt } from "../navigation/view.ts";
import type { Picture } from "./picture.ts";
import type { Point } from "../../../shared/pictures/drawing/shapes.ts";

/** Crosses that would cover each other are painted once. */
export function paintCrosses({ ctx, tokens }: Pen, points: readonly Point[], radius: number): void {
  const apart = new Map(points.map(([x, y]) => [`${Math.round(x / radius)} ${y}`, [x, y] as const]));
  ctx.beginPath();
  for (const [x, y] of apart.values()) traceCross(ctx, x, y, radius);
  setStroke(ctx, tokens.surface, tokens.stroke * 3.6);
  ctx.stroke();
  setStroke(ctx, tokens.danger, tokens.stroke * 1.8);
  ctx.stroke();
}

export function paintFailures(picture: Picture): void {
  const { eventLog, layout, now, radius, scene, tracks, view } = picture;
  const failures = failuresIn(eventLog);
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
    return [[alone.get(event) ?? pxAt(picture, place), row.y]];
  };
  paintCrosses(picture, failures.flatMap(pointOf), radius * 1.15);
}
