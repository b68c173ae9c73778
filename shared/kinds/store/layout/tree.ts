/** The layout of a Merkle tree, for slides and exports: below each opened branch, a fan of its children. */
import type { Box, Point } from "../../../pictures/drawing/shapes.ts";
import { spread } from "../../../pictures/drawing/spread.ts";

export interface TreeLevel {
  /** For each tree node, the index of its parent in the level above. Ascending. Without one, it hangs in the middle. */
  readonly parents: readonly number[];
  readonly pitchMax: number;
  /** For each tree node, the width that it must have. Those without one share the rest of the row. */
  readonly widths?: readonly (number | undefined)[];
}

interface TreeRow {
  readonly y: number;
  readonly xs: readonly number[];
  /** Where each fan hangs. Empty for the root. */
  readonly parents: readonly Point[];
  /** The distance between two siblings that have no width of their own. */
  readonly pitch: number;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);

/** `step`: the distance between two rows. `fanGap`: the room between two fans, in pitches. */
export function layOutTree(
  levels: readonly TreeLevel[],
  { left, right, top }: Omit<Box, "bottom">,
  step: number,
  fanGap = 0,
): TreeRow[] {
  const rows: TreeRow[] = [];
  for (const { parents, pitchMax, widths = [] } of levels) {
    const fans = [...Map.groupBy(parents.keys(), (index) => parents[index]!)];
    const fixed = widths.filter((width) => width !== undefined);
    const shares = parents.length - fixed.length + fans.length * fanGap;
    const pitch = Math.min(pitchMax, (right - left - sum(fixed)) / (shares || 1));
    const above = rows.at(-1);
    const wanted = fans.map(([parent]) => above?.xs[parent] ?? (left + right) / 2);
    const inFans = fans.map(([, children]) => children.map((index) => widths[index] ?? pitch));
    const fanWidths = inFans.map((each) => sum(each) + fanGap * pitch);
    const middles = spread(wanted, fanWidths, left, right);
    const xs = inFans.flatMap((each, fan) => {
      let edge = middles[fan]! - sum(each) / 2;
      return each.map((width) => (edge += width) - width / 2);
    });
    rows.push({
      y: top + rows.length * step,
      xs,
      parents: above ? wanted.map((x) => [x, above.y]) : [],
      pitch,
    });
  }
  return rows;
}
