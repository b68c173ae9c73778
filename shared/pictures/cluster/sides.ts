/** The sides into which blocked links divide a cluster. */
import { pairName } from "../../lab/network/partition.ts";
import { nodesLabel } from "../../trace/faults/labels.ts";

/** Two nodes with a link in each direction, in the order of the map. */
export interface NodePair {
  readonly a: string;
  readonly b: string;
}

export function pairsOf(nodes: readonly string[]): NodePair[] {
  return nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => ({ a, b })));
}

/** Groups of nodes that can still reach each other, directly or through others, when the `isCut` pairs are cut. */
export function groupsAfter(nodes: readonly string[], isCut: (a: string, b: string) => boolean): string[][] {
  const left = new Set(nodes);
  const groups: string[][] = [];
  for (const first of nodes) {
    if (!left.delete(first)) continue;
    const reached = [first];
    for (const at of reached) {
      for (const other of left) {
        if (isCut(at, other)) continue;
        left.delete(other);
        reached.push(other);
      }
    }
    groups.push(nodes.filter((node) => reached.includes(node)));
  }
  return groups;
}

/**
 * The sides of the network: groups with no open link between them in either direction. They are found from the links,
 * because a bridge or a one-way cut has groups too, but no line that nothing crosses.
 */
export function sidesOf(nodes: readonly string[], blocked: ReadonlySet<string>): string[][] {
  return groupsAfter(nodes, (a, b) => blocked.has(pairName(a, b)) && blocked.has(pairName(b, a)));
}

type Sides = readonly (readonly string[])[];

/** The zone whose nodes are exactly one of two sides. If both are zones, the second. */
export function zoneApart(sides: Sides, zones: ReadonlyMap<string, string>): string | undefined {
  if (sides.length !== 2) return undefined;
  const isZone = (side: readonly string[], zone: string | undefined) =>
    zone !== undefined && sides.flat().every((node) => side.includes(node) === (zones.get(node) === zone));
  return zones.get(sides.findLast((side) => isZone(side, zones.get(side[0]!)))?.[0] ?? "");
}

/**
 * With zones, the side from which the others are cut off comes first: the largest, unless it is a zone that is cut off.
 * `named` is the zone that the partition names.
 */
export function mainSideFirst(sides: Sides, zones: ReadonlyMap<string, string>, named?: string): Sides {
  if (zones.size === 0) return sides;
  const bySize = sides.toSorted((a, b) => b.length - a.length);
  const apart = named ?? zoneApart(bySize, zones);
  const isApart = (side: readonly string[]) => Number(side.every((node) => zones.get(node) === apart));
  return bySize.sort((a, b) => isApart(a) - isApart(b));
}

export const noZones: ReadonlyMap<string, string> = new Map();

/** "node-4 cut off": the smaller side is the one that is cut off. Null when the network is whole. */
export function describeSides(sides: readonly (readonly string[])[], zones = noZones): string | null {
  const [first, second] = sides;
  if (first === undefined || second === undefined) return null;
  if (sides.length > 2) return `${sides.length}-way partition`;
  if (first.length + second.length === 2) return `${first[0]} ↔ ${second[0]} blocked`;
  const zone = zoneApart(sides, zones);
  return `${zone === undefined ? nodesLabel(first.length < second.length ? first : second) : `zone ${zone}`} cut off`;
}
