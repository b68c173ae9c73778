/** Paints the faults that one node has for a while, such as a slow disk or a blocked link, as a strip along its lane. */
import { faultIntervals } from "../../../shared/trace/faults/intervals.ts";
import { nodeFaultSpans } from "../../../shared/trace/faults/in-force.ts";
import type { Row } from "../lanes/layout.ts";
import { fillRect } from "./canvas.ts";
import { pxOfTime } from "./paint-lanes.ts";
import type { Picture } from "./picture.ts";

export interface FaultStrip {
  readonly row: Row;
  readonly text: string;
  readonly left: number;
  readonly right: number;
}

/** The strips in view. One that began earlier begins at the left edge, so that its words stay in sight. */
export function faultStripsOf(picture: Picture): readonly FaultStrip[] {
  const { eventLog, layout, now, tracks, view } = picture;
  const from = tracks.timeAt(view.from);
  const to = Math.min(now, tracks.timeAt(view.to));
  return nodeFaultSpans(faultIntervals(eventLog)).flatMap(({ item: { node, text }, begin, end }) => {
    const row = layout.byNode.get(node);
    const endsAt = end?.at ?? Infinity;
    if (row?.isInSight !== true || begin.at > to || endsAt <= from) return [];
    const left = Math.max(layout.gutter, pxOfTime(picture, row.node, begin.at));
    const right = Math.min(layout.width, pxOfTime(picture, row.node, endsAt > to ? null : endsAt));
    return right > left ? { row, text, left, right } : [];
  });
}

/** Their words are placed with the other labels. */
export function paintFaultStrips({ ctx, radius, tokens }: Picture, strips: readonly FaultStrip[]): void {
  for (const { row, left, right } of strips)
    fillRect(ctx, tokens.cut, [left, row.y - radius, right - left, radius * 2], 0.14);
}
