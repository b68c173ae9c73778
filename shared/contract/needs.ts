/** What a window can know about a command before it sends it: the feature that it needs, and why a lab would refuse it. */
import type { Feature } from "../node/features.ts";
import type { CommandName } from "./contract.ts";
import type { LabState } from "./state.ts";
import type { LiveDiskFault } from "./storage.ts";

type Group = CommandName extends infer Name ? (Name extends `${infer Head}.${string}` ? Head : never) : never;

/** By the name of a command, or by the part before its dot. */
const features: Partial<Record<CommandName | Group, Feature>> = {
  data: "keys",
  load: "keys",
  merkle: "ring",
  raft: "raft",
  snapshot: "ring",
  disk: "storage",
  "node.storage": "storage",
  "node.records": "storage",
  "node.add": "membership",
  "node.remove": "membership",
};

export const featureNeededBy = (command: CommandName): Feature | undefined =>
  features[command] ?? features[command.split(".")[0] as Group];

/** Why a joined cluster refuses the command, for this node if one is given. Undefined when nothing is in the way. */
export const refusalIn = (
  state: Pick<LabState, "joined" | "nodes">,
  command: CommandName,
  node?: string,
): string | undefined =>
  state.joined?.refusals[command] ?? state.nodes.find(({ id }) => id === node)?.refusals?.[command];

const slowDiskMsMax = 200;

/** Why a node of a joined cluster cannot have this fault of the disk; null when it can. */
export function diskRefusal(fault: LiveDiskFault): string | null {
  if (fault.kind === "heal") return null;
  if (fault.kind !== "slow")
    return "This fault of the disk would end the node, and a joined lab cannot start it again. Make the disk slow instead.";
  if (fault.ms <= slowDiskMsMax) return null;
  return `A joined node's disk can be slowed by at most ${slowDiskMsMax} ms, because the node answers no probe while it waits for the disk.`;
}
