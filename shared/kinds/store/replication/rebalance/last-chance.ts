/**
 * Whether so few nodes remain after a leave that an acknowledged write may be on none of them, although they are owners
 * already. The leaving node then sends its keys to all of them.
 */
export const isLastChance = (
  remainingNodes: number,
  { n, w }: { readonly n: number; readonly w: number },
): boolean => remainingNodes <= n - w;
