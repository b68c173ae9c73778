/**
 * The charter says which Raft groups a cluster has, and who their first voters are. It never changes. Every message
 * names the charter that bootstrapped its group, so the terms and logs of two bootstraps cannot be confused.
 *
 * A recovery makes a new charter, which replaces only those that it was recovered from. Any other one is a rival.
 *
 * A member is a node together with one disk: `node-1/k3x9a2`. A node that lost its disk may have forgotten a vote or
 * an entry, so it comes back as a new member, first as a learner.
 */
import type { MemberId } from "../raft/types.ts";
import { asKey, asNodeId, type Key, type NodeId } from "../../../ids.ts";
import type { Ring } from "../ring/ring.ts";

export interface Charter {
  readonly id: string;
  /** 1, and one more with each recovery by an operator. */
  readonly generation: number;
  /** The ids of all charters that this one was recovered from. Version 0.1.0 did not record them. */
  readonly replaces?: readonly string[];
  /** In the order of their keys. Each has the keys from `from` up to those of the next group. */
  readonly groups: readonly GroupCharter[];
}

export interface GroupCharter {
  readonly from: string;
  readonly voters: readonly MemberId[];
  /**
   * The base of the first voters' logs; at least 1. Members that join later have an empty log, so they get a snapshot
   * first. It replaces the rows that they had.
   */
  readonly index: number;
  /** The earlier charter that bootstrapped this group, if a recovery has kept it. It has no first voters then. */
  readonly keptFrom?: string;
}

/** The id of the charter that bootstrapped the group; undefined when there is no such group. */
export function originOf(charter: Charter | null, group: number): string | undefined {
  const founded = charter?.groups[group];
  return founded && (founded.keptFrom ?? charter.id);
}

/**
 * Whether `next` was recovered from `own`. Where it does not say so, its first voter tells: the member that recovered
 * must be among the `members` that are known under `own`. Null: the node has nothing to lose.
 */
export function succeeds(next: Charter, own: Charter, members: readonly MemberId[] | null): boolean {
  if (next.replaces !== undefined) return next.replaces.includes(own.id);
  if (next.generation <= own.generation) return false;
  const known = members && [...members, ...own.groups.flatMap(({ voters }) => voters)];
  return known?.includes(next.groups[0]!.voters[0]!) ?? true;
}

/** True when `next` keeps a group that a node under `own` may have been in, and has given up in another recovery. */
export const leadsBack = (next: Charter, own: Charter): boolean =>
  own.generation > 1 &&
  next.groups.some(
    ({ keptFrom }, group) =>
      keptFrom !== undefined &&
      keptFrom !== originOf(own, group) &&
      (own.replaces?.includes(keptFrom) ?? true),
  );

export const memberName = (node: NodeId, memory: string): MemberId => `${node}/${memory}`;
export const nodeOfMember = (member: MemberId): NodeId => asNodeId(member.slice(0, member.indexOf("/")));

export const groupOfKey = (
  { groups }: { readonly groups: readonly Pick<GroupCharter, "from">[] },
  key: string,
): number => groups.findLastIndex(({ from }) => from <= key);

/** The key whose position on the ring is that of the group. */
export const ringKeyOf = (group: number): Key => asKey(`raft/${group}`);

/** All nodes of the ring, in the order in which they get a vote in this group. */
export const preferenceOf = (ring: Ring, group: number): readonly NodeId[] =>
  ring.owners(ringKeyOf(group), ring.nodes.length);
