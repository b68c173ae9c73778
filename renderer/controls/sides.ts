/** Chooses the nodes that a partition cuts off. */

/** The last nodes, and never more than half of them: of five nodes, 4 and 5. */
export const usualSide = (nodes: readonly string[]): readonly string[] =>
  nodes.slice(Math.ceil(nodes.length / 2));

/** A side as large as the usual one that has exactly one of the owners; null when there are fewer than two owners. */
export function sideBetween(nodes: readonly string[], owners: readonly string[]): readonly string[] | null {
  const present = nodes.filter((node) => owners.includes(node));
  if (present.length < 2) return null;
  const others = nodes.filter((node) => !owners.includes(node)).toReversed();
  const side = new Set([present.at(-1), ...others.slice(0, usualSide(nodes).length - 1)]);
  return nodes.filter((node) => side.has(node));
}
