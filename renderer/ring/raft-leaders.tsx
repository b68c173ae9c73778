/** The Raft groups on the ring. Each has a position, from which the ring chooses its voters. */
import { Crown } from "lucide-react";
import type { Ring } from "../../shared/ring/ring.ts";
import { ringKeyOf } from "../../shared/strong/charter.ts";
import type { SessionModel } from "../../shared/trace/model.ts";
import { groupsOf, type RaftGroup, rangeWords } from "../../shared/trace/raft/groups.ts";
import { nodeOf } from "../../shared/trace/raft/state.ts";
import { shortName } from "../base/nodes.ts";
import { onCircle } from "../cluster/geometry.ts";
import { turnOf } from "./geometry.ts";
import styles from "./ring.module.css";

/** A crown with the leader's name at the position of each group. */
export function LeaderMarks(props: {
  readonly ring: Ring;
  readonly groups: readonly RaftGroup[];
  readonly outer: number;
  readonly em: number;
}) {
  const { ring, groups, outer, em } = props;
  return groups.map(({ number, leader }) => {
    const { x, y } = onCircle({ x: 0, y: 0 }, outer + em * 0.7, turnOf(ring.position(ringKeyOf(number))));
    return (
      <g key={number} className={styles["leader"]} transform={`translate(${x},${y})`}>
        <title>{`Raft group ${number}: ${leader?.node ?? "nobody"} leads`}</title>
        <circle r={em * 1.2} />
        <Crown x={-em / 2} y={-em} width={em} height={em} />
        <text y={em * 0.8} fontSize={em * 0.9}>
          {leader === null ? "?" : shortName(leader.node)}
        </text>
      </g>
    );
  });
}

export function LeaderList({ model }: { readonly model: SessionModel }) {
  return groupsOf(model).map(({ number, leader, configuration }) => (
    <p key={number}>
      <b>
        {leader?.node ?? "Nobody"} leads Raft group {number}
      </b>{" "}
      ({rangeWords(model.raft, number)}). Voters: {configuration.voters.map(nodeOf).sort().join(", ")}.
    </p>
  ));
}
