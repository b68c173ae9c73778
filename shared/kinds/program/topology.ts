/** Topologies: the neighbours that the workload broadcast suggests to each node. Links always go both ways. */
import type { TopologyName } from "./settings.ts";

/** True when two nodes are neighbours. They are given by their positions, with `a` before `b`. */
type Rule = (a: number, b: number, count: number) => boolean;

/** A tree that is filled level by level. */
const tree =
  (children: number): Rule =>
  (a, b) =>
    Math.floor((b - 1) / children) === a;

const rules: Readonly<Record<TopologyName, Rule>> = {
  grid: (a, b, count) => {
    const width = Math.ceil(Math.sqrt(count));
    return b === a + width || (b === a + 1 && b % width !== 0);
  },
  line: (a, b) => b === a + 1,
  total: () => true,
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
};

/** Maps each node to its neighbours. */
export function topologyOf(name: TopologyName, nodes: readonly string[]): Record<string, string[]> {
  const areLinked = (a: number, b: number) =>
    a !== b && rules[name](Math.min(a, b), Math.max(a, b), nodes.length);
  return Object.fromEntries(nodes.map((node, a) => [node, nodes.filter((_, b) => areLinked(a, b))]));
}
