/** Admin commands for a group: who leads it, and who votes. Operators name nodes; Raft knows members. */
import { isQuorum, membersOf } from "../raft/quorum.ts";
import type { Raft } from "../raft/raft.ts";
import type { MemberId } from "../raft/types.ts";
import type { NodeId } from "../../../ids.ts";
import { listed } from "../../../text/listed.ts";
import { nodeOfMember } from "./charter.ts";
import type { Chunk } from "./machine.ts";
import type { Command, AdminCommand } from "./operations.ts";

/** True when this member sees what the admin command asks for. */
export function isApplied(order: AdminCommand, { log, leader, term }: Raft<Command, Chunk>): boolean {
  if (leader === null || log.termAt(log.commit) !== term) return false;
  if (order.kind === "transfer") return nodeOfMember(leader) === order.to;
  const { voters, outgoing, isPinned } = log.configuration;
  if (!log.isConfigurationCommitted || outgoing.length > 0) return false;
  if (order.nodes === null) return !isPinned;
  return isPinned && voters.map(nodeOfMember).sort().join() === [...new Set(order.nodes)].sort().join();
}

/** Begins to carry out the order, unless the leader is busy. Returns the reason when it is refused. */
export function applyAdminCommand(order: AdminCommand, raft: Raft<Command, Chunk>): string | null {
  const { leading, log } = raft;
  if (leading === null || !leading.isSteady || isApplied(order, raft)) return null;
  const members = membersOf(log.configuration);
  const memberAt = (node: NodeId): MemberId | undefined => {
    const found = members.filter((member) => nodeOfMember(member) === node);
    return found.find((member) => leading.isUpToDate(member)) ?? found[0];
  };
  const group = `Raft group ${order.group}`;
  const named = order.kind === "transfer" ? [order.to] : [...new Set(order.nodes)];
  const stranger = named.find((node) => memberAt(node) === undefined);
  if (stranger !== undefined)
    return `${stranger} is not a member of ${group}. Its members are ${listed(members.map(nodeOfMember))}.`;

  if (order.kind === "transfer") {
    const to = memberAt(order.to)!;
    if (!log.configuration.voters.includes(to))
      return `${order.to} is a learner of ${group}: make it a voter first.`;
    if (raft.transfer(to)?.kind !== "no-quorum" || leading.isNew) return null;
    return `${order.to} cannot lead ${group}, because it does not answer or is far behind. Nothing was changed.`;
  }
  const voters = order.nodes === null ? log.configuration.voters : named.map((node) => memberAt(node)!);
  const learners = members.filter((member) => !voters.includes(member));
  const wanted = { voters, learners, isPinned: order.nodes !== null };
  // A leader that is to lose its vote hands over first. The order is repeated, so its successor carries it out.
  const successor = voters.includes(raft.self) ? undefined : leading.successorAmong(voters);
  const hasQuorum = isQuorum({ ...wanted, outgoing: log.configuration.voters }, (member) =>
    leading.isUpToDate(member),
  );
  const refusal = successor !== undefined && hasQuorum ? raft.transfer(successor) : raft.reconfigure(wanted);
  if (refusal?.kind !== "no-quorum" || leading.isNew) return null;
  const missing = listed(refusal.missing.map(nodeOfMember));
  return `${group} would lose its quorum with these voters, because it has no recent answer from ${missing}. Nothing was changed.`;
}
