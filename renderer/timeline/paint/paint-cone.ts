/** Paints the light cone of the selected event, in the shape and the colours that it has in the story. */
import {
  type ConeArea,
  coneAreas,
  coneOpacity,
  conePlaces,
  type ConeSide,
  coneSides,
} from "../../../shared/pictures/drawing/cone.ts";
import { clamp } from "../../../shared/pictures/drawing/shapes.ts";
import { tracePath } from "../../base/ui/glyphs.ts";
import { prepareHalo, setFont, setStroke } from "./canvas.ts";
import { type Axis, endOfLane } from "./paint-lanes.ts";
import type { TextBox } from "./paint-losses.ts";
import { bandHalfOf } from "./paint-values.ts";
import type { Picture } from "./picture.ts";

type Cone = Readonly<Record<ConeSide, readonly ConeArea[]>>;

/** The lanes of a collapsed group share a row, which the cone reaches where it reaches any of them. */
export function coneIn(picture: Axis & Pick<Picture, "scene" | "ends" | "radius">): Cone | null {
  const { layout, radius, scene } = picture;
  const { cone } = scene;
  if (cone === null) return null;
  // Events after the cursor are hidden, so the cone ends there too.
  const ends = picture.ends?.map(({ x }) => x) ?? layout.rows.map(({ node }) => endOfLane(picture, node));
  const last = clamp(Math.max(...ends), layout.gutter, layout.width);
  const rows = [...Map.groupBy(layout.rows, ({ index }) => index).values()];
  const areasOf = (side: ConeSide) => {
    const lanes = rows.map((mates) => {
      const { y, top, bottom } = mates[0]!;
      const places = mates.flatMap(({ node }) => cone.get(node)?.[side] ?? []);
      const x = side === "past" ? Math.max(...places) : Math.min(...places);
      const isInSight = side === "past" ? x > layout.gutter : x < last;
      return {
        y,
        top,
        bottom,
        half: bandHalfOf(picture),
        x: isInSight ? clamp(x, layout.gutter, last) : null,
      };
    });
    return coneAreas(lanes, side === "past" ? layout.gutter : last, radius * 2);
  };
  return { past: areasOf("past"), future: areasOf("future") };
}

export function paintCone({ ctx, tokens }: Picture, cone: Cone): void {
  for (const side of coneSides) {
    ctx.fillStyle = side === "past" ? tokens.accentSoft : tokens.futureSoft;
    setStroke(ctx, side === "past" ? tokens.accent : tokens.future, 1);
    for (const area of cone[side]) {
      ctx.beginPath();
      tracePath(ctx, area);
      ctx.globalAlpha = coneOpacity;
      ctx.fill();
      ctx.globalAlpha = 0.5;
      ctx.stroke();
    }
  }
  ctx.globalAlpha = 1;
}

/** Writes "past" and "future" into their areas. `taken`: the texts that are written already. */
export function paintConeNames(picture: Picture, cone: Cone, taken: readonly TextBox[]): void {
  const { ctx, layout, tokens } = picture;
  const height = tokens.size * 1.25;
  setFont(ctx, `650 ${tokens.size}px ${tokens.font}`);
  for (const side of coneSides) {
    const { width } = ctx.measureText(side);
    const places = conePlaces(cone[side], side, width, height).filter(([, top]) => top >= layout.top);
    const place =
      places.find(([left, top]) =>
        taken.every(
          (box) =>
            box.right < left || box.left > left + width || Math.abs(box.y - top - height / 2) > tokens.size,
        ),
      ) ?? places[0];
    if (place === undefined) continue;
    prepareHalo(picture);
    ctx.strokeStyle = side === "past" ? tokens.accentSoft : tokens.futureSoft;
    ctx.strokeText(side, place[0], place[1] + height / 2);
    ctx.fillStyle = side === "past" ? tokens.accent : tokens.future;
    ctx.fillText(side, place[0], place[1] + height / 2);
  }
}
