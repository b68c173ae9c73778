/** Finds the groups that would lose their quorum if this node stopped now. */
import { isQuorum, isVoter } from "../raft/quorum.ts";
import type { MemberId } from "../raft/types.ts";
import type { NodeId } from "../../../ids.ts";
import { nodeOfMember } from "./charter.ts";
import type { StrongStore } from "./store.ts";

interface NeededVote {
  readonly group: number;
  /** True when the group still has its quorum, and its voters are changing or a learner can get a vote. */
  readonly canMove: boolean;
}

/** `inReach`: the other nodes that answer. Those that have no place on the ring any more are about to stop. */
export function neededVotes(
  store: StrongStore,
  inReach: readonly NodeId[],
  hasPlace: (node: NodeId) => boolean,
): NeededVote[] {
  return store.groups.flatMap(({ number, raft }) => {
    const { configuration } = raft.log;
    const { learners, outgoing, isPinned } = configuration;
    // A node that has lost its disk runs as a new member. The voter that it was will never answer.
    const answers = (member: MemberId): boolean => {
      const node = nodeOfMember(member);
      const latest = store.introducedAs(node) ?? learners.find((learner) => nodeOfMember(learner) === node);
      return inReach.includes(node) && (latest ?? member) === member;
    };
    const stays = (member: MemberId): boolean => answers(member) && hasPlace(nodeOfMember(member));
    if (!isVoter(configuration, raft.self) || isQuorum(configuration, stays)) return [];
    const voterNodes = configuration.voters.map(nodeOfMember);
    const hasHeir = learners.some(
      (learner) => stays(learner) && (!isPinned || voterNodes.includes(nodeOfMember(learner))),
    );
    const hasQuorum = isQuorum(configuration, (member) => member === raft.self || answers(member));
    return [{ group: number, canMove: hasQuorum && (hasHeir || outgoing.length > 0) }];
  });
}
