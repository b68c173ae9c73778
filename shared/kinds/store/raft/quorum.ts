/**
 * Majorities of a configuration. During a change of voters, every decision needs a majority of the new voters and one
 * of the outgoing voters, so the two sets can never decide apart from each other.
 *
 * Source: Ongaro 2014, "Consensus: Bridging Theory and Practice", §4.3 (joint consensus).
 */
import type { Configuration, MemberId } from "./types.ts";

export const noMembers: Configuration = { voters: [], outgoing: [], learners: [], isPinned: false };

export const isVoter = ({ voters, outgoing }: Configuration, member: MemberId): boolean =>
  voters.includes(member) || outgoing.includes(member);

/** The voters of both sets. */
export const votersOf = ({ voters, outgoing }: Configuration): MemberId[] => [
  ...new Set([...voters, ...outgoing]),
];

export const membersOf = ({ voters, outgoing, learners }: Configuration): MemberId[] => [
  ...new Set([...voters, ...outgoing, ...learners]),
];

/** The highest value that a quorum has reached: an index, a round of heartbeats, a time. */
export function quorumValue(
  { voters, outgoing }: Configuration,
  valueOf: (member: MemberId) => number,
): number {
  const value = majorityValue(voters, valueOf);
  return outgoing.length === 0 ? value : Math.min(value, majorityValue(outgoing, valueOf));
}

export const isQuorum = (configuration: Configuration, agrees: (member: MemberId) => boolean): boolean =>
  quorumValue(configuration, (member) => Number(agrees(member))) === 1;

function majorityValue(voters: readonly MemberId[], valueOf: (member: MemberId) => number): number {
  const falling = voters.map(valueOf).sort((a, b) => b - a);
  return falling[voters.length >> 1] ?? -Infinity;
}
