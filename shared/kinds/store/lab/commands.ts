/** The commands that only the store has. */
import type { CommandResults } from "../../../contract/contract.ts";
import { badInput } from "../../../contract/errors.ts";
import type { Handlers } from "../../../contract/handlers.ts";
import type { LabCluster } from "../../../lab/cluster.ts";
import { runningNode } from "../../../lab/node-checks.ts";
import { allowComparison, makeDiffer } from "./differ.ts";
import { raftHandlers } from "./raft-commands.ts";
import type { StoreCluster } from "./types.ts";

/** `faults`: the handlers that kill and cut, with their undo. */
export function storeHandlers(
  running: () => LabCluster,
  faults: Pick<Handlers, "node.kill" | "partition.make">,
) {
  // Each of these commands needs a feature that only the store has, so the lab has refused it for other kinds.
  const cluster = running as () => StoreCluster;
  return {
    ...raftHandlers(cluster, faults),
    "merkle.compare": ({ from, to }) => compareNodes(cluster(), from, to),
    "merkle.differ": (params) => makeDiffer(cluster(), params),
  } satisfies Partial<Handlers>;
}

export async function compareNodes(
  cluster: StoreCluster,
  from: string,
  to: string,
): Promise<CommandResults["merkle.compare"]> {
  if (from === to) throw badInput("A node cannot be compared with itself: choose two different nodes.");
  const [asker, peer] = [runningNode(cluster, from), cluster.supervisor.get(to).id];
  await allowComparison(cluster, [from, to]);
  return cluster.backend.compare(asker, peer);
}
