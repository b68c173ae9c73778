/** Paints the faults that one node has for a while, such as a slow disk or a blocked link, as a strip along its lane. */
import { faultsDuring } from "../../../shared/trace/faults.ts";
import type { Row } from "../lanes/layout.ts";
import { fillRect } from "./canvas.ts";
import { pxOfTime } from "./paint-lanes.ts";
import type { Picture } from "./picture.ts";

export interface FaultStrip {
  readonly row: Row;
  readonly text: string;
  readonly left: number;
  right: number;
}

/** The strips in view. One that began earlier begins at the left edge, so that its words stay in sight. */
export function faultStripsOf(picture: Picture): readonly FaultStrip[] {
  const { eventLog, layout, now, tracks, view } = picture;
  const periods = faultsDuring(eventLog, tracks.timeAt(view.from), Math.min(now, tracks.timeAt(view.to)));
  const strips: FaultStrip[] = [];
  let open = new Map<string, FaultStrip>();
  for (const [index, { from, ofNodes }] of periods.entries()) {
    const lasting = new Map<string, FaultStrip>();
    for (const [node, faults] of Map.groupBy(ofNodes, (fault) => fault.node)) {
      const row = layout.byNode.get(node);
      if (row?.isInSight !== true) continue;
      const text = faults.map(({ part, label }) => `${part}: ${label}`).join(" · ");
      const left = Math.max(layout.gutter, pxOfTime(picture, row.node, from.at));
      const right = Math.min(layout.width, pxOfTime(picture, row.node, periods[index + 1]?.from.at ?? null));
      let strip = open.get(node);
      if (strip?.text === text) strip.right = right;
      else strips.push((strip = { row, text, left, right }));
      lasting.set(node, strip);
    }
    open = lasting;
  }
  return strips.filter(({ left, right }) => right > left);
}

/** Their words are placed with the other labels. */
export function paintFaultStrips({ ctx, radius, tokens }: Picture, strips: readonly FaultStrip[]): void {
  for (const { row, left, right } of strips)
    fillRect(ctx, tokens.cut, [left, row.y - radius, right - left, radius * 2], 0.14);
}
