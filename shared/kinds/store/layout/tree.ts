/** The layout of a Merkle tree, for slides and exports: below each opened branch, a fan of its children. */
import type { Box, Point } from "../../../pictures/drawing/shapes.ts";
import { spread } from "../../../pictures/drawing/spread.ts";

export interface TreeLevel {
  /** For each tree node, the index of its parent in the level above. Ascending. Without one, it hangs in the middle. */
  readonly parents: readonly number[];
  readonly pitchMax: number;
}

interface TreeRow {
  readonly y: number;
  readonly xs: readonly number[];
  /** Where each fan hangs. Empty for the root. */
  readonly parents: readonly Point[];
  /** The distance between two siblings. */
  readonly pitch: number;
}

/** `step`: the distance between two rows. `fanGap`: the room between two fans, in pitches. */
export function layOutTree(
  levels: readonly TreeLevel[],
  { left, right, top }: Omit<Box, "bottom">,
  step: number,
  fanGap = 0,
): TreeRow[] {
  const rows: TreeRow[] = [];
  for (const { parents, pitchMax } of levels) {
    const fans = [...Map.groupBy(parents, (parent) => parent)];
    const pitch = Math.min(pitchMax, (right - left) / (parents.length + fans.length * fanGap));
    const above = rows.at(-1);
    const wanted = fans.map(([parent]) => above?.xs[parent] ?? (left + right) / 2);
    const widths = fans.map(([, { length }]) => (length + fanGap) * pitch);
    const middles = spread(wanted, widths, left, right);
    const xs = fans.flatMap(([, children], fan) =>
      children.map((_, at) => middles[fan]! + (at - (children.length - 1) / 2) * pitch),
    );
    rows.push({
      y: top + rows.length * step,
      xs,
      parents: above ? wanted.map((x) => [x, above.y]) : [],
      pitch,
    });
  }
  return rows;
}
