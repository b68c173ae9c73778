/** Paints cuts, such as those of cluster snapshots: a line that crosses every lane where that node cut. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { Cut } from "../../../shared/trace/reader.ts";
import { pxAt } from "../navigation/view.ts";
import type { Picture } from "./picture.ts";
import { readerOf } from "../../../shared/kinds/readers.ts";

interface Crossing {
  readonly x: number;
  readonly y: number;
  /** False when the lane above has no cut, so that the line has a gap there. */
  readonly isJoined: boolean;
}

export function paintCuts(picture: Picture): void {
  const { ctx, eventLog, layout, tokens } = picture;
  const reach = layout.lane * 0.3;
  ctx.save();
  ctx.strokeStyle = ctx.fillStyle = tokens.accent;
  ctx.lineWidth = tokens.stroke * 1.8;
  ctx.lineJoin = "round";
  ctx.font = `650 ${tokens.size * 0.9}px ${tokens.font}`;
  ctx.textAlign = "left";
  ctx.textBaseline = "top";
  let free = layout.gutter;
  for (const cut of readerOf(eventLog).cuts(eventLog)) {
    const crossings = crossingsOf(picture, cut);
    ctx.beginPath();
    for (const [index, { x, y, isJoined }] of crossings.entries()) {
      if (!isJoined) ctx.moveTo(x, y - reach);
      ctx.lineTo(x, y);
      if (crossings[index + 1]?.isJoined !== true) ctx.lineTo(x, y + reach);
    }
    ctx.stroke();
    const named = crossings.find(({ x }) => x >= free && x < layout.width);
    if (named === undefined) continue;
    const { width } = ctx.measureText(cut.text);
    const left = Math.min(named.x + tokens.size * 0.4, layout.width - width);
    ctx.fillText(cut.text, left, Math.max(layout.top, named.y - reach - tokens.size * 0.6));
    free = left + width;
  }
  ctx.restore();
}

function crossingsOf(picture: Picture, cut: Cut): Crossing[] {
  const { layout, now } = picture;
  const events = layout.rows
    .map(({ node }) => cut.events.get(node))
    .map((event) => (event && event.at <= now ? event : null));
  return events.flatMap((event, index) =>
    event === null
      ? []
      : { x: placeOf(picture, cut, event), y: layout.rows[index]!.y, isJoined: Boolean(events[index - 1]) },
  );
}

/** A cut that a message caused passes just left of its mark, so that the message is seen to arrive after the cut. */
function placeOf({ layout, radius, scene, tracks, view }: Picture, cut: Cut, event: RecordedEvent): number {
  const x = pxAt({ layout, view }, tracks.xOf(event));
  if (x < layout.gutter || x > layout.width) return x;
  const mark = scene.marks.find(({ track, start }) => track.events[start] === event);
  if (mark === undefined) return x;
  return cut.precedesMessage(event) ? mark.x1 - radius * 1.6 : mark.x1;
}
