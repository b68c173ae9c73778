/**
 * The charter says which Raft groups a cluster has, and who their first voters are. It never changes. Every message
 * names its charter, so the terms and logs of two foundings cannot be confused.
 *
 * A member is a node together with one memory: `node-1/k3x9a2`. A node that lost its disk may have forgotten a vote or
 * an entry, so it comes back as a new member, first as a learner.
 */
import type { MemberId } from "../consensus/types.ts";
import { asKey, asNodeId, type Key, type NodeId } from "../ids.ts";
import type { Ring } from "../ring/ring.ts";

export interface Charter {
  readonly id: string;
  /** 1, and one more with each recovery by an operator. A higher generation replaces a lower one. */
  readonly generation: number;
  /** In the order of their keys. Each has the keys from `from` up to those of the next group. */
  readonly groups: readonly FoundedGroup[];
}

export interface FoundedGroup {
  readonly from: string;
  readonly voters: readonly MemberId[];
  /**
   * The base of the first voters' logs; at least 1. Everybody else begins at 0, and so with a snapshot, which replaces
   * whatever rows it had before.
   */
  readonly index: number;
}

export const memberName = (node: NodeId, memory: string): MemberId => `${node}/${memory}`;
export const nodeOfMember = (member: MemberId): NodeId => asNodeId(member.slice(0, member.indexOf("/")));

export const groupOfKey = (
  { groups }: { readonly groups: readonly Pick<FoundedGroup, "from">[] },
  key: string,
): number => groups.findLastIndex(({ from }) => from <= key);

/** The key whose position on the ring is that of the group. */
export const ringKeyOf = (group: number): Key => asKey(`raft/${group}`);

/** All nodes of the ring, in the order in which they get a vote in this group. */
export const preferenceOf = (ring: Ring, group: number): readonly NodeId[] =>
  ring.owners(ringKeyOf(group), ring.nodes.length);
