/** The commands `raft.*`. They use the nodes' ordinary HTTP API, as an operator would. */
import type { Handlers } from "../../shared/contract/handlers.ts";
import { z } from "zod";
import { LabError } from "../../shared/contract/errors.ts";
import type { RaftResults } from "../../shared/contract/raft.ts";
import type { Cluster } from "./cluster.ts";
import type { CommandContext } from "./commands.ts";
import { throwIfRefused } from "./data.ts";
import { exchange, type ExchangeTarget } from "./exchange.ts";

const groupSchema = z.object({
  role: z.string(),
  term: z.number(),
  voters: z.array(z.string()),
  voters_pinned: z.boolean(),
});
const statusSchema = z.object({ groups: z.array(groupSchema) });
type Leader = z.infer<typeof groupSchema> & { readonly target: ExchangeTarget };

/** The running node that leads the highest term. A node that does not answer counts as one that does not lead. */
async function findLeader({ supervisor }: Cluster, group: number): Promise<Leader | undefined> {
  const running = supervisor.all().filter(({ status }) => status === "running");
  const answers = await Promise.all(
    running.map(async (target) => {
      const body = await exchange(target, { method: "GET", path: "/api/v1/raft" }).catch(() => null);
      return statusSchema.safeParse(body).data?.groups.map((status) => ({ ...status, target })) ?? [];
    }),
  );
  const count = Math.max(0, ...answers.map(({ length }) => length));
  if (count > 0 && group >= count)
    throw new LabError("bad_input", `There is no Raft group ${group}: the highest is ${count - 1}.`);
  return answers
    .flatMap((groups) => groups[group] ?? [])
    .filter(({ role }) => role === "leader")
    .sort((a, b) => b.term - a.term)[0];
}

async function leaderOf(cluster: Cluster, group: number): Promise<Leader> {
  const leader = await findLeader(cluster, group);
  if (leader !== undefined) return leader;
  throw new LabError(
    "wrong_state",
    `No running node leads Raft group ${group}. Wait for the election, or send a strong request if this cluster has had none yet.`,
  );
}

async function steer(target: ExchangeTarget, order: string, body: object): Promise<void> {
  throwIfRefused(await exchange(target, { method: "POST", path: `/api/v1/raft/${order}`, body }));
}

/** Sends an order to the leader, and returns the leader as it was before. */
async function orderLeader(cluster: Cluster, group: number, order: string, body: object): Promise<Leader> {
  const leader = await leaderOf(cluster, group);
  await steer(leader.target, order, { group, ...body });
  return leader;
}

const named = ({ target, term }: Leader) => ({ node: target.id, term });

/** `faults`: the handlers that kill and cut, with their undo. */
export function raftHandlers(
  { cluster }: CommandContext,
  faults: Pick<Handlers, "node.kill" | "partition.make">,
): Pick<Handlers, keyof RaftResults> {
  return {
    "raft.leader": async ({ group = 0 }) => {
      const leader = await findLeader(cluster(), group);
      return { leader: leader === undefined ? null : named(leader) };
    },
    "raft.transfer": async ({ group = 0, node }) => {
      const current = cluster();
      const transfer = (to: string) => orderLeader(current, group, "transfer", { to });
      const before = (await transfer(current.supervisor.get(node).id)).target.id;
      if (before !== node)
        current.undo.push({
          words: `Make ${before} the leader again`,
          now: `${before} is the leader again`,
          stands: () => current.supervisor.statusOf(before) === "running",
          undo: async () => void (await transfer(before)),
        });
      return {};
    },
    "raft.campaign": async ({ group = 0, node }) => {
      const target = cluster().supervisor.get(node);
      if (target.status !== "running")
        throw new LabError("wrong_state", `${node} is ${target.status}, so it cannot start an election.`);
      await steer(target, "campaign", { group });
      return {};
    },
    "raft.voters": async ({ group = 0, nodes }) => {
      const current = cluster();
      const choose = (voters: readonly string[] | null) =>
        orderLeader(current, group, "voters", { nodes: voters });
      const { voters, voters_pinned: werePinned } = await choose(nodes);
      current.undo.push({
        words: werePinned ? "Set the voters back" : "Let the cluster choose the voters",
        now: werePinned ? "the voters are as they were" : "the cluster chooses the voters again",
        stands: () => true,
        undo: async () => void (await choose(werePinned ? voters : null)),
      });
      return {};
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
