/**
 * Chooses the members of a group, so that they follow the ring without an operator.
 *
 * Every node is a member: it begins as a learner, and gets a free vote when it is up to date. A voter that is only dead
 * keeps its vote. A voter whose node left or lost its disk is replaced. Without a replacement, the group shrinks, but
 * not below three voters: when a cluster is stopped node by node, the last disk must not become the only one that counts.
 *
 * With zones, a free vote goes to the zone with the fewest voters. Nobody is demoted later, so the vote waits for a
 * reachable node of that zone to catch up, unless fewer than three would vote meanwhile.
 */
import { membersOf } from "../raft/quorum.ts";
import type { Configuration, MemberId } from "../raft/types.ts";
import type { NodeId } from "../../../ids.ts";
import type { Zones } from "../ring/zones.ts";
import { nodeOfMember } from "./charter.ts";

const votersMin = 3;

const isSame = (a: readonly MemberId[], b: readonly MemberId[]) =>
  a.toSorted().join() === b.toSorted().join();

export interface Surroundings {
  /** The nodes that have not left, in the order in which they get a vote. */
  readonly nodes: readonly NodeId[];
  /** The member as which each node last introduced itself. */
  readonly introduced: ReadonlyMap<NodeId, MemberId>;
  readonly votersMax: number;
  readonly isUpToDate: (member: MemberId) => boolean;
  /** Absent without zones. */
  readonly spread?: Spread | undefined;
}

interface Spread {
  readonly zones: Zones;
  readonly isReachable: (node: NodeId) => boolean;
}

/** The learners that get the free votes now. `nodes` are in the order in which they get a vote. */
function promotedByZone(
  voters: readonly MemberId[],
  ready: readonly MemberId[],
  { nodes, votersMax }: Pick<Surroundings, "nodes" | "votersMax">,
  { zones, isReachable }: Spread,
): MemberId[] {
  const seated = voters.map(nodeOfMember);
  const promoted: MemberId[] = [];
  const learnerOf = (node: NodeId): MemberId | undefined =>
    ready.find((member) => nodeOfMember(member) === node);
  const votesBeside = (node: NodeId): number => seated.filter((other) => zones[other] === zones[node]).length;
  while (seated.length < votersMax) {
    const free = nodes.filter((node) => !seated.includes(node));
    const mayWait = voters.length + promoted.length >= votersMin;
    const candidates = [...free.filter(learnerOf), ...(mayWait ? free.filter(isReachable) : [])];
    const [next] = candidates.sort((one, other) => votesBeside(one) - votesBeside(other));
    if (next === undefined) break;
    seated.push(next);
    const learner = learnerOf(next);
    if (learner !== undefined) promoted.push(learner);
  }
  return promoted;
}

/** True when the vote of a node that has left is still to be passed on or given up. `nodes` have not left. */
export function isVoteMoving(
  { voters, outgoing, isPinned }: Configuration,
  nodes: readonly NodeId[],
): boolean {
  if (outgoing.length > 0) return true;
  const staying = voters.filter((voter) => nodes.includes(nodeOfMember(voter))).length;
  const canDecide = 2 * staying > voters.length;
  return (
    !isPinned && canDecide && staying < voters.length && (staying < nodes.length || voters.length > votersMin)
  );
}

/** The next configuration, or null when the present one is right. */
export function nextConfiguration(
  present: Configuration,
  { nodes, introduced, votersMax, isUpToDate, spread }: Surroundings,
): Omit<Configuration, "outgoing"> | null {
  const isGone = (member: MemberId): boolean => {
    const node = nodeOfMember(member);
    return !isUpToDate(member) && (!nodes.includes(node) || (introduced.get(node) ?? member) !== member);
  };
  const { isPinned } = present;
  const wanted = isPinned ? present.voters.length : votersMax;
  const voters: MemberId[] = [];
  const fill = (count: number, members: readonly MemberId[]): void => {
    for (const member of members) {
      const hasVote = voters.some((voter) => nodeOfMember(voter) === nodeOfMember(member));
      if (voters.length < count && !hasVote) voters.push(member);
    }
  };
  const eligible = isPinned ? present.voters.map(nodeOfMember) : nodes;
  const ready = present.learners.filter(isUpToDate);
  fill(
    wanted,
    present.voters.filter((member) => !isGone(member)),
  );
  fill(
    wanted,
    spread === undefined || isPinned
      ? eligible.flatMap((node) => ready.filter((member) => nodeOfMember(member) === node))
      : promotedByZone(voters, ready, { nodes, votersMax }, spread),
  );
  fill(isPinned ? wanted : Math.min(wanted, votersMin), present.voters);

  const known = new Set([...membersOf(present), ...nodes.flatMap((node) => introduced.get(node) ?? [])]);
  const learners = [...known].filter((member) => !voters.includes(member) && !isGone(member));
  if (isSame(voters, present.voters) && isSame(learners, present.learners)) return null;
  return { voters: voters.sort(), learners: learners.sort(), isPinned };
}
