/** Notices the groups that have had no leader for longer than an election takes, and says what they need. */
import type { TimeMs } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { nodeOfMember } from "./charter.ts";
import type { Group } from "./group.ts";
import { type Introduced, isReplaced, recoveryAdvice } from "./lost-votes.ts";
import { manualElectionAdvice } from "./requests.ts";

const electionsMax = 5;

export class Leaderless {
  readonly #since = new WeakMap<Group, TimeMs>();

  /** To be called a few times a second. */
  check(groups: readonly Group[], now: TimeMs): void {
    for (const group of groups) {
      if (group.raft.leader !== null) this.#since.delete(group);
      else if (!this.#since.has(group)) this.#since.set(group, now);
    }
  }

  sentences(groups: readonly Group[], introduced: Introduced, now: TimeMs): string[] {
    const isOverdue = (group: Group): boolean =>
      !group.raft.hasElectionTimer ||
      now - (this.#since.get(group) ?? now) > electionsMax * group.raft.timers.election;
    return groups
      .filter((group) => group.raft.leader === null && group.violation === null && isOverdue(group))
      .map((group) => sentenceOf(group, introduced));
  }
}

function sentenceOf({ number, raft }: Group, introduced: Introduced): string {
  const { voters } = raft.log.configuration;
  if (voters.length === 0)
    return `${nodeOfMember(raft.self)} has no log of Raft group ${number}, and waits for a leader to send it. ${recoveryAdvice}`;
  if (!raft.hasElectionTimer) return `Raft group ${number} waits for a leader. ${manualElectionAdvice}`;
  const replaced = voters.filter((voter) => isReplaced(voter, introduced));
  const folders =
    replaced.length === 0
      ? ""
      : ` The vote of ${listed(replaced.map(nodeOfMember))} is in a different data directory from the one in use, or is lost.`;
  return `Raft group ${number} waits for a leader, which needs a majority of ${listed(voters.map(nodeOfMember))}.${folders} ${recoveryAdvice}`;
}
