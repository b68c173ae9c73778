/** The arrangement of lanes that a person has chosen, and the changes to it. */
import type { Lanes } from "../../../shared/contract/annotations.ts";

export type Group = Lanes["groups"][number];

export const groupOf = (lanes: Lanes, node: string): Group | null =>
  lanes.groups.find(({ nodes }) => nodes.includes(node)) ?? null;

/** The nodes that share a row with this one, itself included. */
export function rowMates(lanes: Lanes, node: string): readonly string[] {
  const group = groupOf(lanes, node);
  return group?.collapsed === true ? group.nodes : [node];
}

/** The lanes from top to bottom, hidden ones included. A group stands where its first lane would. */
export function arranged<Node extends string>(nodes: readonly Node[], lanes: Lanes): Node[] {
  const ranks = new Map([...new Set([...lanes.order, ...nodes])].map((node, index) => [node, index]));
  const ordered = nodes.toSorted((a, b) => ranks.get(a)! - ranks.get(b)!);
  const together = ordered.flatMap((node) => {
    const group = groupOf(lanes, node);
    return group === null ? [node] : ordered.filter((other) => group.nodes.includes(other));
  });
  return [...new Set([...together.filter((node) => lanes.pinned.includes(node)), ...together])];
}

const without = (nodes: readonly string[], others: readonly string[]): string[] =>
  nodes.filter((node) => !others.includes(node));

/**
 * Moves a lane past another one. Beyond the edge of its group, the whole group moves. A lane is pinned or unpinned
 * like the one that it passes. `order`: all lanes as they stand now.
 */
export function moved(lanes: Lanes, order: readonly string[], node: string, past: string): Lanes {
  const isInside = groupOf(lanes, node) === groupOf(lanes, past);
  const blockOf = (lane: string) => (isInside ? null : groupOf(lanes, lane))?.nodes ?? [lane];
  const block = order.filter((lane) => blockOf(node).includes(lane));
  const rest = without(order, block);
  const isPassed = (lane: string) => blockOf(past).includes(lane);
  const place =
    order.indexOf(past) < order.indexOf(node) ? rest.findIndex(isPassed) : rest.findLastIndex(isPassed) + 1;
  const pinned = [...without(lanes.pinned, block), ...(lanes.pinned.includes(past) ? block : [])];
  return { ...lanes, order: rest.toSpliced(place, 0, ...block), pinned };
}

/** Adds the lane's row to the hidden or pinned ones, or takes it out. */
export function toggled(lanes: Lanes, list: "hidden" | "pinned", node: string): Lanes {
  const row = rowMates(lanes, node);
  return { ...lanes, [list]: [...without(lanes[list], row), ...(lanes[list].includes(node) ? [] : row)] };
}

/** Adds a group, or replaces the one with its name. Its nodes leave their other groups, and empty groups end. */
export function grouped(lanes: Lanes, group: Group): Lanes {
  const others = lanes.groups
    .filter(({ name }) => name !== group.name)
    .map((other) => ({ ...other, nodes: without(other.nodes, group.nodes) }));
  return { ...lanes, groups: [...others, group].filter(({ nodes }) => nodes.length > 0) };
}
