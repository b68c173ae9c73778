/**
 * Follows the Raft groups of a run by the events of its nodes: who leads, and who has the leader's log. Both worlds use
 * it to decide when a run begins, steps use it to wait and to aim faults, and expectations to judge the end.
 */
import type { NodeId } from "../../../ids.ts";
import { asksForRaft, strongSettingsOf } from "../replication/strong-settings.ts";
import type { RecordedEvent, TraceEvent } from "../../../events/event.ts";
import type { RaftEventDetails } from "../trace/raft-names.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { exitOf } from "../../../trace/faults/processes.ts";

export type RaftEvent = {
  [Name in keyof RaftEventDetails]: { readonly name: Name; readonly detail: RaftEventDetails[Name] };
}[keyof RaftEventDetails];

export const isRaftEvent = ({ type, op }: Pick<TraceEvent, "type" | "op">): boolean =>
  op === "consensus" && type === "local";

export const raftEventOf = (event: RecordedEvent): RaftEvent | null =>
  isRaftEvent(event) ? (event as unknown as RaftEvent) : null;

interface Member {
  readonly node: NodeId;
  name: string;
  term: number;
  /** The index of the first entry of its leadership; null when it does not lead. */
  leadsFrom: number | null;
  last: number;
  lastTerm: number;
  commit: number;
  members: RaftEventDetails["raft-log"]["members"];
}

type Cluster = Pick<Scenario["cluster"], "nodes" | "gossip" | "replication">;

export class RaftGroups {
  readonly #cluster: Cluster;
  /** The members of each process, by group. */
  readonly #nodes = new Map<NodeId, Member[]>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** True when the groups that the settings ask for are complete. Nodes without gossip never meet to found any. */
  get isReady(): boolean {
    return this.areComplete(this.#cluster.nodes);
  }

  /** With manual elections, each node must also know of the last commit, so that all such clusters begin alike. */
  areComplete(nodes: readonly NodeId[]): boolean {
    const { gossip, replication: { consistency, raft } = {} } = this.#cluster;
    if (!gossip || !asksForRaft(consistency, raft)) return true;
    const voters = Math.min(nodes.length, strongSettingsOf(raft).voters);
    return (
      this.lag(nodes) === null &&
      this.#nodes.get(nodes[0]!)!.every(({ members }) => members.voters.length === voters) &&
      (raft?.elections !== "manual" ||
        nodes.every((node) => this.#nodes.get(node)!.every(({ commit, last }) => commit === last)))
    );
  }

  /** The member that leads the highest term. A leader that is cut off counts until another one is elected. */
  leaderOf(group = 0): Readonly<Member> | undefined {
    const members = [...this.#nodes.values()].flatMap((groups) => groups[group] ?? []);
    return members.filter(({ leadsFrom }) => leadsFrom !== null).sort((a, b) => b.term - a.term)[0];
  }

  /** Null when a wanted node leads and has committed an entry of its term; otherwise a clause that says why not. */
  unled(wanted: true | NodeId | readonly NodeId[], group = 0): string | null {
    const leader = this.leaderOf(group);
    if (leader === undefined) return `Raft group ${group} has no leader`;
    const { node, term, commit, leadsFrom } = leader;
    if (wanted !== true && ![wanted].flat().includes(node)) return `${node} leads term ${term}`;
    return commit < leadsFrom! ? `${node} leads term ${term}, but has committed nothing in it` : null;
  }

  /** Null when these nodes have the whole log of every leader; otherwise the first difference as a clause. */
  lag(nodes: readonly NodeId[]): string | null {
    const { splits } = strongSettingsOf(this.#cluster.replication?.raft);
    for (let group = 0; group <= splits.length; group++) {
      const leader = this.leaderOf(group);
      const named = `Raft group ${group}`;
      if (leader === undefined) return `${named} has no leader`;
      const { last, term, commit, members } = leader;
      if (commit < last) return `${leader.node} has not committed entry ${last} of ${named}`;
      if (members.outgoing.length > 0) return `${named} is changing its voters`;
      for (const node of nodes) {
        const member = this.#nodes.get(node)?.[group];
        if (member === undefined || ![...members.voters, ...members.learners].includes(member.name))
          return `${node} is not a member of ${named}`;
        if (member.last !== last || member.lastTerm !== term)
          return `${node} lacks entry ${last} of ${named}`;
      }
    }
    return null;
  }

  /** The process of this node has ended, or is about to. */
  forget(node: NodeId): void {
    this.#nodes.delete(node);
  }

  see(recorded: RecordedEvent): void {
    const { node } = recorded;
    const exit = exitOf(recorded);
    if (exit !== undefined) this.forget(exit.node);
    const event = raftEventOf(recorded);
    // A recovery may keep groups. Each of the others begins with its log.
    if (event?.name === "raft-charter")
      this.#nodes.set(node, this.#nodes.get(node)?.slice(0, event.detail.splits.length + 1) ?? []);
    const groups = this.#nodes.get(node);
    if (event === null || groups === undefined || !("group" in event.detail)) return;
    const member = groups[event.detail.group];
    if (event.name === "raft-log") {
      const { group, member: name, last, commit, members, terms, baseTerm } = event.detail;
      const lastTerm = terms.at(-1)?.[1] ?? baseTerm;
      const before = event.detail.reason === "start" ? undefined : member;
      groups[group] = { node, term: 0, leadsFrom: null, ...before, name, last, lastTerm, commit, members };
    } else if (member !== undefined) follow(member, event);
  }
}

function follow(member: Member, { name, detail }: RaftEvent): void {
  switch (name) {
    case "raft-role":
      member.term = detail.term;
      member.leadsFrom = detail.role === "leader" ? (member.leadsFrom ?? member.last + 1) : null;
      break;
    case "raft-append":
      member.last = detail.index + detail.entries.length - 1;
      member.lastTerm = detail.entries.at(-1)!.term;
      member.members = detail.members ?? member.members;
      break;
    case "raft-commit":
      member.commit = detail.index;
      break;
    case "raft-violation":
      member.leadsFrom = null;
      break;
    default:
  }
}
