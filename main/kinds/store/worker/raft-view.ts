/** `GET /api/v1/raft`: what this node knows of each Raft group. Only a leader knows how far its followers are. */
import { nodeOfMember } from "../../../../shared/kinds/store/strong/charter.ts";
import type { Group } from "../../../../shared/kinds/store/strong/group.ts";
import type { Subject } from "./views.ts";

export function raftStatus({ node, replica }: Subject) {
  const { charter, groups, rival } = replica.strong;
  return {
    node_id: node,
    founded: charter !== null,
    generation: charter?.generation ?? 0,
    ...(rival !== null && { rival }),
    groups: groups.map((group) => groupStatus(group, charter!.groups[group.number]!.from)),
  };
}

function groupStatus({ number, raft, machine, violation }: Group, from: string) {
  const { log, leading } = raft;
  const { voters, outgoing, learners, isPinned } = log.configuration;
  return {
    group: number,
    keys_from: from,
    keys: machine.tables.size("strong", "keys"),
    member: raft.self,
    role: raft.role,
    term: raft.term,
    vote: raft.vote && nodeOfMember(raft.vote),
    leader: raft.leader && nodeOfMember(raft.leader),
    voters: voters.map(nodeOfMember),
    outgoing_voters: outgoing.map(nodeOfMember),
    learners: learners.map(nodeOfMember),
    voters_pinned: isPinned,
    log: { compacted: log.base.index, commit: log.commit, last: log.lastIndex, last_term: log.lastTerm },
    ...(leading !== null && {
      followers: Array.from(leading.followers, ([member, { match, mode }]) => ({
        member,
        match,
        mode,
        up_to_date: leading.isUpToDate(member),
      })),
    }),
    ...(violation !== null && { violation }),
  };
}
