/** The sides of a partition, and the order of the lanes that they give. */
import type { NodeId, TimeMs } from "../../ids.ts";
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

/** The nodes of each zone together. The zones keep the order of their first nodes. */
export const byZones = <Node extends string>(
  nodes: readonly Node[],
  zones: ReadonlyMap<string, string>,
): readonly Node[] =>
  zones.size === 0 ? nodes : [...Map.groupBy(nodes, (node) => zones.get(node)).values()].flat();

type Sides = readonly (readonly NodeId[])[];

/**
 * Sorts the lanes by the sides of the last partition, and keeps those of the one before it together if that is possible.
 * Otherwise the sides keep the order of their first nodes, so that lanes move only where they must.
 */
export function bySides(nodes: readonly NodeId[], partitions: readonly Sides[]): readonly NodeId[] {
  const [last = [], before = []] = partitions.toReversed();
  const inOrder = (lanes: readonly NodeId[], sides: Sides) => {
    const firstOf = (side: readonly NodeId[]) => lanes.findIndex((node) => side.includes(node));
    return sides.toSorted((a, b) => firstOf(a) - firstOf(b));
  };
  const orders = [inOrder(nodes, before), inOrder(nodes, before).toReversed()]
    .map((sides) => orderLanes(nodes, sides))
    .map((lanes) => orderLanes(lanes, inOrder(lanes, last)));
  const borders = (lanes: readonly NodeId[]) =>
    lanes.slice(1).filter((node, index) => areApart(before, node, lanes[index]!)).length;
  return orders.find((lanes) => borders(lanes) < before.length) ?? orderLanes(nodes, inOrder(nodes, last));
}
