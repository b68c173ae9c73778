/** Finds out what a stroke over the map means for the network. */
import { nodesLabel } from "../../shared/trace/faults/labels.ts";
import type { Call } from "../actions/actions.ts";
import { pairName } from "../base/nodes.ts";
import { type Point, strokeCrosses } from "./geometry.ts";

/** Two nodes with a link in each direction, in the order of the map. */
export interface NodePair {
  readonly a: string;
  readonly b: string;
}

export function pairsOf(nodes: readonly string[]): NodePair[] {
  return nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => ({ a, b })));
}

/** The pairs of nodes whose links the stroke crosses. */
export function crossedPairs(stroke: readonly Point[], places: ReadonlyMap<string, Point>): NodePair[] {
  return pairsOf([...places.keys()]).filter(({ a, b }) =>
    strokeCrosses(stroke, { from: places.get(a)!, to: places.get(b)! }),
  );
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

/**
 * The nodes without those that can exchange messages with none of the others. `silent`: the ordered pairs whose link
 * delivers nothing. Empty unless all that remain reach each other, because then it matters which of them is asked.
 */
export function connectedAmong(nodes: readonly string[], silent: ReadonlySet<string>): readonly string[] {
  const talk = (a: string, b: string) => !silent.has(pairName(a, b)) && !silent.has(pairName(b, a));
  if (nodes.length === 1) return nodes;
  const heard = nodes.filter((a) => nodes.some((b) => a !== b && talk(a, b)));
  return heard.every((a) => heard.every((b) => a === b || talk(a, b))) ? heard : [];
}

type Sides = readonly (readonly string[])[];

/** The zone whose nodes are exactly one of two sides. If both are zones, the second. */
function zoneApart(sides: Sides, zones: ReadonlyMap<string, string>): string | undefined {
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

const noZones: ReadonlyMap<string, string> = new Map();

/** "node-4 cut off": the smaller side is the one that is cut off. Null when the network is whole. */
export function describeSides(sides: readonly (readonly string[])[], zones = noZones): string | null {
  const [first, second] = sides;
  if (first === undefined || second === undefined) return null;
  if (sides.length > 2) return `${sides.length}-way partition`;
  if (first.length + second.length === 2) return `${first[0]} ↔ ${second[0]} blocked`;
  const zone = zoneApart(sides, zones);
  return `${zone === undefined ? nodesLabel(first.length < second.length ? first : second) : `zone ${zone}`} cut off`;
}

/**
 * - `partition`: the cut links are exactly all links between the groups.
 * - `links`: only some links are cut, and their nodes stay connected.
 */
export type CutPlan =
  | { readonly kind: "nothing" }
  | {
      readonly kind: "partition";
      readonly groups: readonly (readonly string[])[];
      readonly pairs: readonly NodePair[];
    }
  | { readonly kind: "links"; readonly pairs: readonly NodePair[] };

/**
 * `blocked` holds every ordered pair "a>b" that is blocked now. Pairs that are blocked in both directions count as cut
 * by this stroke too. So a second stroke makes a third side instead of healing the first cut.
 */
export function planCut(
  nodes: readonly string[],
  crossed: readonly NodePair[],
  blocked: ReadonlySet<string>,
): CutPlan {
  const wasCut = (a: string, b: string) => blocked.has(pairName(a, b)) && blocked.has(pairName(b, a));
  const pairs = crossed.filter(({ a, b }) => !wasCut(a, b));
  if (pairs.length === 0) return { kind: "nothing" };
  const nowCut = new Set(pairs.flatMap(({ a, b }) => [pairName(a, b), pairName(b, a)]));
  const isCut = (a: string, b: string) => nowCut.has(pairName(a, b)) || wasCut(a, b);
  const groups = groupsAfter(nodes, isCut);
  const sideOf = new Map(groups.flatMap((group, side) => group.map((node) => [node, side] as const)));
  const isClean = pairsOf(nodes).every(({ a, b }) => {
    if (sideOf.get(a) !== sideOf.get(b)) return true;
    return !isCut(a, b) && !blocked.has(pairName(a, b)) && !blocked.has(pairName(b, a));
  });
  return groups.length > 1 && isClean ? { kind: "partition", groups, pairs } : { kind: "links", pairs };
}

/** One sentence, for the text beside the stroke and for screen readers. */
export function describeCut(plan: CutPlan, zones = noZones): string {
  switch (plan.kind) {
    case "nothing":
      return "Draw the line between the nodes.";
    case "partition":
      return `Release for a partition: ${describeSides(mainSideFirst(plan.groups, zones), zones)}`;
    case "links":
      return plan.pairs.length === 1
        ? `Blocks ${plan.pairs[0]!.a} – ${plan.pairs[0]!.b} both ways`
        : `Blocks ${plan.pairs.length} links both ways; the nodes stay connected`;
  }
}

/** The commands for the planned cut. */
export function cutCalls(plan: CutPlan, zones = noZones): Call[] {
  const zone = plan.kind === "partition" ? zoneApart(mainSideFirst(plan.groups, zones), zones) : undefined;
  if (zone !== undefined) return [{ command: "zone.isolate", params: { zone } }];
  switch (plan.kind) {
    case "nothing":
      return [];
    case "partition":
      return [
        {
          command: "partition.make",
          params: { kind: "custom", groups: plan.groups.map((group) => [...group]) },
        },
      ];
    case "links":
      return [{ command: "links.set", params: { links: bothWays(plan.pairs), settings: { blocked: true } } }];
  }
}

const bothWays = (pairs: readonly NodePair[]) =>
  pairs.flatMap(({ a, b }) => [
    { from: a, to: b },
    { from: b, to: a },
  ]);
