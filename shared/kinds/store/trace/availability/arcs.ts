/**
 * Groups the arcs of a ring that fare alike. A ring has thousands of arcs, but most nodes are interchangeable: they run,
 * and reach the same others. So the requests of only a few arcs must be worked out.
 */
import type { NodeId } from "../../../../ids.ts";
import { type Ring, ringSize } from "../../ring/ring.ts";
import type { Contacts } from "./contacts.ts";
import type { Situation } from "./situation.ts";

/** A number for each node. Those with the same number are interchangeable. */
export function rolesIn(situation: Situation, contacts: Contacts): ReadonlyMap<NodeId, number> {
  const { running, places, overloaded, unready } = situation;
  const roles = places.map(({ node, phase, by, later, earlier, unaware }) =>
    JSON.stringify([
      [phase, by === node, later, unaware.length > 0 && earlier],
      [overloaded, unready, ...places.map((place) => place.unaware)].map((nodes) => nodes.includes(node)),
      running.map((other) => contacts.of(other, node).replies),
      running.includes(node) && places.map((other) => contacts.of(node, other.node).replies),
    ]),
  );
  return new Map(places.map(({ node }, index) => [node, roles.indexOf(roles[index]!)]));
}

interface AlikeArcs {
  /** The end of one of them. */
  readonly position: number;
  readonly share: number;
  /** For a node of that arc, the nodes that have its place on any of them. */
  readonly counterpartsOf: (node: NodeId) => readonly NodeId[];
}

/** `listsAt` returns the lists of nodes on which the requests at a position depend. */
export function alikeArcs(
  { points }: Ring,
  listsAt: (position: number) => readonly (readonly NodeId[])[],
  roles: ReadonlyMap<NodeId, number>,
): AlikeArcs[] {
  if (points.length < 2) return [{ position: 0, share: 1, counterpartsOf: (node) => [node] }];
  const groups = new Map<
    string,
    { position: number; share: number; nodes: NodeId[]; counterparts: Set<NodeId>[] }
  >();
  for (const [index, { position }] of points.entries()) {
    const nodes: NodeId[] = [];
    let pattern = "";
    for (const list of listsAt(position)) {
      for (const node of list) {
        const place = nodes.indexOf(node);
        if (place === -1) nodes.push(node);
        pattern += place === -1 ? `${roles.get(node)},` : `=${place},`;
      }
      pattern += " ";
    }
    const group = groups.get(pattern) ?? {
      position,
      share: 0,
      nodes,
      counterparts: nodes.map(() => new Set<NodeId>()),
    };
    groups.set(pattern, group);
    group.share += ((position - points.at(index - 1)!.position + ringSize) % ringSize) / ringSize;
    for (const [place, node] of nodes.entries()) group.counterparts[place]!.add(node);
  }
  return Array.from(groups.values(), ({ position, share, nodes, counterparts }) => ({
    position,
    share,
    counterpartsOf: (node) => [...(counterparts[nodes.indexOf(node)] ?? [node])],
  }));
}
