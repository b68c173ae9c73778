/** The commands `raft.*`. They ask the nodes as an operator would. */
import { badInput, LabError } from "../../../contract/errors.ts";
import type { Handlers } from "../../../contract/handlers.ts";
import type { RaftResults } from "../../../contract/raft.ts";
import type { GroupStatus, StoreCluster, RaftOrder } from "./types.ts";

type Leader = GroupStatus & { readonly node: string };

/** The running node that leads the highest term. A node that does not answer counts as one that does not lead. */
async function findLeader({ supervisor, backend }: StoreCluster, group: number): Promise<Leader | undefined> {
  const running = supervisor.all().filter(({ status }) => status === "running");
  const answers = await Promise.all(
    running.map(async ({ id: node }) =>
      (await backend.raftGroups(node)).map((status) => ({ ...status, node })),
    ),
  );
  const count = Math.max(0, ...answers.map(({ length }) => length));
  if (count > 0 && group >= count)
    throw badInput(`There is no Raft group ${group}: the highest is ${count - 1}.`);
  return answers
    .flatMap((groups) => groups[group] ?? [])
    .filter(({ role }) => role === "leader")
    .sort((a, b) => b.term - a.term)[0];
}

async function leaderOf(cluster: StoreCluster, group: number): Promise<Leader> {
  const leader = await findLeader(cluster, group);
  if (leader !== undefined) return leader;
  throw new LabError(
    "wrong_state",
    `No running node leads Raft group ${group}. Wait for the election or start one, or send a strong request if this cluster has had none yet.`,
  );
}

/** Sends an order to the leader, and returns the leader as it was before. */
async function orderLeader(cluster: StoreCluster, order: RaftOrder): Promise<Leader> {
  const leader = await leaderOf(cluster, order.group);
  await cluster.backend.steer(leader.node, order);
  return leader;
}

const named = ({ node, term }: Leader) => ({ node, term });

export function raftHandlers(
  cluster: () => StoreCluster,
  faults: Pick<Handlers, "node.kill" | "partition.make">,
): Pick<Handlers, keyof RaftResults> {
  return {
    "raft.leader": async ({ group = 0 }) => {
      const leader = await findLeader(cluster(), group);
      return { leader: leader === undefined ? null : named(leader) };
    },
    "raft.transfer": async ({ group = 0, node }) => {
      const current = cluster();
      const transfer = (to: string) => orderLeader(current, { kind: "transfer", group, to });
      const before = (await transfer(current.supervisor.get(node).id)).node;
      if (before !== node)
        current.undo.push({
          label: `Make ${before} the leader again`,
          now: `${before} is the leader again`,
          stands: () => current.supervisor.statusOf(before) === "running",
          undo: async () => void (await transfer(before)),
        });
    },
    "raft.campaign": async ({ group = 0, node }) => {
      const target = cluster().supervisor.get(node);
      if (target.status !== "running")
        throw new LabError("wrong_state", `${node} is ${target.status}, so it cannot start an election.`);
      await cluster().backend.steer(node, { kind: "campaign", group });
    },
    "raft.voters": async ({ group = 0, nodes }) => {
      const current = cluster();
      const choose = (voters: readonly string[] | null) =>
        orderLeader(current, { kind: "voters", group, nodes: voters });
      const { voters, isPinned: werePinned } = await choose(nodes);
      current.undo.push({
        label: werePinned ? "Set the voters back" : "Let the cluster choose the voters",
        now: werePinned ? "the voters are as they were" : "the cluster chooses the voters again",
        stands: () => true,
        undo: async () => void (await choose(werePinned ? voters : null)),
      });
    },
    "raft.killLeader": async ({ group = 0 }) => {
      const leader = named(await leaderOf(cluster(), group));
      await faults["node.kill"](leader);
      return leader;
    },
    "raft.isolateLeader": async ({ group = 0 }) => {
      const leader = named(await leaderOf(cluster(), group));
      await faults["partition.make"]({ kind: "isolate", node: leader.node });
      return leader;
    },
  };
}
