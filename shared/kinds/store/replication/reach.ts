/**
 * Decides which nodes are asked, and which nodes are the fallbacks for those that cannot be reached.
 *
 * Suspected nodes are asked, because a suspicion may be wrong. Dead nodes and those that left are not, so a coordinator
 * can refuse a request at once that could only time out.
 *
 * A fallback is the next node on the ring after those that are asked anyway. All coordinators that think the same nodes
 * are dead choose the same fallbacks, so a sloppy read asks the nodes that a sloppy write went to. In one operation, a
 * node is the fallback for only one owner, because two copies on one disk count as one.
 *
 * Source: DeCandia et al. 2007, "Dynamo", §4.6 (sloppy quorum and hinted handoff).
 */
import type { NodeId } from "../../../ids.ts";
import type { Pending } from "./pending.ts";
import type { ClusterView, Placement } from "./types.ts";

export function isReachable(view: ClusterView, self: NodeId, node: NodeId): boolean {
  if (node === self) return true;
  const status = view.status(node);
  return status === "alive" || status === "suspect";
}

/** The order in which `from` forwards a request to `owners`: first those in its own zone. */
export function nearestFirst(
  { ring: { zones } }: Pick<ClusterView, "ring">,
  from: NodeId,
  owners: readonly NodeId[],
): readonly NodeId[] {
  if (zones === undefined) return owners;
  const distance = (owner: NodeId): number => Number(zones[owner] !== zones[from]);
  return owners.toSorted((one, other) => distance(one) - distance(other));
}

/** The present and new owners that cannot be reached. */
export function unreachableOwners(view: ClusterView, self: NodeId, { owners, pending }: Placement): NodeId[] {
  const failed = owners.filter((owner) => !isReachable(view, self, owner));
  for (const node of pending) if (!isReachable(view, self, node)) failed.push(node);
  return failed;
}

/** The nodes that could be the fallback for an owner of this operation, in ring order. */
export function fallbacksLeft(
  view: ClusterView,
  self: NodeId,
  { request, placement, fallbacks }: Pick<Pending, "request" | "placement" | "fallbacks">,
): NodeId[] {
  const walk = view.placement(request.key, view.ring.nodes.length).owners;
  return fallbacksOn(walk, placement).filter(
    (node) =>
      !fallbacks.some((taken) => taken.node === node) && (node === self || view.status(node) === "alive"),
  );
}

/** Of all nodes in the order of a key's walk, those that are not asked anyway. */
export const fallbacksOn = (walk: readonly NodeId[], { owners, pending }: Placement): NodeId[] =>
  walk.filter((node) => !owners.includes(node) && !pending.includes(node));
