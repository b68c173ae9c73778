/** Groups requests by the state of the node that was asked, and those to running nodes by the sides of a fault. With zones, no group spans two. */
import { naturalOrder } from "../event-log.ts";
import { nodesLabel } from "../faults/labels.ts";
import type { ProcessState } from "../faults/lifetimes.ts";
import type { Figures, RequestCount } from "./figures.ts";
import type { FaultPeriod } from "./fault-spans.ts";

export interface NodeGroup {
  readonly state: ProcessState;
  readonly nodes: readonly string[];
  /** Present when these are all nodes of that zone. */
  readonly zone?: string;
  /** "while running": these nodes had another state at another time. Null if all nodes ran throughout. */
  readonly remark: ProcessState | "while running" | null;
}

const outages: readonly ProcessState[] = ["down", "starting", "paused", "unreachable", "removed"];

/**
 * Without sides, or with sides that share a node, each running node stands alone, or with its zone. The `unavailable` nodes, which did not
 * run throughout, never share a group with those that did.
 */
export function groupsOf(
  columns: readonly Figures[],
  sides: FaultPeriod["sides"],
  unavailable: readonly string[],
  zones: FaultPeriod["zones"] = {},
): NodeGroup[] {
  const isDivided = sides.length > 0 && new Set(sides.flat()).size === sides.flat().length;
  const sideOf = (node: string) =>
    isDivided ? sides.findIndex((side) => side.includes(node)) : (zones[node] ?? node);
  const byZone = (group: NodeGroup): NodeGroup[] =>
    Array.from(
      Map.groupBy(group.nodes, (node) => zones[node]),
      ([zone, nodes]) => {
        const isWhole = nodes.length === Object.values(zones).filter((each) => each === zone).length;
        return { ...group, nodes, ...(zone !== undefined && isWhole && { zone }) };
      },
    );
  const askedIn = (state: ProcessState) =>
    [...new Set(columns.flatMap(({ byState }) => Object.keys(byState[state] ?? {})))].sort(naturalOrder);
  const others = outages.flatMap((state) => {
    const nodes = askedIn(state);
    return nodes.length === 0 ? [] : { state, nodes, remark: state };
  });
  const interrupted = new Set([...unavailable, ...others.flatMap(({ nodes }) => nodes)]);
  const remarkOf = (node: string) =>
    interrupted.has(node) ? "while running" : interrupted.size > 0 ? "running" : null;
  const running = Map.groupBy(askedIn("running"), (node) => `${sideOf(node)} ${remarkOf(node)}`);
  return [
    ...others,
    ...Array.from(running.values(), (nodes): NodeGroup => ({
      state: "running",
      nodes,
      remark: remarkOf(nodes[0]!),
    })),
  ].flatMap(byZone);
}

export function countAt({ byState }: Figures, { state, nodes }: NodeGroup): RequestCount {
  const sum = (what: keyof RequestCount) =>
    nodes.reduce((all, node) => all + (byState[state]?.[node]?.[what] ?? 0), 0);
  return { requests: sum("requests"), failed: sum("failed"), unknown: sum("unknown") };
}

/** "nodes 2, 4 (down)", "zone eu-a". */
export const groupLabel = (
  { nodes, zone, remark }: NodeGroup,
  name = zone === undefined ? nodesLabel(nodes) : `zone ${zone}`,
): string =>
  remark === null ? name : `${name} (${remark === "while running" ? "outside the outage" : remark})`;
