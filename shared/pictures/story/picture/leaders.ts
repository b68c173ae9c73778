/** Leader lines: finds the free room that is nearest to a point, for a label that has none beside it. */
import {
  around,
  type Box,
  clamp,
  contains,
  crosses,
  overlaps,
  type Point,
  type Segment,
} from "../../drawing/shapes.ts";

interface Surroundings {
  readonly bounds: Box;
  readonly taken: readonly Box[];
  readonly fences: readonly Box[];
  /** The other labels and their leader lines. The new ones keep clear of them where they can. */
  readonly texts: readonly Box[];
  readonly leaders: readonly Segment[];
  /** True when they must. */
  readonly needsClearLeaders?: boolean;
}

/** In multiples of the font size: the longest leader line, and how much longer one gets to go around a text. */
const lengths = { most: 28, detour: 8 };

const slants = [2, 4, 7];

/** The nearest free room is in line with the anchor or touches something, so mainly such places are tried. */
export function nearestRoom(
  anchor: Point,
  [width, height]: readonly [number, number],
  em: number,
  { bounds, taken, fences, texts, leaders, needsClearLeaders = false }: Surroundings,
): { readonly box: Box; readonly leader: Segment } | null {
  const [[x, y], reach] = [anchor, around(anchor, lengths.most * em + width)];
  const near = [around(anchor, em * 0.6), ...taken.filter((box) => overlaps(box, reach))];
  const tops = [
    y - height / 2,
    ...near.flatMap(({ top, bottom }) => [Math.floor(top - height), Math.ceil(bottom)]),
  ];
  const riseOf = (top: number) => Math.abs(clamp(y, top, top + height) - y);
  let [best, least]: [{ box: Box; leader: Segment } | null, number] = [null, lengths.most * em];
  for (const top of [...new Set(tops)].sort((a, b) => riseOf(a) - riseOf(b))) {
    if (riseOf(top) >= least) break;
    const level = near.filter((box) => box.top < top + height && top < box.bottom);
    const centred = clamp(x - width / 2, bounds.left + 2, bounds.right - width - 2);
    // A slanted line may pass the words that stand right above or below the anchor.
    const aside = needsClearLeaders
      ? slants.flatMap((slant) => [x + slant * em, x - slant * em - width])
      : [];
    for (const left of [
      centred,
      ...aside,
      ...level.flatMap((box) => [box.right + 2, box.left - width - 2]),
    ]) {
      const box = { left, top, right: left + width, bottom: top + height };
      const leader: Segment = [[clamp(x, left, box.right), clamp(y, top, box.bottom)], anchor];
      const length = Math.hypot(leader[0][0] - x, leader[0][1] - y);
      if (length >= least || !contains(bounds, box) || level.some((other) => overlaps(box, other))) continue;
      if (fences.some((fence) => crosses(leader, fence))) continue;
      const crossings =
        texts.filter((text) => crosses(leader, text)).length +
        leaders.filter((other) => crosses(other, box)).length;
      if (crossings > 0 && needsClearLeaders) continue;
      const cost = length + Math.min(1, crossings) * lengths.detour * em;
      if (cost < least) [best, least] = [{ box, leader }, cost];
    }
  }
  return best;
}
