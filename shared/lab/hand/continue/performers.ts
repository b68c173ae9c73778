/** Carries out the actions of a saved scenario with the lab's own commands, so that they are recorded and undone as usual. */
import type { LiveDiskFault } from "../../../contract/storage.ts";
import { connectionFaults } from "../../../faults/connections.ts";
import { networkFaults } from "../../../faults/network.ts";
import { isFault } from "../../../faults/table.ts";
import { repeatingOf } from "../../../kinds/labs.ts";
import type { Action } from "../../../scenario/schema.ts";
import { isHandAction } from "../../../scenario/schema/by-hand.ts";
import type { LabCluster } from "../../cluster.ts";
import type { Network, NetworkAction } from "../../network/network.ts";
import { nodeHandlers } from "../../node-commands.ts";
import { playByHand } from "../steps.ts";
import { actsOnZone, zoneActs } from "../../../faults/zone.ts";
import { zoneHandlers } from "../../zone-commands.ts";

type Performer = (cluster: LabCluster) => Promise<unknown>;

/**
 * The outline and a saved scenario take two changes of the network for one command if they follow each other faster than
 * this.
 */
export const apartMs = 160;

export const isOfNetwork = (action: Action): action is NetworkAction =>
  action.name === "isolate-zone" ||
  action.name in connectionFaults ||
  (action.name in networkFaults && action.name !== "flap");

export const onNetwork =
  (change: (network: Network) => void): Performer =>
  ({ network, supervisor }) => {
    change(network);
    return supervisor.fence();
  };

const onNodes =
  (command: (handlers: ReturnType<typeof nodeHandlers>) => Promise<unknown>): Performer =>
  (cluster) =>
    command(nodeHandlers(() => cluster));

/** For every action but a put, get or delete. Null when it cannot be repeated. The function rejects with LabError. */
export function performerOf(action: Action, kind: string | undefined): Performer | null {
  if (isHandAction(action)) return (cluster) => cluster.run(playByHand(cluster.hand!, action, true));
  if (isOfNetwork(action)) return onNetwork((network) => network.act(action));
  if (actsOnZone(action))
    return (cluster) => zoneHandlers(() => cluster)[`zone.${zoneActs[action.name]}`]({ zone: action.value });
  switch (action.name) {
    case "zone-latency":
      return (cluster) => cluster.setZoneLatency(action.value);
    case "restart":
      return onNodes((nodes) => nodes["node.restart"](action.value));
    case "add":
      return onNodes((nodes) => nodes["node.add"]({}));
    case "clock":
      return onNodes((nodes) => nodes["node.clock"](action.value));
    case "disk":
      return diskPerformer(action.value);
    case "note":
      return async ({ recorder }) => recorder.lab("note", { text: action.value });
    case "old-disk":
    case "flap":
      return null;
    default:
      if (!isFault(action)) return repeatingOf(kind)?.performer(action) ?? null;
      return onNodes((nodes) => nodes[`node.${action.name}`]({ node: action.value }));
  }
}

/** What a power cut loses is chance. */
function diskPerformer({ node, slow, full, fail, tear }: Action<"disk">["value"]): Performer | null {
  if (tear === true) return null;
  const faults: LiveDiskFault[] = [];
  if (slow === 0 || full === false) faults.push({ kind: "heal" });
  if (slow !== undefined && slow > 0) faults.push({ kind: "slow", ms: slow });
  if (full === true) faults.push({ kind: "full" });
  if (fail !== undefined) faults.push({ kind: "fail", ...fail });
  return async (cluster) => {
    // The faults of a disk have ended with its process.
    if (cluster.supervisor.statusOf(node) !== "running") return;
    for (const fault of faults) await nodeHandlers(() => cluster)["disk.fault"]({ node, fault });
  };
}
