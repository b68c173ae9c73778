/** The commands that break and mend nodes, and how Ctrl+Z undoes each. */
import { LabError } from "../contract/errors.ts";
import type { Handlers } from "../contract/handlers.ts";
import type { NodeStatus } from "../contract/state.ts";
import type { LiveDiskFault } from "../contract/storage.ts";
import { faultTable, type FaultWith, type NodeAct } from "../faults/table.ts";
import { withoutAbsent } from "../fields.ts";
import type { NodeId } from "../ids.ts";
import type { LabCluster } from "./cluster.ts";
import type { LabSupervisor } from "./types.ts";
import { warnOfZoneNames } from "./zones.ts";

export function nodeHandlers(cluster: () => LabCluster) {
  const act = async (name: NodeAct & FaultWith<"offer">, node: string) => {
    const running = cluster();
    await running.faults[name](node);
    offerUndo(running, name, node);
  };
  return {
    "node.kill": ({ node }) => act("kill", node),
    "node.pause": ({ node }) => act("pause", node),
    "node.resume": ({ node }) => act("resume", node),
    "node.stop": async ({ node }) => {
      const offer = () => offerUndo(cluster(), "stop", node);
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
    "node.add": async ({ zone }) => {
      const running = cluster();
      const { faults, network, notify } = running;
      if (zone !== undefined) running.zones.expectSome();
      const node = await faults.add({ zone });
      if (zone !== undefined) warnOfZoneNames(running, zone);
      if (network.partition !== null)
        notify(
          "info",
          `${node} is not on any side of the partition: its links are open, so it connects the sides. Partition the network again to put it on one side.`,
        );
      offerUndo(running, "add", node);
      return { node };
    },
    "node.remove": ({ node }) => remove(cluster(), node),
    "node.wipe": ({ node }) => cluster().faults.wipe(node),
    "node.clock": ({ node, offset, drift = 0 }) => setClock(cluster(), node, offset, drift),
    "disk.fault": ({ node, fault }) => breakDisk(cluster(), node, fault),
  } satisfies Partial<Handlers>;
}

/** A scenario's `remove` is a fault, which takes the node's disk on purpose, and does not come here. */
async function remove({ backend, faults, supervisor }: LabCluster, node: string): Promise<void> {
  const refusal = supervisor.get(node).status === "running" ? await backend.whyNotRemovable?.(node) : null;
  if (typeof refusal === "string") throw new LabError("refused", refusal);
  await faults.remove(node);
}

function offerUndo(cluster: LabCluster, name: FaultWith<"offer">, node: string): void {
  const { faults, undo, supervisor } = cluster;
  const row = faultTable[name];
  const { status, ...words } = row.offer(node);
  const by = row.undo(node as NodeId).name;
  undo.push({
    ...words,
    node,
    stands: standing(supervisor, node, status),
    undo() {
      if (by === "remove") return remove(cluster, node);
      return by === "restart" ? faults.restart(node, "keep") : faults[by](node);
    },
  });
}

/** Whether the node is still in this state, in the same process. Without a state, whether it is still there. */
export function standing(supervisor: LabSupervisor, node: string, status: NodeStatus | null): () => boolean {
  if (status === null) return () => supervisor.statusOf(node) !== undefined;
  // A node that was killed while it was being removed is gone already.
  if (supervisor.statusOf(node) === undefined) return () => false;
  const { life } = supervisor.get(node);
  return () => supervisor.statusOf(node) === status && supervisor.get(node).life === life;
}

async function setClock(
  { faults, undo, supervisor }: LabCluster,
  node: string,
  offset: number,
  drift: number,
): Promise<void> {
  const wall = () => supervisor.wallOf(supervisor.get(node).id) ?? { offset: 0, driftPpm: 0 };
  const isSet = () => wall().offset === offset && wall().driftPpm === drift;
  // A clock that drifts has left its offset, so setting it again changes it.
  if (isSet() && drift === 0) return;
  const before = wall();
  const how = before.offset === 0 && before.driftPpm === 0 ? "right again" : "as it was before";
  const setting = faults.setClock(node, offset, drift);
  undo.push({
    label: `Set the wall clock of ${node} ${how}`,
    now: `the wall clock of ${node} is ${how}`,
    stands: () => supervisor.statusOf(node) !== undefined && isSet(),
    undo: () => faults.setClock(node, before.offset, before.driftPpm),
  });
  await setting;
}

async function breakDisk(cluster: LabCluster, id: string, fault: LiveDiskFault): Promise<void> {
  const { disks, undo, supervisor } = cluster;
  await disks.break(id, fault);
  if (fault.kind === "power-cut") offerUndo(cluster, "kill", id);
  else if (fault.kind !== "heal") {
    undo.push({
      node: id,
      label: `Heal the disk of ${id}`,
      now: `the newest fault of ${id}’s disk has ended`,
      stands: () => supervisor.statusOf(id) !== undefined && supervisor.get(id).diskFaults.includes(fault),
      undo: () => disks.break(id, { kind: "heal", only: fault }),
    });
  }
}
