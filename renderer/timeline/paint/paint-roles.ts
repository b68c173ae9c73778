/** Paints the roles of a node, such as leader or candidate, as ribbons along its lane. */
import type { Row } from "../lanes/layout.ts";
import { strokeLine } from "./canvas.ts";
import { pxOfTime } from "./paint-lanes.ts";
import type { Picture } from "./picture.ts";
import { styleOf } from "../../../shared/kinds/stories.ts";
import { bandHalfOf } from "./paint-values.ts";
import { readerOf } from "../../../shared/kinds/readers.ts";

interface Ribbon {
  readonly left: number;
  readonly right: number;
  readonly isLeader: boolean;
  readonly isRivalled: boolean;
  readonly text: string;
}

/** The ribbons of a lane that are in view. Those of a leader come first, so that their words get room. */
export function ribbonsIn(picture: Picture, { node }: Row): Ribbon[] {
  const { eventLog, layout, now } = picture;
  const ribbons = readerOf(eventLog)
    .roles(eventLog, node)
    .flatMap(({ text, isLeader, isRivalled = false, from, to }) => {
      if (from > now) return [];
      const left = Math.max(layout.gutter - 4, pxOfTime(picture, node, from));
      const right = Math.min(layout.width + 4, pxOfTime(picture, node, Math.min(now, to ?? now)));
      return right > left ? { left, right, isLeader, isRivalled, text } : [];
    });
  return ribbons.sort((a, b) => Number(b.isLeader) - Number(a.isLeader));
}

/**
 * A leader's ribbon is filled, and any other is dashed. As in the story, it is a strip under the lane where the lane has
 * values. Its words are placed with the other labels.
 */
export function paintRoles(picture: Picture): void {
  const { ctx, eventLog, layout, radius, tokens } = picture;
  const isStrip = styleOf(eventLog).look.bands === "copies";
  ctx.lineWidth = tokens.stroke * 0.7;
  for (const row of layout.rows) {
    for (const { left, right, isLeader, isRivalled } of ribbonsIn(picture, row)) {
      ctx.fillStyle = ctx.strokeStyle = isRivalled ? tokens.danger : tokens.consensus;
      ctx.setLineDash(isLeader ? [] : [4, 3]);
      if (isStrip) {
        const y = row.y + bandHalfOf(picture) + radius * 0.3;
        ctx.lineWidth = isLeader ? radius * 0.6 : tokens.stroke;
        strokeLine(ctx, left, y, right, y);
        continue;
      }
      ctx.beginPath();
      ctx.rect(left, row.y - radius * 1.3, right - left, radius * 2.6);
      ctx.globalAlpha = 0.24;
      if (isLeader) ctx.fill();
      ctx.globalAlpha = 1;
      ctx.stroke();
    }
  }
  ctx.setLineDash([]);
}
