/** The commands that break and mend nodes, and how Ctrl+Z undoes each. */
import { LabError } from "../contract/errors.ts";
import type { Handlers } from "../contract/handlers.ts";
import type { NodeStatus } from "../contract/state.ts";
import type { LiveDiskFault } from "../contract/storage.ts";
import { withoutAbsent } from "../fields.ts";
import type { LabCluster } from "./types.ts";

export function nodeHandlers(cluster: () => LabCluster) {
  return {
    "node.kill": async ({ node }) => {
      await cluster().faults.kill(node);
      offerRestart(cluster(), node, "killed", `Restart ${node}`);
    },
    "node.pause": async ({ node }) => {
      const { faults, undo } = cluster();
      await faults.pause(node);
      undo.push({
        label: `Resume ${node}`,
        now: `${node} is running again`,
        stands: standing(cluster(), node, "paused"),
        undo: () => faults.resume(node),
      });
    },
    "node.resume": async ({ node }) => {
      const { faults, undo } = cluster();
      await faults.resume(node);
      undo.push({
        label: `Pause ${node} again`,
        now: `${node} is paused again`,
        stands: standing(cluster(), node, "running"),
        undo: () => faults.pause(node),
      });
    },
    "node.stop": async ({ node }) => {
      const offer = () => offerRestart(cluster(), node, "stopped", `Start ${node} again`);
      await cluster()
        .faults.stop(node)
        .then(offer, (error: unknown) => {
          // The node is still ending; when it has ended, this can be undone.
          if (error instanceof LabError && error.code === "timed_out") offer();
          throw error;
        });
    },
    "node.restart": ({ node, clock, clockStore, storage = {} }) =>
      cluster().faults.restart(node, clock ?? "keep", {
        ...(clockStore !== undefined && { clockStore }),
        storage: withoutAbsent(storage),
      }),
    "node.add": async () => {
      const { faults, undo, supervisor, network, notify } = cluster();
      const node = await faults.add();
      if (network.partition !== null)
        notify(
          "info",
          `${node} is not on any side of the partition: its links are open, so it connects the sides. Cut the network again to put it on one.`,
        );
      undo.push({
        label: `Remove ${node}`,
        now: `${node} does not belong to the cluster any more`,
        stands: () => supervisor.statusOf(node) !== undefined,
        undo: () => faults.remove(node),
      });
      return { node };
    },
    "node.remove": ({ node }) => cluster().faults.remove(node),
    "node.wipe": ({ node }) => cluster().faults.wipe(node),
    "disk.fault": ({ node, fault }) => breakDisk(cluster(), node, fault),
  } satisfies Partial<Handlers>;
}

function offerRestart(cluster: LabCluster, node: string, status: NodeStatus, label: string): void {
  const undo = () => cluster.faults.restart(node, "keep");
  cluster.undo.push({
    label,
    now: `${node} is running again`,
    stands: standing(cluster, node, status),
    undo,
  });
}

/** Whether the node is still in this state, in the same process. */
function standing({ supervisor }: LabCluster, node: string, status: NodeStatus): () => boolean {
  // A node that was killed while it was being removed is gone already.
  if (supervisor.statusOf(node) === undefined) return () => false;
  const { life } = supervisor.get(node);
  return () => supervisor.statusOf(node) === status && supervisor.get(node).life === life;
}

async function breakDisk(cluster: LabCluster, id: string, fault: LiveDiskFault): Promise<void> {
  const { disks, undo, supervisor } = cluster;
  await disks.break(id, fault);
  if (fault.kind === "power-cut") offerRestart(cluster, id, "killed", `Restart ${id}`);
  else if (fault.kind !== "heal") {
    undo.push({
      label: `Heal the disk of ${id}`,
      now: `the newest fault of ${id}’s disk has ended`,
      stands: () => supervisor.statusOf(id) !== undefined && supervisor.get(id).diskFaults.includes(fault),
      undo: () => disks.break(id, { kind: "heal", only: fault }),
    });
  }
}
