/** Paints the faults that one node has for a while, such as a slow disk or a blocked link, as a dotted line under its lane. */
import { faultIntervals } from "../../../shared/trace/faults/intervals.ts";
import { nodeFaultSpans } from "../../../shared/trace/faults/in-force.ts";
import type { Row } from "../lanes/layout.ts";
import { setStroke, strokeLine } from "./canvas.ts";
import { pxOfTime } from "./paint-lanes.ts";
import type { Picture } from "./picture.ts";

export interface FaultStrip {
  readonly row: Row;
  readonly text: string;
  readonly tone: "cut" | "warning";
  readonly left: number;
  readonly right: number;
}

/** The strips in view. One that began earlier begins at the left edge, so that its words stay in sight. */
export function faultStripsOf(picture: Picture): readonly FaultStrip[] {
  const { eventLog, layout, now, tracks, view } = picture;
  const from = tracks.timeAt(view.from);
  const to = Math.min(now, tracks.timeAt(view.to));
  return nodeFaultSpans(faultIntervals(eventLog)).flatMap(
    ({ item: { node, text, isBlocked }, begin, end }) => {
      const row = layout.byNode.get(node);
      const endsAt = end?.at ?? Infinity;
      if (row?.isInSight !== true || begin.at > to || endsAt <= from) return [];
      const left = Math.max(layout.gutter, pxOfTime(picture, row.node, begin.at));
      const right = Math.min(layout.width, pxOfTime(picture, row.node, endsAt > to ? null : endsAt));
      return right > left ? { row, text, left, right, tone: isBlocked ? "cut" : "warning" } : [];
    },
  );
}

/** Their words are placed with the other labels. */
export function paintFaultStrips({ ctx, radius, tokens }: Picture, strips: readonly FaultStrip[]): void {
  ctx.setLineDash([tokens.stroke * 1.2, tokens.size * 0.25]);
  for (const { row, left, right, tone } of strips) {
    setStroke(ctx, tokens[tone], tokens.stroke * 1.2);
    strokeLine(ctx, left, row.y + radius * 2.3, right, row.y + radius * 2.3);
  }
  ctx.setLineDash([]);
}
