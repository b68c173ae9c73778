/**
 * The requests for the keys of one Raft group. A request works when its node exchanges messages with a leader that
 * exchanges messages with a majority. Beliefs of membership play no part. A wiped node runs as a new member, so the
 * voter that it was never responds.
 */
import type { NodeId } from "../../../../ids.ts";
import { isQuorum, isVoter } from "../../raft/quorum.ts";
import { nodeOf } from "../raft/state.ts";
import { type Assumption, atBest, atWorst, type Contacts } from "./contacts.ts";
import { type Bounds, boundsOf, type Team } from "./margin.ts";
import { agreed, type Doubt, failing, type Operation, type Outcome, unknown } from "./outcome.ts";
import type { Member, Situation } from "./situation.ts";

const configurationOf = ({ configuration }: Member) => ({ ...configuration, isPinned: false });

export class RaftRequests {
  readonly #situation: Situation;
  readonly #contacts: Contacts;
  /** The members that run. */
  readonly #members: readonly Member[];
  /** The newest of them that leads and may reach a majority. */
  readonly #leader: Member | undefined;

  constructor(situation: Situation, contacts: Contacts, group: number) {
    this.#situation = situation;
    this.#contacts = contacts;
    this.#members = situation.members.filter(
      (member) => member.group === group && situation.running.includes(member.node),
    );
    [this.#leader] = this.#members
      .filter((member) => member.role === "leader" && this.#teamOf(member, atBest) !== null)
      .sort((a, b) => b.term - a.term);
  }

  through(entry: NodeId, operation: Operation): Outcome {
    const leader = this.#leader;
    const own = this.#members.find(({ node }) => node === entry);
    if (own !== undefined && operation === "read" && this.#situation.strong.reads === "local")
      return { is: "working", responding: [entry], of: own.configuration.voters.length };
    const doubt = this.#instability;
    if (doubt !== undefined) {
      const mayReach = this.#candidates(atBest).some(
        (team) => atBest(this.#contacts.direct(entry, team.leader)) === "responds",
      );
      return mayReach ? unknown(doubt) : this.#withoutLeader(own);
    }
    if (leader === undefined) return this.#withoutLeader(own);
    const contact = this.#contacts.direct(entry, leader.node);
    const failure = failing({ kind: "leader", leader: leader.node });
    if (atBest(contact) !== "responds") return failure;
    if (own?.leader !== leader.node || own.term !== leader.term)
      return unknown(contact.doubt ?? { kind: "election" });
    const responding = this.#teamOf(leader, atWorst)!.needs[0]!.pool;
    const success: Outcome = { is: "working", responding, of: leader.configuration.voters.length };
    return agreed(contact.doubt === undefined ? [success] : [success, failure], contact.doubt);
  }

  get bounds(): Bounds {
    const { overloaded } = this.#situation;
    const possible = this.#candidates(atBest);
    const isLed = this.#leader !== undefined && this.#instability === undefined;
    const certain = isLed
      ? this.#candidates(atWorst).filter(({ leader }) => !overloaded.includes(leader))
      : [];
    const [busy] = overloaded;
    const doubt =
      this.#instability ??
      possible.map(({ leader }) => this.#doubtOf(leader)).find((each) => each !== undefined) ??
      (busy && { kind: "overload", node: busy });
    return boundsOf(certain, possible, doubt);
  }

  /** Why the leader may change. Undefined when it stays, or when none can be elected. */
  get #instability(): Doubt | undefined {
    const leader = this.#leader;
    if (leader === undefined) return this.#candidates(atBest).length > 0 ? { kind: "election" } : undefined;
    if (this.#teamOf(leader, atWorst) === null) return this.#doubtOf(leader.node);
    const { preVote, elections } = this.#situation.strong;
    const hears = (from: NodeId, to: NodeId): boolean => this.#situation.links[`${from}>${to}`] !== "blocked";
    const isRival = (member: Member): boolean => {
      const others = this.#members.filter((other) => other !== member && hears(member.node, other.node));
      if (member.term > leader.term)
        return (
          (hears(leader.node, member.node) && others.includes(leader)) || (!preVote && others.length > 0)
        );
      // Without pre-vote, a voter that misses heartbeats raises its term, and that deposes the leader.
      const mayMiss = (this.#situation.links[`${leader.node}>${member.node}`] ?? "delayed") !== "delayed";
      return (
        !preVote &&
        elections !== "manual" &&
        mayMiss &&
        isVoter(configurationOf(member), member.name) &&
        others.length > 0
      );
    };
    return this.#members.some(isRival) ? { kind: "election" } : undefined;
  }

  /** The voters that could lead. */
  #candidates(assume: Assumption): Team[] {
    const isManual = this.#situation.strong.elections === "manual";
    return this.#members.flatMap((member) => {
      const mayLead =
        isVoter(configurationOf(member), member.name) && !(isManual && member.role === "follower");
      return mayLead ? (this.#teamOf(member, assume) ?? []) : [];
    });
  }

  #responds(to: NodeId, voter: string, assume: Assumption): boolean {
    return (
      this.#members.some(({ name }) => name === voter) &&
      assume(this.#contacts.direct(to, nodeOf(voter))) === "responds"
    );
  }

  /** Null when the member reaches no majority. All members that know the leader's configuration are counted by it. */
  #teamOf(member: Member, assume: Assumption): Team | null {
    const responds = (voter: string): boolean => this.#responds(member.node, voter, assume);
    const configuration = configurationOf(member);
    if (member.node in this.#situation.troubled && assume === atWorst) return null;
    if (!isQuorum(configuration, responds)) return null;
    const needs = [configuration.voters, configuration.outgoing]
      .filter(({ length }) => length > 0)
      .map((voters) => ({ pool: voters.filter(responds).map(nodeOf), count: (voters.length >> 1) + 1 }));
    return { leader: member.node, needs };
  }

  #doubtOf(node: NodeId): Doubt | undefined {
    return this.#members
      .map((member) => this.#contacts.direct(node, member.node).doubt)
      .find((each) => each !== undefined);
  }

  #withoutLeader(own: Member | undefined): Outcome {
    const voters = own?.configuration.voters ?? [];
    const responding = voters.filter((voter) => this.#responds(own!.node, voter, atBest)).length;
    const needed = (voters.length >> 1) + 1;
    const isShort = voters.length > 0 && responding < needed;
    return failing(
      isShort
        ? { kind: "majority", responding, of: voters.length, needed }
        : { kind: "leader", leader: null },
    );
  }
}
