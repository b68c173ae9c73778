/** Unbiased random choices from the replica's only random source. */
import type { Random } from "../../../random.ts";

const indexBelow = (bound: number, random: Random) => Math.floor(random() * bound);

/** Shuffles in place (Fisher and Yates): every order is equally likely. */
export function shuffle(items: unknown[], random: Random): void {
  for (let last = items.length - 1; last > 0; last -= 1) {
    const other = indexBelow(last + 1, random);
    [items[last], items[other]] = [items[other], items[last]];
  }
}

/**
 * Returns up to `count` distinct items that are `wanted`; every such set is equally likely. It draws without
 * replacement until enough are found or all were seen, so it never misses the only candidate of a small cluster. It
 * needs about `count` draws when most items are wanted, and one for each item when none is.
 */
export function sample<Item>(
  items: readonly Item[],
  count: number,
  random: Random,
  wanted: (item: Item) => boolean = () => true,
): Item[] {
  const chosen: Item[] = [];
  /** The part of a shuffled copy that differs from `items`: Fisher and Yates without the copy. */
  const moved = new Map<number, Item>();
  for (let left = items.length; left > 0 && chosen.length < count; left -= 1) {
    const drawn = indexBelow(left, random);
    const item = moved.get(drawn) ?? items[drawn]!;
    moved.set(drawn, moved.get(left - 1) ?? items[left - 1]!);
    if (wanted(item)) chosen.push(item);
  }
  return chosen;
}
