/** The whole session in one strip: the number of events over time, faults, search results and the part in view. */
import { columnPx } from "../clusters.ts";
import { fillRect, hatch, type Pen, setStroke } from "../paint/canvas.ts";
import { pxOf, spanOf } from "./view.ts";
import { type Band, faultEndOf } from "../../../shared/trace/faults/bands.ts";
import { operations } from "../../../shared/events/event.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import { failuresIn } from "../../../shared/trace/imported/highlights.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { paintCrosses } from "../paint/paint-failures.ts";
import { type DensityColumn, paintUnread, type Unread, unreadColumns } from "../paint/paint-unread.ts";
import type { Tracks } from "../lanes/tracks.ts";
import type { View } from "../types.ts";
import { paintBookmark } from "../paint/paint-notes.ts";

export interface MinimapPicture extends Pen {
  readonly width: number;
  readonly height: number;
  readonly eventLog: EventLog;
  readonly tracks: Tracks;
  readonly bands: readonly Band[];
  readonly matches: ReadonlySet<number>;
  readonly unread: Unread;
  /** The places of notes and bookmarks on the axis. */
  readonly notes: readonly number[];
  /** The present. Nothing after it is drawn. */
  readonly now: TimeMs;
  /** The whole axis, and the part in view. */
  readonly whole: View;
  readonly view: View;
}

/** The number of events in each column of the strip, over all lanes. */
export function densityOf(tracks: Tracks, whole: View, width: number): readonly DensityColumn[] {
  const columns: DensityColumn[] = [];
  const step = (spanOf(whole) / width) * columnPx;
  const all = [...tracks.all()];
  const ops = operations.filter((op) => all.some((track) => track.countOf(op, 0, track.shown) > 0));
  const count = Math.ceil(width / columnPx);
  const counts = ops.map(() => new Int32Array(count));
  for (const track of all)
    for (let column = 0, start = track.indexAt(whole.from); column < count && start < track.shown; column++) {
      const to = whole.from + (column + 1) * step;
      if (track.xs[start]! >= to) continue;
      const end = track.indexAt(to);
      for (let op = 0; op < ops.length; op++) counts[op]![column]! += track.countOf(ops[op]!, start, end);
      start = end;
    }
  for (let column = 0; column < count; column++) {
    const mix = ops
      .map((op, index) => [op, counts[index]![column]!] as const)
      .filter((share) => share[1] > 0);
    const total = mix.reduce((sum, share) => sum + share[1], 0);
    if (total > 0) columns.push({ x: column * columnPx, total, mix });
  }
  return columns;
}

/** While events arrive or the cursor moves, the backdrop is painted again only this often. */
const backdropMs = 500;

/** Keeps the backdrop of the strip on a canvas of its own, so that moving the view costs next to nothing. */
export class Minimap {
  readonly #backdrop = document.createElement("canvas");
  #paintedAt = Number.NEGATIVE_INFINITY;
  /** True when something besides the view has changed since the backdrop was painted. */
  isStale = true;

  paint(picture: MinimapPicture, time: number, isMoving: boolean): void {
    const { ctx, width, height } = picture;
    if (!isMoving || (this.isStale && time - this.#paintedAt >= backdropMs)) {
      [this.#backdrop.width, this.#backdrop.height] = [ctx.canvas.width, ctx.canvas.height];
      const own = this.#backdrop.getContext("2d")!;
      own.setTransform(ctx.getTransform());
      paintBackdrop({ ...picture, ctx: own });
      [this.isStale, this.#paintedAt] = [false, time];
    }
    ctx.drawImage(this.#backdrop, 0, 0, width, height);
    paintViewport(picture);
    const { notes, tokens, whole } = picture;
    ctx.fillStyle = tokens.warning;
    for (const place of notes) paintBookmark(ctx, pxOf(whole, width, place), 0, tokens.size * 0.85);
  }
}

function paintBackdrop(picture: MinimapPicture): void {
  const { ctx, width, height, tokens, tracks, unread, whole } = picture;
  fillRect(ctx, tokens.surface2, [0, 0, width, height]);
  const bandTop = height - Math.max(5, tokens.size * 0.5);
  const px = (place: number) => pxOf(whole, width, place);
  for (const { from, to } of unread.parts)
    paintUnread(picture, { left: px(from), right: Math.min(width, px(to)), top: 0, bottom: height });
  paintFaults(picture, bandTop);
  const nodes = picture.eventLog.lanes;
  const columns = [...densityOf(tracks, whole, width), ...unreadColumns(unread, tracks, nodes, whole, width)];
  const most = Math.max(1, ...columns.map((column) => column.total));
  const room = bandTop - 5;
  for (const column of columns) {
    const top = Math.max(1.5, Math.sqrt(column.total / most) * room);
    let y = bandTop - 1;
    for (const [op, count] of column.mix) {
      const part = (count / column.total) * top;
      const alpha = op === "internal" || op === "membership" ? 0.45 : 0.85;
      y -= part;
      fillRect(ctx, tokens[op], [column.x, y, columnPx - 0.6, part], alpha);
    }
  }
  paintMatches(picture);
  const failures = failuresIn(picture.eventLog).filter(({ at }) => at <= picture.now);
  const points = failures.map((event) => [px(tracks.xOf(event)), height / 2] as const);
  paintCrosses(picture, points, tokens.size * 0.32);
}

/** Paints partitions over the full height, and faults of single nodes as marks at the bottom. */
function paintFaults(
  { bands, ctx, height, eventLog, now, tokens, tracks, whole, width }: MinimapPicture,
  top: number,
): void {
  const [lane] = eventLog.lanes;
  for (const band of bands) {
    const node = "node" in band ? band.node : lane;
    if (node === undefined) continue;
    const px = (at: number) => pxOf(whole, width, tracks.xOfTime(node, at));
    const left = px(band.from);
    const right = Math.max(left + 2, px(faultEndOf(band) ?? now));
    if (band.kind === "partition") {
      fillRect(ctx, tokens.cut, [left, 0, right - left, height], 0.2);
      fillRect(ctx, tokens.cut, [left, 0, right - left, 3], 0.8);
    } else if (band.kind === "gap") {
      setStroke(ctx, tokens.text3, 1);
      ctx.globalAlpha = 0.4;
      hatch(ctx, [left, 0, right - left, height], left - height, 6);
      ctx.globalAlpha = 1;
    } else {
      const usual = band.kind === "restart" && band.clock === "restored" ? tokens.ok : tokens.warning;
      const colour = band.kind === "down" ? tokens.dead : band.kind === "paused" ? tokens.suspect : usual;
      fillRect(ctx, colour, [left, top, right - left, height - top], 0.85);
    }
  }
}

function paintMatches(picture: MinimapPicture): void {
  const { ctx, eventLog, matches, now, tokens, tracks, whole, width } = picture;
  ctx.fillStyle = tokens.accent;
  const painted = new Set<number>();
  for (const id of matches) {
    const event = eventLog.event(id);
    if (event === undefined || event.at > now) continue;
    const x = Math.round(
      pxOf(whole, width, tracks.axis === 1 ? tracks.scale.placeOf(event.at) : tracks.xOf(event)),
    );
    if (painted.size < painted.add(x).size) ctx.fillRect(x - 1, 0, 2, 6);
  }
}

function paintViewport({ ctx, height, tokens, view, whole, width }: MinimapPicture): void {
  const left = Math.max(0, pxOf(whole, width, view.from));
  const right = Math.min(width, Math.max(left + 6, pxOf(whole, width, view.to)));
  fillRect(ctx, tokens.bg, [0, 0, left, height], 0.55);
  fillRect(ctx, tokens.bg, [right, 0, width - right, height], 0.55);
  setStroke(ctx, tokens.accent, tokens.stroke);
  ctx.strokeRect(left + 0.75, 0.75, Math.max(4, right - left - 1.5), height - 1.5);
}
