/** Paints the faults that one node has for a while, such as a slow disk or a blocked link, as a strip along its lane. */
import { faultsDuring, spansOf } from "../../../shared/trace/faults.ts";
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
  const periods = faultsDuring(eventLog, tracks.timeAt(view.from), Math.min(now, tracks.timeAt(view.to)));
  const spans = spansOf(periods, ({ ofNodes }) =>
    [...Map.groupBy(ofNodes, ({ node }) => node)].map(([node, faults]) => {
      const text = faults.map(({ part, label }) => `${part}: ${label}`).join(" · ");
      return [`${node} ${text}`, { row: layout.byNode.get(node), text }];
    }),
  );
  return spans.flatMap(({ item: { row, text }, begin, end }) => {
    if (row?.isInSight !== true) return [];
    const left = Math.max(layout.gutter, pxOfTime(picture, row.node, begin.at));
    const right = Math.min(layout.width, pxOfTime(picture, row.node, end?.at ?? null));
    return right > left ? { row, text, left, right } : [];
  });
}

/** Their words are placed with the other labels. */
export function paintFaultStrips({ ctx, radius, tokens }: Picture, strips: readonly FaultStrip[]): void {
  for (const { row, left, right } of strips)
    fillRect(ctx, tokens.cut, [left, row.y - radius, right - left, radius * 2], 0.14);
}
