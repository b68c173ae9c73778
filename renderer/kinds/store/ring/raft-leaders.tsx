/** The Raft groups in words. Each has a position on the ring, from which the ring chooses its voters. */
import type { SessionModel } from "../../../../shared/trace/model.ts";
import { groupsOf, describeRange } from "../../../../shared/kinds/store/trace/raft/groups.ts";
import { nodeOf } from "../../../../shared/kinds/store/trace/raft/state.ts";

export function LeaderList({ model }: { readonly model: SessionModel }) {
  return groupsOf(model).map(({ number, leader, configuration }) => (
    <p key={number}>
      <b>
        {leader?.node ?? "Nobody"} leads Raft group {number}
      </b>{" "}
      ({describeRange(model.raft, number)}). Voters: {configuration.voters.map(nodeOf).sort().join(", ")}.
    </p>
  ));
}
