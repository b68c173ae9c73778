/** Paints lanes with too many events for marks, and the parts whose events are not in the page, as columns. */
import { type EventOperation, operations } from "../../../shared/events/event.ts";
import { mixOf } from "../clusters.ts";
import type { Row } from "../lanes/layout.ts";
import { type DensityColumn, paintUnread, unreadColumns } from "./paint-unread.ts";
import { pxAt } from "../navigation/view.ts";
import type { Picture } from "./picture.ts";

interface Strip {
  readonly row: Row;
  readonly columns: readonly DensityColumn[];
  /** The position in px from which those of the columns count. */
  readonly left: number;
  readonly alpha: number;
}

export function paintUnreadParts(picture: Picture): void {
  const { layout, tokens, unread } = picture;
  for (const { from, to } of unread.parts) {
    const left = Math.max(layout.gutter, pxAt(picture, from));
    const right = Math.min(layout.width, pxAt(picture, to));
    paintUnread(picture, { left, right, top: layout.top - tokens.size * 0.5, bottom: layout.height });
  }
}

/** All columns have one scale, so that a busy lane looks busier than a quiet one. */
export function paintColumns(picture: Picture, dimmed: number): void {
  const { ctx, layout, scene, tracks, unread, view } = picture;
  const strips: Strip[] = layout.rows.map((row) => ({
    row,
    columns: unreadColumns(unread, tracks, [row.node], view, layout.width - layout.gutter, scene.columnPx),
    left: layout.gutter,
    alpha: 0.5,
  }));
  for (const { row, track, columns } of scene.columns) {
    const bounds = scene.cone?.get(row.node);
    const [full, concurrent]: [DensityColumn[], DensityColumn[]] = [[], []];
    for (const { x, start, end } of columns) {
      const isOutside =
        scene.cone !== null && x > (bounds?.past ?? -Infinity) && x < (bounds?.future ?? Infinity);
      (isOutside ? concurrent : full).push({ x, total: end - start, mix: mixOf(track, start, end) });
    }
    strips.push(
      { row, columns: full, left: 0, alpha: 1 },
      { row, columns: concurrent, left: 0, alpha: dimmed },
    );
  }
  let most = 1;
  for (const { columns } of strips) for (const { total } of columns) most = Math.max(most, total);
  // Setting a colour costs more than painting a column, so each is set once for a strip.
  for (const strip of strips) for (const op of operations) paintShares(picture, strip, op, most);
  ctx.globalAlpha = 1;
}

/**
 * Paints the share of one operation in each column. A column with four times as many events is about twice as high, so that
 * single events stay visible beside bursts.
 */
function paintShares(
  { ctx, scene, tokens }: Picture,
  strip: Strip,
  wanted: EventOperation,
  most: number,
): void {
  const { row, columns, left, alpha } = strip;
  const room = (row.stripeTop - row.top) * 0.85;
  if (!columns.some(({ mix }) => mix.some((share) => share[0] === wanted))) return;
  ctx.fillStyle = tokens[wanted];
  ctx.globalAlpha = alpha;
  for (const { x, total, mix } of columns) {
    const height = Math.min(4, room) + Math.sqrt(total / most) * Math.max(0, room - 4);
    let y = row.y - height / 2;
    for (const share of mix) {
      const top = Math.round(y);
      y += (share[1] / total) * height;
      if (share[0] !== wanted || Math.round(y) === top) continue;
      // Whole pixels are painted several times faster.
      ctx.fillRect(Math.round(left + x), top, scene.columnPx - 1, Math.round(y) - top);
    }
  }
}
