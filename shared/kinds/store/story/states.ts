/** The fields of a member of the first Raft group that a slide can show. */
import type { NodeId } from "../../../ids.ts";
import { type Cell, type NodeState, none, type StateField } from "../../../pictures/story/states.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, naturalOrder, timeOrder } from "../../../trace/event-log.ts";
import { fieldOf } from "../../../events/typed.ts";
import { foldRaft, formatIndex, noRaft, type RaftMember } from "../trace/raft/state.ts";

const cellsMax = 3;

/** The entries that were appended after `since`, and the one before them. */
function cellsOf(eventLog: EventLog, { newest, commit }: RaftMember, since: RecordedEvent): Cell[] {
  const old = newest.findLastIndex(({ event }) => timeOrder(eventLog.event(event)!, since) < 0);
  return newest
    .slice(Math.max(0, old))
    .slice(-cellsMax)
    .map(({ index, text }) => ({ text: `${formatIndex(index)}: ${text}`, isCommitted: index <= commit }));
}

const listed = (nodes: readonly NodeId[]): StateField => ({ value: nodes.toSorted(naturalOrder).join(", ") });

export function raftStates(eventLog: EventLog, node: NodeId, since: RecordedEvent): NodeState[] {
  let state = noRaft;
  // The fold forgets the votes of a candidate when it wins, and that is when a class wants to count them.
  let won = { term: 0, votes: new Set<NodeId>() };
  return eventLog
    .lane(node)
    .filter((event) => fieldOf(event, "group") === 0)
    .flatMap((event) => {
      state = foldRaft(state, event);
      const [member] = state.members;
      if (member === undefined) return [];
      const { role, term, vote, leader, commit, last, granted, matches } = member;
      const stands = role === "candidate" || role === "leader";
      won = { term, votes: new Set([...(won.term === term ? won.votes : []), ...(stands ? granted : [])]) };
      const copies = [
        node,
        ...matches.flatMap(([peer, index]) => (peer !== node && index >= last ? peer : [])),
      ];
      const fields = new Map<string, StateField | null>([
        ["role", { value: role }],
        ["term", { value: String(term) }],
        ["vote", { value: vote ?? none }],
        ["leader", { value: leader ?? none }],
        ["log", { value: cellsOf(eventLog, member, since) }],
        ["commit", { value: formatIndex(commit) }],
        ["votes", stands ? listed([...won.votes]) : null],
        ["copies", role === "leader" ? listed(copies) : null],
      ]);
      return { event, fields };
    });
}
