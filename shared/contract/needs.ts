/** What a window can know about a command before it sends it: the features that it needs, and why a lab would refuse it. */
import { faultOfCommand } from "../faults/table.ts";
import type { Ability } from "../node/features.ts";
import type { CommandName, LabState } from "./contract.ts";
import type { LinkSettings } from "./state.ts";
import type { LiveDiskFault } from "./storage.ts";

type Group = CommandName extends infer Name ? (Name extends `${infer Head}.${string}` ? Head : never) : never;

/** By the name of a command, or by the part before its dot. The commands of faults have their needs in their rows. */
const features: Partial<Record<CommandName | Group, Ability>> = {
  data: "keys",
  load: "load",
  capacity: "ring",
  "zone.latency": "ring",
  merkle: "ring",
  raft: "raft",
  snapshot: "ring",
  "node.storage": "storage",
  "node.records": "storage",
  "node.replay": "storage",
  "node.findRecord": "storage",
};

/** Why a program's cluster refuses the command with these parameters. Undefined when it does not need Lightcone's host. */
export function refusalForProgram(command: CommandName, params: object = {}): string | undefined {
  const { pace, clock } = params as { pace?: unknown; clock?: unknown };
  if (command === "pace.set" && pace !== "real")
    return "A program runs at real speed, because its timers are real: give it a latency, or replay the recording slowly.";
  if (command === "node.restart" && clock === "lose")
    return "A program has no clock to lose: restart it in the usual way.";
  if (command === "node.clock") return "The lab cannot set the wall clock of a program.";
  return faultOfCommand(command)?.withoutFolder;
}

export const configuresClient = (command: CommandName, params: object = {}): boolean =>
  command === "load.set" && (params as { client?: unknown }).client != null;

/** All that the command needs with these parameters. A refusal names the first that the kind lacks. */
export function featuresNeededBy(command: CommandName, params?: object): readonly Ability[] {
  const fault = faultOfCommand(command);
  // The lab can delete a folder, whatever the kind keeps in it.
  if (fault?.withoutFolder !== undefined)
    return ["folder", ...fault.needs.filter((need) => need !== "files")];
  const { settings }: { settings?: Partial<LinkSettings> } = params ?? {};
  const needed: Ability[] = [];
  if (settings?.bandwidth) needed.push("system");
  if (configuresClient(command, params)) needed.push("ring");
  if (refusalForProgram(command, params) !== undefined) needed.push("host");
  const own = features[command] ?? features[command.split(".")[0] as Group];
  return [...needed, ...(fault?.needs ?? []), ...(own === undefined ? [] : [own])];
}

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
    return "This disk fault would end the node, and a joined lab cannot start it again. Make the disk slow instead.";
  if (fault.ms <= slowDiskMsMax) return null;
  return `A joined node's disk can be slowed by at most ${slowDiskMsMax} ms, because the node does not respond to probes while it waits for the disk.`;
}
