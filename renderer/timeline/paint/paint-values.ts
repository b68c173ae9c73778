/** Paints the values that each node holds as bands on its lane, as the story does. */
import { lowerBound } from "../../../shared/trace/event-log.ts";
import { bandText } from "../../../shared/pictures/story/lanes.ts";
import type { Value } from "../../../shared/pictures/story/types.ts";
import { fillRect, setFont } from "./canvas.ts";
import { pxOfTime } from "./paint-lanes.ts";
import type { Row } from "../lanes/layout.ts";
import type { Picture } from "./picture.ts";

export const bandHalfOf = ({ radius }: Pick<Picture, "radius">): number => radius * 1.4;

interface ValueStripe {
  readonly row: Row;
  readonly value: Value;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly height: number;
}

/** The stripes in view. A histogram would cover them, so a dense picture has none. */
export function valueStripesIn(picture: Picture): ValueStripe[] {
  const { followed, layout, now, scene, tokens, tracks, view } = picture;
  if (followed === null || scene.isDense) return [];
  const [first, last] = [tracks.timeAt(view.from), Math.min(now, tracks.timeAt(view.to))];
  return layout.rows.flatMap((row) => {
    const lines = row.group?.collapsed === true ? [] : (followed.bands.get(row.node) ?? []);
    const seen = lines.map((bands) =>
      bands.slice(
        lowerBound(bands, ({ to }) => to !== null && to < first),
        lowerBound(bands, ({ from }) => from <= last),
      ),
    );
    const counts = seen.map((bands) => Math.max(0, ...bands.map(({ values }) => values.length)));
    const count = counts.reduce((sum, each) => sum + each, 0);
    const whole = Math.min(
      Math.max(bandHalfOf(picture) * 2, count * tokens.size * 1.05),
      Math.max(bandHalfOf(picture) * 2, (row.stripeTop - row.top) * 0.55),
    );
    let y = row.y - whole / 2;
    return seen.flatMap((bands, line) => {
      const [top, room] = [y, (whole * counts[line]!) / count];
      y += room;
      return bands.flatMap(({ from, to, values }) => {
        const left = Math.max(layout.gutter, pxOfTime(picture, row.node, from));
        const right = Math.min(layout.width, pxOfTime(picture, row.node, Math.min(now, to ?? now)));
        const height = room / values.length;
        return right > left
          ? values.map((value, index) => ({ row, value, left, right, top: top + index * height, height }))
          : [];
      });
    });
  });
}

export function paintValues({ ctx, tokens }: Picture, stripes: readonly ValueStripe[]): void {
  for (const { value, left, right, top, height } of stripes)
    fillRect(ctx, tokens.softValues[value.tone], [left, top, Math.max(1, right - left - 1), height]);
}

/** Writes each value into the last free part of its stripe that is wide enough. */
export function paintValueNames(picture: Picture, stripes: readonly ValueStripe[]): void {
  const { ctx, radius, scene, tokens } = picture;
  if (!scene.hasLabels) return;
  const gap = radius * 2.4;
  for (const { row, value, left, right, top, height } of stripes) {
    if (height < tokens.size * 0.75 || right - left < gap * 2) continue;
    setFont(ctx, `650 ${Math.min(tokens.size * 0.9, height * 0.95)}px ${tokens.font}`);
    const { width } = ctx.measureText(bandText(value));
    const marks = scene.marks.filter((mark) => mark.row === row && mark.x2 >= left && mark.x1 <= right);
    const x = [right - radius, ...marks.toReversed().map(({ x1 }) => x1 - gap)]
      .map((end) => end - width)
      .find(
        (start) => start > left && marks.every(({ x1, x2 }) => x2 + gap < start || x1 - gap >= start + width),
      );
    if (x === undefined) continue;
    ctx.fillStyle = tokens.values[value.tone];
    ctx.fillText(bandText(value), x, top + height / 2);
  }
}
