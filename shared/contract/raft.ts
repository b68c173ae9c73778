/** The commands that steer and break Raft groups. `group` is 0 unless given. */
import { z } from "zod";
import { nodeIdSchema } from "./state.ts";

const ofGroup = z.object({ group: z.number().int().min(0).optional() });

export const raftSchemas = {
  /** Asks the running nodes who leads. */
  "raft.leader": ofGroup,
  /** Makes a voter the leader. Resolves when it leads. */
  "raft.transfer": ofGroup.extend({ node: nodeIdSchema }),
  /** Lets the election timer of a node run out now. Voters that still hear a leader refuse its pre-vote. */
  "raft.campaign": ofGroup.extend({ node: nodeIdSchema }),
  /** Pins the voters. With null, the cluster chooses them again. */
  "raft.voters": ofGroup.extend({ nodes: z.array(nodeIdSchema).min(1).max(9).nullable() }),
  /** Kills the node that leads now. */
  "raft.killLeader": ofGroup,
  /** Cuts off the node that leads now. */
  "raft.isolateLeader": ofGroup,
} as const;

interface RaftLeader {
  readonly node: string;
  readonly term: number;
}

export interface RaftResults {
  "raft.leader": { /** Null while no running node leads. */ leader: RaftLeader | null };
  "raft.transfer": Record<string, never>;
  "raft.campaign": Record<string, never>;
  "raft.voters": Record<string, never>;
  "raft.killLeader": RaftLeader;
  "raft.isolateLeader": RaftLeader;
}
