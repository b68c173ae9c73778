/** The faults in force, as a phase names and compares them. It knows only what is in force now, and not how it began. */
import { describeLink } from "../../faults/describe-network.ts";
import { listed } from "../../text/listed.ts";
import { naturalOrder } from "../event-log.ts";
import type { Fault } from "../faults/in-force.ts";
import { faultLabel, linksLabel, linksOf, nodesLabel } from "../faults/labels.ts";
import type { Side } from "./phase-figures.ts";
import type { Broken } from "./phases.ts";

export interface Cluster {
  readonly members: readonly string[];
  /** By node. */
  readonly zones: ReadonlyMap<string, string>;
}

/** The faults that have no interval of their own. */
export interface OtherFaults {
  /** Ordered pairs, "a>b". */
  readonly flapping: readonly string[];
  /** Those that only their rows of the fault table describe. */
  readonly named: readonly { readonly key: string; readonly label: string }[];
}

export const unbroken: Broken = { keys: [], labels: [], sides: [], unavailable: [] };

const stateOf = (fault: Fault): string | null =>
  fault.kind !== "process" ? null : fault.status === "paused" ? "paused" : "down";

function keysOf(fault: Fault): string[] {
  if (fault.kind === "process") return [`${fault.node} ${stateOf(fault)}`];
  const how = fault.kind === "impaired" ? fault.how : describeLink({ blocked: true });
  const links = linksOf(fault);
  return links.length > 0 ? links.map((link) => `${link} ${how}`) : [faultLabel(fault)];
}

/** "eu-c and node-1": a zone stands for its nodes if it has several, and they are all among these. */
function describeNodes(nodes: readonly string[], { members, zones }: Cluster): string {
  const whole = [...Map.groupBy(members, (node) => zones.get(node))].filter(
    ([zone, own]) => zone !== undefined && own.length > 1 && own.every((node) => nodes.includes(node)),
  );
  const rest = nodes.filter((node) => !whole.some(([, own]) => own.includes(node)));
  return listed([...whole.map(([zone]) => zone!), ...(rest.length > 0 ? [nodesLabel(rest)] : [])]);
}

/** The nodes that do not run, by their state. The others are divided by a partition, or by the faults of single nodes. */
function sidesOf(faults: readonly Fault[], stopped: readonly Required<Side>[], { members }: Cluster): Side[] {
  const running = members.filter((node) => !stopped.some(({ nodes }) => nodes.includes(node)));
  const groups = faults.flatMap((fault) => (fault.kind === "partition" ? fault.partition.groups : []));
  const isDivided = groups.length > 1 && new Set(groups.flat()).size === groups.flat().length;
  const sideOf = (node: string): number =>
    isDivided
      ? groups.findIndex((group: readonly string[]) => group.includes(node))
      : Number(faults.some((fault) => "node" in fault && fault.node === node));
  const sides = [...stopped, ...Array.from(Map.groupBy(running, sideOf).values(), (nodes) => ({ nodes }))];
  return sides.length > 1 ? sides : [];
}

export function brokenBy(
  faults: readonly Fault[],
  { flapping, named }: OtherFaults,
  cluster: Cluster,
): Broken {
  const stopped = ["down", "paused"].flatMap((remark) => {
    const nodes = faults.flatMap((fault) => ("node" in fault && stateOf(fault) === remark ? fault.node : []));
    return nodes.length === 0 ? [] : { nodes, remark };
  });
  return {
    keys: [
      ...faults.flatMap(keysOf),
      ...flapping.map((link) => `${link} flapping`),
      ...named.map(({ key }) => key),
    ],
    labels: [
      ...stopped.map(({ nodes, remark }) => `${describeNodes(nodes, cluster)} ${remark}`),
      ...faults.filter((fault) => stateOf(fault) === null).map(faultLabel),
      ...(flapping.length > 0 ? [`${linksLabel(flapping)} flapping`] : []),
      ...new Set(named.map(({ label }) => label)),
    ],
    sides: sidesOf(faults, stopped, cluster),
    unavailable: stopped.flatMap(({ nodes }) => nodes).sort(naturalOrder),
  };
}
