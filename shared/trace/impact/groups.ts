/** Groups requests by the state of the node that was asked, and those to running nodes by the sides of a fault. */
import { naturalOrder } from "../event-log.ts";
import { nodesLabel } from "../faults/labels.ts";
import type { ProcessState } from "../faults/lifetimes.ts";
import type { Figures, RequestCount } from "./figures.ts";
import type { FaultPeriod } from "./phases.ts";

export interface NodeGroup {
  readonly state: ProcessState;
  readonly nodes: readonly string[];
}

const states: readonly ProcessState[] = ["down", "starting", "paused", "unreachable", "removed", "running"];

/** Without sides, or with sides that share a node, each running node stands alone. */
export function groupsOf(columns: readonly Figures[], sides: FaultPeriod["sides"]): NodeGroup[] {
  const isDivided = sides.length > 0 && new Set(sides.flat()).size === sides.flat().length;
  const sideOf = (node: string) => (isDivided ? sides.findIndex((side) => side.includes(node)) : node);
  return states.flatMap((state) => {
    const asked = new Set(columns.flatMap(({ byState }) => Object.keys(byState[state] ?? {})));
    const groups = Map.groupBy([...asked].sort(naturalOrder), (node) => state === "running" && sideOf(node));
    return Array.from(groups.values(), (nodes) => ({ state, nodes }));
  });
}

export function countAt({ byState }: Figures, { state, nodes }: NodeGroup): RequestCount {
  const sum = (what: keyof RequestCount) =>
    nodes.reduce((all, node) => all + (byState[state]?.[node]?.[what] ?? 0), 0);
  return { requests: sum("requests"), failed: sum("failed"), unknown: sum("unknown") };
}

/** "nodes 2, 4 (down)". The state is left out if all groups were running. */
export const groupLabel = (
  group: NodeGroup,
  all: readonly NodeGroup[],
  name = nodesLabel(group.nodes),
): string => (all.every(({ state }) => state === "running") ? name : `${name} (${group.state})`);
