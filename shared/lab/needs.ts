/** Refuses a command or a scenario that needs a feature which the kind lacks, or something that the backend cannot do. */
import { type CommandName, commandSchemas, type Refusals } from "../contract/contract.ts";
import { LabError } from "../contract/errors.ts";
import { configuresClient, featuresNeededBy, refusalForProgram } from "../contract/needs.ts";
import type { FaultFamily } from "../faults/row.ts";
import { faultNamed, faultOfCommand, serverOnlyPhrases } from "../faults/table.ts";
import { describeNeed, type Feature, isAble, missingFeature, type Requirement } from "../node/features.ts";
import { allActionsOf } from "../scenario/parse/names.ts";
import { expand } from "../scenario/plan.ts";
import type { ActionName, Scenario } from "../scenario/schema.ts";
import type { Access, DataRequest, LabBackend, Need } from "./types.ts";

type Use = CommandName | ActionName;

/** What causes a fault of the table on its way to something else. */
const indirectUses: Readonly<Partial<Record<Use, FaultFamily>>> = {
  "raft.killLeader": "kill",
  "kill-leader": "kill",
  "pause-leader": "pause",
  "raft.isolateLeader": "link",
  "isolate-leader": "link",
  "pace.set": "link",
  "merkle.differ": "link",
};

/** The commands that need each access. */
const accessUses: Readonly<Record<Access, readonly Use[]>> = {
  start: ["node.add"],
  overload: ["capacity.set"],
  distance: ["zone.latency"],
  files: ["node.records", "node.replay", "node.findRecord", "disk.damage", "disk.copy", "disk.putBack"],
  reach: [
    "data.put",
    "data.get",
    "data.delete",
    "node.call",
    "node.storage",
    "node.pause",
    "node.resume",
    "node.clock",
    "disk.fault",
    "merkle.compare",
    "merkle.differ",
    "raft.campaign",
  ],
  write: ["data.put", "data.delete", "node.call", "load.set", "merkle.differ"],
  operate: [
    "merkle.compare",
    "raft.transfer",
    "raft.campaign",
    "raft.voters",
    "snapshot.take",
    "snapshot.delete",
    "snapshot.restore",
    "snapshot.cancel",
  ],
};

/** What no lab can do to nodes that it did not start, because it could not take it back. */
export const joinedObstacles: Readonly<Partial<Record<Need, string>>> = {
  start: "A joined lab cannot start nodes: start one where the cluster runs, and it appears here.",
  kill: "A joined lab cannot kill or restart a node, because it cannot start one: do that where the node runs.",
  stop: "A joined lab cannot stop or remove a node, because it cannot start one: do that where the node runs.",
  overload:
    "A joined lab cannot limit the nodes' capacity or configure the load's client: try that on a cluster that the lab has started.",
  distance: "A joined lab cannot set the latency between zones: delay their links instead.",
  wipe: "A joined lab cannot delete the data of a node: do that on the node's host.",
  files: "A joined lab cannot read or change the files of a node: do that on the node's host.",
};

const optionFeatures = {
  client: "keys",
  context: "dots",
  token: "dots",
  session: "dots",
  consistency: "dots",
  n: "ring",
  r: "ring",
  w: "ring",
  sloppy: "ring",
  if: "raft",
  forward: "raft",
} satisfies Record<Exclude<keyof DataRequest, "op" | "key" | "value" | "isLoad" | "attempt">, Feature>;

/** Throws LabError. `params` are the command's. */
export function checkCommand(backend: LabBackend, command: CommandName, params: object = {}): void {
  const { node, from } = params as { node?: string; from?: string };
  refuse(refusalOf(backend, command, params));
  if (configuresClient(command, params)) refuse(backend.obstacle?.("overload") ?? null);
  if (accessUses.reach.includes(command)) refuse(lackedNeed(backend, command, command, node ?? from));
}

/** These send many requests of their own, and wait for each. */
const needingTime: readonly CommandName[] = ["merkle.differ", "snapshot.take", "snapshot.restore"];

/** Throws LabError when the command cannot work while messages are delivered by hand. */
export function checkByHand(command: CommandName): void {
  if (needingTime.includes(command))
    refuse("This is not possible during delivery by hand: switch to real speed or slow motion first.");
}

/** The sentences of `checkCommand`: for the whole cluster, or those that only this node adds. */
export function refusalsOf(backend: LabBackend, node?: string): Refusals {
  const commands = (node === undefined ? Object.keys(commandSchemas) : accessUses.reach) as CommandName[];
  const entries = commands.flatMap((command) => {
    const general = refusalOf(backend, command);
    if (node === undefined) return general === null ? [] : [[command, general]];
    const own = general === null ? lackedNeed(backend, command, command, node) : null;
    return own === null ? [] : [[command, own]];
  });
  return Object.fromEntries(entries) as Refusals;
}

/** Why the command cannot work on any node; null when it can. */
export function refusalOf(backend: LabBackend, command: CommandName, params?: object): string | null {
  return lackedByKind(backend, command, params) ?? lackedNeed(backend, command, command);
}

function lackedByKind(backend: LabBackend, command: CommandName, params?: object): string | null {
  const { kind } = backend;
  const lacked = missingFeature(kind.state.features, featuresNeededBy(command, params));
  if (kind.refusal !== undefined) return kind.refusal(command, lacked, params);
  if (lacked === "host" || lacked === "folder") return refusalForProgram(command, params)!;
  return lackedFeature(backend, lacked, command);
}

/** Throws LabError. A storm counts with the actions that it has for this seed. Parsing has checked the features. */
export function checkScenario(backend: LabBackend, scenario: Scenario, seed: number): void {
  if ((backend.obstacle?.("start") ?? null) !== null)
    refuse("A scenario starts its own nodes, so it cannot be played on a joined cluster.");
  if (Object.keys(scenario.network ?? {}).length > 0)
    refuse(lackedNeed(backend, "link", 'The setting "network"'));
  for (const { action } of allActionsOf(expand(scenario, seed)))
    refuse(lackedNeed(backend, action.name, `The action "${action.name}"`));
}

/** Throws LabError. A kind without dots answers with an empty context, which clients may send back. */
export function checkOptions(backend: LabBackend, request: DataRequest): void {
  for (const [option, feature] of Object.entries(optionFeatures)) {
    const value = request[option as keyof typeof optionFeatures];
    const isEmpty = value === undefined || (typeof value === "object" && Object.keys(value).length === 0);
    if (!isEmpty) refuse(lackedFeature(backend, feature, `The option "${option}"`));
  }
}

function lackedFeature(
  backend: LabBackend,
  feature: Requirement | undefined,
  subject: string,
): string | null {
  const { kind, features } = backend.kind.state;
  if (feature === undefined || isAble(features, feature)) return null;
  if (feature === "system")
    return `Only real servers have ${serverOnlyPhrases.join(", ")} and a bandwidth to limit: block or delay the link instead.`;
  const name = describeNeed(feature);
  return backend.kind.lacking?.(subject, name) ?? `${subject} is not possible: a ${kind} has no ${name}.`;
}

function lackedNeed(backend: LabBackend, use: Use, subject: string, node?: string): string | null {
  const family = (faultNamed(use) ?? faultOfCommand(use))?.family ?? indirectUses[use];
  const accesses = (Object.keys(accessUses) as Access[]).filter((access) => accessUses[access].includes(use));
  for (const need of family === undefined ? accesses : [...accesses, family]) {
    const obstacle = backend.obstacle?.(need, node) ?? null;
    if (obstacle !== null) return obstacle;
  }
  if (family === undefined || backend.faults.includes(family)) return null;
  return `${subject} is not possible: this cluster allows no ${family} faults.`;
}

function refuse(sentence: string | null): void {
  if (sentence !== null) throw new LabError("refused", sentence);
}
