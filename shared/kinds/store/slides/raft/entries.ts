/** The entries of the first Raft group over a run: which node has each, which were committed, and which were lost. */
import type { NodeId } from "../../../../ids.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { foldRaft, noRaft, type RaftMember, termAt } from "../../trace/raft/state.ts";
import { isOfFirstGroup } from "./cast.ts";

export interface Entry {
  /** The same on all nodes. It includes the text, because a lesson may break Raft's log matching. */
  readonly id: string;
  readonly index: number;
  readonly term: number;
  readonly text: string;
  /** The event that appended it, or for a lost entry the one that took it away. */
  readonly event: number;
}

export interface Entries {
  /** Each entry once, as it was first appended. */
  readonly all: readonly Entry[];
  /** Ids of the entries that some node has committed. */
  readonly committed: ReadonlySet<string>;
  /** Those of them that were committed only through an entry of a later term. */
  readonly indirect: ReadonlySet<string>;
  /** Entries that a node had, and that were overwritten or gone after a restart. A snapshot loses none. */
  readonly lost: ReadonlyMap<NodeId, readonly Entry[]>;
}

export const entriesOf = (member: RaftMember): Entry[] =>
  member.newest.flatMap(({ index, text, event }) => {
    const term = termAt(member, index);
    return term === null ? [] : [{ id: `${index} ${term} ${text}`, index, term, text, event }];
  });

export function entriesIn(eventLog: EventLog): Entries {
  const [all, committed] = [new Map<string, Entry>(), new Set<string>()];
  const [held, lost] = [new Map<NodeId, readonly Entry[]>(), new Map<NodeId, readonly Entry[]>()];
  const indirect = new Set<string>();
  let state = noRaft;
  for (const event of eventLog.all.filter(isOfFirstGroup).sort(timeOrder)) {
    state = foldRaft(state, event);
    const member = state.members.find(({ node }) => node === event.node);
    if (member === undefined) continue;
    const { node, base, commit } = member;
    const now = entriesOf(member);
    const had = (held.get(node) ?? []).map((entry) => ({ ...entry, event: event.id }));
    const isGone = ({ id, index }: Entry) => index > base && !now.some((entry) => entry.id === id);
    lost.set(node, [...(lost.get(node) ?? []), ...had].filter(isGone));
    held.set(node, now);
    for (const entry of now) {
      if (!all.has(entry.id)) all.set(entry.id, entry);
      if (entry.index > commit || committed.has(entry.id)) continue;
      committed.add(entry.id);
      if (termAt(member, commit) !== entry.term) indirect.add(entry.id);
    }
  }
  return { all: [...all.values()], committed, indirect, lost };
}
