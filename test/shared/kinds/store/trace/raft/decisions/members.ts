/** The state of a node's Raft members, read from the core itself. */
import type { Replica } from "../../../../../../../shared/kinds/store/replica/replica.ts";
import type { NodeCore } from "../../../../../../../shared/node/types.ts";

export interface Member {
  readonly name: string;
  readonly role: string;
  readonly term: number;
  readonly vote: string | null;
  readonly leader: string | null;
  readonly base: number;
  readonly commit: number;
  readonly last: number;
  /** By index, from the base on. */
  readonly log: ReadonlyMap<
    number,
    { readonly term: number; readonly value?: string; readonly request?: string }
  >;
  /** One set of members, or two during a change of voters. */
  readonly voters: readonly (readonly string[])[];
  /** For a leader: what each follower has acknowledged, and the latest round of heartbeats that it has answered. */
  readonly followers: ReadonlyMap<string, { readonly match: number; readonly round: number }>;
}

export const nodeOf = (member: string): string => member.split("/")[0]!;

/** By group. */
export const membersIn = (core: NodeCore): Member[] =>
  (core as Replica).strong.groups.map(({ raft }) => {
    const { self, role, term, vote, leader, log, leading } = raft;
    const entries = log.between(log.base.index, log.lastIndex).map(({ term: own, command }, offset) => {
      const written = command && {
        request: command.request,
        ...("value" in command.write && { value: command.write.value }),
      };
      return [log.base.index + 1 + offset, { term: own, ...written }] as const;
    });
    return {
      name: self,
      role,
      term,
      vote: vote && nodeOf(vote),
      leader: leader && nodeOf(leader),
      base: log.base.index,
      commit: log.commit,
      last: log.lastIndex,
      log: new Map([[log.base.index, { term: log.base.term }], ...entries]),
      voters: [log.configuration.voters, log.configuration.outgoing].filter(({ length }) => length > 0),
      followers: new Map(
        Array.from(leading?.followers ?? [], ([name, { match, round }]) => [name, { match, round }]),
      ),
    };
  });

export const termAt = ({ log }: Member, index: number): number | undefined => log.get(index)?.term;

export const isMajority = ({ voters }: Member, nodes: readonly string[]): boolean =>
  voters.every((set) => 2 * set.filter((member) => nodes.includes(nodeOf(member))).length > set.length);

/** The voters that have a leader's entry, as far as it knows. */
export const holdersOf = (leader: Member, index: number): string[] =>
  [...new Set(leader.voters.flat())]
    .filter((member) => member === leader.name || (leader.followers.get(member)?.match ?? 0) >= index)
    .map(nodeOf)
    .sort();
