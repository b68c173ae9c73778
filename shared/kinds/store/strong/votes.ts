/** Whether a member has caught up with its group, so that the disk of another node may be replaced. */
import type { NodeId } from "../../../ids.ts";
import { membersOf } from "../raft/quorum.ts";
import type { Ring } from "../ring/ring.ts";
import { nodeOfMember, preferenceOf } from "./charter.ts";
import type { Group } from "./group.ts";
import { nextConfiguration } from "./placement.ts";

/**
 * Says why this member is not ready; null when it is. It is ready when it has the log of
 * the present leader, and either votes or is a learner for which no vote is free.
 */
export function describeUnreadyMember(
  { number, raft, violation }: Group,
  ring: Ring,
  votersMax: number,
  isReachable: (node: NodeId) => boolean,
): string | null {
  const { log, self } = raft;
  const { configuration } = log;
  if (violation !== null) return `This node has stopped its part of Raft group ${number}.`;
  if (raft.leader === null) return `This node knows no leader of Raft group ${number}.`;
  if (raft.isBehind || log.termAt(log.commit) !== raft.term || !membersOf(configuration).includes(self))
    return `This node does not have the log of Raft group ${number} yet.`;
  if (!log.isConfigurationCommitted || configuration.outgoing.length > 0)
    return `The members of Raft group ${number} are being changed.`;
  if (configuration.voters.includes(self)) return null;
  const next = nextConfiguration(configuration, {
    nodes: preferenceOf(ring, number),
    introduced: new Map([[nodeOfMember(self), self]]),
    votersMax,
    isUpToDate: (member) => member === self,
    spread: ring.zones && { zones: ring.zones, isReachable },
  });
  return next?.voters.includes(self) ? `This node does not have its vote in Raft group ${number} yet.` : null;
}
