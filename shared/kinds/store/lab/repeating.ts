/** The store's part in repeating a demonstration: the orders of an operator, and the state of Raft to compare. */
import type { Fact, KindRepeating } from "../../../lab/hand/continue/types.ts";
import { isDown } from "../../../trace/faults/processes.ts";
import type { SessionModel } from "../../../trace/state/model.ts";
import { steeringOf } from "../scenario/acts.ts";
import { type RaftMember, termAt } from "../trace/raft/state.ts";
import { compareNodes } from "./commands.ts";
import type { RaftOrder, StoreCluster } from "./types.ts";

export const storeRepeating: KindRepeating = {
  factsOf: (model) => [...model.raft.members.flatMap(raftFacts), ...deathFacts(model)],
  performer(action) {
    switch (action.name) {
      case "compare":
        return (cluster) => compareNodes(cluster as StoreCluster, action.value.node, action.value.with);
      case "campaign":
      case "transfer":
      case "voters": {
        const { node, order } = steeringOf(action);
        return (cluster) => (cluster as StoreCluster).backend.steer(node, order as RaftOrder);
      }
      default:
        return null;
    }
  },
};

function raftFacts(member: RaftMember): Fact[] {
  const { node, group, role, term, vote, leader, commit, base, last, newest } = member;
  const who = group === 0 ? node : `${node} in group ${group}`;
  // The text of a configuration names members, and their names are random.
  const texts = new Map(newest.map((entry) => [entry.index, entry.isConfiguration ? "voters" : entry.text]));
  const log = Array.from({ length: last - base }, (_, place) => base + place + 1).map((index) =>
    `${texts.get(index) ?? ""} (term ${termAt(member, index)})`.trim(),
  );
  return [
    { about: `the role of ${who}`, value: [role] },
    { about: `the term of ${who}`, value: [term] },
    // A vote no longer matters in a term that has its leader.
    { about: `the vote of ${who}`, value: leader === null && vote !== null ? [vote] : [] },
    { about: `the Raft log of ${who}`, value: log },
    { about: `the commit index of ${who}`, value: [commit] },
  ];
}

/** Whom a node takes for dead decides where it sends copies and hints. */
const deathFacts = ({ beliefs, nodes }: SessionModel): Fact[] =>
  [...nodes]
    .filter(([, { status }]) => !isDown(status))
    .map(([node]) => ({
      about: `the nodes that ${node} has declared dead`,
      value: [...(beliefs.get(node) ?? [])]
        .flatMap(([of, { status }]) => (status === "dead" ? of : []))
        .sort(),
      isLoose: true,
    }));
