/**
 * Chooses the keys that get a dot on the ring, when there are too many to draw.
 *
 * Keys are transferred in the order of their writes, so the first keys would give a false picture. Instead each key has
 * a fixed pseudo-random rank, and the lowest ranks are drawn. A key that is added, or changes its group, replaces only
 * a few dots.
 *
 * Source: Cohen and Kaplan 2007, "Summarizing data using bottom-k sketches".
 */

const dotsMax = 240;

interface Positioned {
  readonly position: number;
}

/** Fibonacci hashing: the rank says nothing about the part of the ring. */
const rankOf = ({ position }: Positioned): number => Math.imul(position, 0x9e3779b1) >>> 0;

/**
 * About `dotsMax` of the keys, clockwise. Each group has its share of the sample, rounded, and at least one dot: the
 * last key that has not arrived must not be hidden.
 */
export function sampleOf<Item extends Positioned>(
  keys: readonly Item[],
  groupOf: (key: Item) => unknown,
): Item[] {
  const share = Math.min(1, dotsMax / keys.length);
  return [...Map.groupBy(keys, groupOf).values()]
    .flatMap((group) =>
      group.sort((a, b) => rankOf(a) - rankOf(b)).slice(0, Math.max(1, Math.round(group.length * share))),
    )
    .sort((a, b) => a.position - b.position);
}

/** Null when all keys are drawn. */
export const describeSample = (drawn: number, all: number): string | null =>
  drawn < all ? `A sample of ${drawn} keys is drawn` : null;
