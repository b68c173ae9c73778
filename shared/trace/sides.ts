/** The sides of a partition, and the order of the lanes that they give. */
import type { NodeId, TimeMs } from "../ids.ts";
import type { Band } from "./bands.ts";

/** The side of a partition on which a node stands; -1 when the partition does not name the node. */
export function sideOf(groups: readonly (readonly NodeId[])[], node: NodeId): number {
  return groups.findIndex((group) => group.includes(node));
}

/**
 * In a partial partition, groups overlap: two nodes of different sides may still share one. A node that the partition
 * does not name, such as a removed one, is apart from nobody.
 */
export function areApart(groups: readonly (readonly NodeId[])[], one: NodeId, other: NodeId): boolean {
  const share = groups.some((group) => group.includes(one) && group.includes(other));
  return !share && sideOf(groups, one) !== -1 && sideOf(groups, other) !== -1;
}

/** The nodes that had been removed before this range of time, and did not come back within it. */
export function goneDuring(bands: readonly Band[], from: TimeMs, to: TimeMs): NodeId[] {
  return bands.flatMap((band) =>
    band.kind === "down" &&
    (band.to ?? Infinity) > to &&
    band.signs.some(({ how, at }) => how === "removed" && at < from)
      ? band.node
      : [],
  );
}

/** The lanes in natural order, or grouped by the sides of the partition. */
export function orderLanes(
  nodes: readonly NodeId[],
  groups: readonly (readonly NodeId[])[] | null,
): readonly NodeId[] {
  if (groups === null || groups.length < 2) return nodes;
  const rank = (node: NodeId) => {
    const side = sideOf(groups, node);
    return side === -1 ? groups.length : side;
  };
  return nodes
    .map((node, index) => ({ node, index }))
    .sort((a, b) => rank(a.node) - rank(b.node) || a.index - b.index)
    .map(({ node }) => node);
}
