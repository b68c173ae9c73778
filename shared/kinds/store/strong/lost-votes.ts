/** Voters whose nodes run as new members, because they lost their logs or were started on another data directory. */
import type { NodeId } from "../../../ids.ts";
import { isQuorum } from "../raft/quorum.ts";
import type { Configuration, MemberId } from "../raft/types.ts";
import { nodeOfMember } from "./charter.ts";

/** The member that each node is now, as far as that is known. */
export type Introduced = ReadonlyMap<NodeId, MemberId>;

export const recoveryAdvice =
  "Start all voters on their own data directories. If a majority of them has lost its log for good, to damage, a restore or a lost disk, send POST /api/v1/raft/recover.";

export const isReplaced = (voter: MemberId, introduced: Introduced): boolean =>
  (introduced.get(nodeOfMember(voter)) ?? voter) !== voter;

/** True when too few voters are left for an election, or when a member without a log cannot tell. */
export const mayNeedRecovery = (configuration: Configuration, introduced: Introduced): boolean =>
  configuration.voters.length === 0 || !isQuorum(configuration, (voter) => !isReplaced(voter, introduced));
