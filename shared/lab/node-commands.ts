/** The commands that break and mend nodes, and how Ctrl+Z undoes each. */
import { LabError } from "../contract/errors.ts";
import type { Handlers } from "../contract/handlers.ts";
import type { NodeStatus } from "../contract/state.ts";
import type { LiveDiskFault } from "../contract/storage.ts";
import { withoutAbsent } from "../fields.ts";
import type { LabCluster } from "./types.ts";

const done: Record<string, never> = {};

export function nodeHandlers(cluster: () => LabCluster) {
  return {
    "node.kill": async ({ node }) => {
      const { faults, undo } = cluster();
      await faults.kill(node);
      undo.push({
        label: `Restart ${node}`,
        now: `${node} is running again`,
        stands: standing(cluster(), node, "killed"),
        undo: () => faults.restart(node, "keep"),
      });
      return done;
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
      return done;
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
      return done;
    },
    "node.stop": async ({ node }) => {
      const { faults, undo } = cluster();
      const isTooSlow = await faults.stop(node).then(
        () => null,
        (error: unknown) => {
          // The node is still ending; when it has ended, this can be undone.
          if (error instanceof LabError && error.code === "timed_out") return error;
          throw error;
        },
      );
      undo.push({
        label: `Start ${node} again`,
        now: `${node} is running again`,
        stands: standing(cluster(), node, "stopped"),
        undo: () => faults.restart(node, "keep"),
      });
      if (isTooSlow !== null) throw isTooSlow;
      return done;
    },
    "node.restart": async ({ node, clock, clockStore, storage = {} }) => {
      await cluster().faults.restart(node, clock ?? "keep", {
        ...(clockStore !== undefined && { clockStore }),
        storage: withoutAbsent(storage),
      });
      return done;
    },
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
    "node.remove": async ({ node }) => {
      await cluster().faults.remove(node);
      return done;
    },
    "node.wipe": async ({ node }) => {
      await cluster().faults.wipe(node);
      return done;
    },
    "disk.fault": async ({ node, fault }) => {
      await breakDisk(cluster(), node, fault);
      return done;
    },
  } satisfies Partial<Handlers>;
}

/** Whether the node is still in this state, in the same process. */
function standing({ supervisor }: LabCluster, node: string, status: NodeStatus): () => boolean {
  // A node that was killed while it was being removed is gone already.
  if (supervisor.statusOf(node) === undefined) return () => false;
  const { life } = supervisor.get(node);
  return () => supervisor.statusOf(node) === status && supervisor.get(node).life === life;
}

async function breakDisk(cluster: LabCluster, id: string, fault: LiveDiskFault): Promise<void> {
  const { disks, faults, undo, supervisor } = cluster;
  await disks.break(id, fault);
  if (fault.kind === "power-cut") {
    undo.push({
      label: `Restart ${id}`,
      now: `${id} is running again`,
      stands: () => supervisor.statusOf(id) === "killed",
      undo: () => faults.restart(id, "keep"),
    });
  } else if (fault.kind !== "heal") {
    undo.push({
      label: `Heal the disk of ${id}`,
      now: `the newest fault of ${id}’s disk has ended`,
      stands: () => supervisor.statusOf(id) !== undefined && supervisor.get(id).diskFaults.includes(fault),
      undo: () => disks.break(id, { kind: "heal", only: fault }),
    });
  }
}
