/**
 * Zone-aware placement: the order in which nodes become owners of a key.
 *
 * A walk of the ring gives each node a rank: the number of nodes of its zone that the walk has met before it. The
 * preference list is ordered by rank, and then by position. So every zone gets one replica before any gets a second.
 *
 * Rebalancing and cleanup rely on two properties of this order. The owners for N are a prefix of those for N + 1. And a
 * node that joins replaces at most one owner of a key, and makes no other node an owner.
 *
 * Source: Cassandra's NetworkTopologyStrategy, which spreads replicas over racks.
 */
import type { NodeId } from "../../../ids.ts";

/** The zone of each node. */
export type Zones = Readonly<Record<NodeId, string>>;

/** As the value of a Kubernetes label. */
export const isZoneName = (name: unknown): name is string =>
  typeof name === "string" && /^[A-Za-z0-9._-]{1,63}$/.test(name);

/** The zones of `nodes` and of no other node. Undefined when none of them has a zone. */
export function zonesAmong(nodes: readonly NodeId[], zones: Zones | undefined): Zones | undefined {
  if (zones === undefined) return undefined;
  const known = nodes.filter((node) => zones[node] !== undefined);
  return known.length === 0 ? undefined : Object.fromEntries(known.map((node) => [node, zones[node]!]));
}

/** Each node with its zone, as in `node-1@eu-a`, for names and fingerprints of rings. */
export const placesOf = (nodes: readonly NodeId[], zones: Zones | undefined): readonly string[] =>
  zones === undefined
    ? nodes
    : nodes.map((node) => (zones[node] === undefined ? node : `${node}@${zones[node]}`));

/** The nodes of each zone. Nodes without a zone count as one zone, whose name is empty. */
const nodesByZone = (nodes: readonly NodeId[], zones: Zones): Map<string, NodeId[]> =>
  Map.groupBy(nodes, (node) => zones[node] ?? "");

/** The first `wanted` of `nodes` by rank. `nodeAt` gives the node at each step of the walk. */
export function spreadOverZones(
  nodes: readonly NodeId[],
  zones: Zones,
  wanted: number,
  nodeAt: (step: number) => NodeId,
): NodeId[] {
  const sizes = [...nodesByZone(nodes, zones).values()].map(({ length }) => length);
  const ranks: { readonly room: number; readonly nodes: NodeId[] }[] = [];
  for (let left = wanted; left > 0; left -= ranks.at(-1)!.room)
    ranks.push({ room: Math.min(left, sizes.filter((size) => size > ranks.length).length), nodes: [] });
  const met = new Set<NodeId>();
  const metInZone = new Map<string, number>();
  for (let step = 0, found = 0; found < wanted; step++) {
    const node = nodeAt(step);
    if (met.has(node)) continue;
    met.add(node);
    const zone = zones[node] ?? "";
    const count = metInZone.get(zone) ?? 0;
    metInZone.set(zone, count + 1);
    const rank = ranks[count];
    if (rank === undefined || rank.nodes.length === rank.room) continue;
    rank.nodes.push(node);
    found += 1;
  }
  return ranks.flatMap((rank) => rank.nodes);
}
