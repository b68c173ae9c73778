/** The common axis of two runs: what happens in both at the same time stands at the same place. */
import type { Both } from "../../../trace/compare/comparison.ts";
import type { Column, Story } from "../../story/types.ts";
import { onBoth } from "./runs.ts";

/** From a place of a story to one of the common axis. */
export type Placing = (x: number) => number;

/** Less than the shortest delay of a what-if. A message that the lesson holds arrives a little later in a changed run. */
const sameMs = 50;

/** Ids differ behind the first difference, so a column is known by what happens there, and an arrival by its send. */
function keyOf({ markOf, arrows }: Story, { id, at }: Column): string {
  const mark = markOf.get(id);
  const first = mark?.events[0];
  return [
    arrows.find(({ to }) => to === mark)?.from.lead.at ?? at,
    first?.node,
    first?.name,
    first?.peer,
  ].join();
}

/** The places of the columns that both stories have, as far as they have them in the same order. */
function pairsOf({ left, right }: Both<Story>): Both<number>[] {
  const byKey = Map.groupBy(right.columns, (column) => keyOf(right, column));
  const pairs: Both<number>[] = [];
  for (const column of left.columns) {
    const same = byKey
      .get(keyOf(left, column))
      ?.find(({ x, at }) => x > (pairs.at(-1)?.right ?? -Infinity) && Math.abs(at - column.at) < sameMs);
    if (same !== undefined) pairs.push({ left: column.x, right: same.x });
  }
  return pairs;
}

/**
 * Between two common columns, both runs get the room of the one that needs more. `tie`: two more places that are to
 * stand above each other, if the order of the common columns allows it.
 */
export function commonAxis(stories: Both<Story>, tie?: Both<number>): Both<Placing> {
  const pairs = pairsOf(stories);
  if (tie !== undefined && pairs.every(({ left, right }) => (left - tie.left) * (right - tie.right) > 0))
    pairs.push(tie);
  const knots = [{ left: -1, right: -1, common: -1 }];
  for (const { left, right } of pairs.sort((a, b) => a.left - b.left)) {
    const last = knots.at(-1)!;
    knots.push({ left, right, common: last.common + Math.max(left - last.left, right - last.right) });
  }
  return onBoth((side) => (x) => {
    const before = knots.findLast((knot) => knot[side] <= x);
    if (before === undefined) return x;
    const after = knots.find((knot) => knot[side] > x);
    const scale = after === undefined ? 1 : (after.common - before.common) / (after[side] - before[side]);
    return before.common + (x - before[side]) * scale;
  });
}
