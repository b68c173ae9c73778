/**
 * The empty list, shared by everything that is usually empty. It is not frozen, and it has held an object: JavaScript
 * engines compile a loop well only when all lists that reach it are stored in the same way.
 */
export const none: readonly never[] = [{}].slice(1) as never[];

/**
 * Index of the first item for which `isBefore` is false. `isBefore` must be true up to some item, and false from there
 * on. The search begins at the index `from`.
 */
export function lowerBound<Item>(
  items: readonly Item[],
  isBefore: (item: Item) => boolean,
  from = 0,
): number {
  let low = from;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const areSame = <Item>(a: readonly Item[], b: readonly Item[]): boolean =>
  a.length === b.length && a.every((item, index) => item === b[index]);
