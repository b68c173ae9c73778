/** Refuses a command or a scenario that needs a feature which the kind lacks, or a fault which the backend cannot cause. */
import type { CommandName } from "../contract/contract.ts";
import { LabError } from "../contract/errors.ts";
import { featureNeededBy } from "../contract/needs.ts";
import { type Feature, featureNames } from "../node/features.ts";
import { allActionsOf } from "../scenario/parse/names.ts";
import { expand } from "../scenario/plan.ts";
import type { ActionName, Scenario } from "../scenario/schema.ts";
import type { DataRequest, LabBackend } from "./types.ts";

/** The faults that a backend may offer, each with the commands and the actions of scenarios that cause it. */
const faultUses = {
  kill: ["node.kill", "node.restart", "raft.killLeader", "kill", "restart", "kill-leader"],
  pause: ["node.pause", "node.resume", "pause", "resume", "pause-leader"],
  stop: ["node.stop", "node.remove", "stop", "remove"],
  wipe: ["node.wipe", "wipe"],
  disk: ["disk.fault", "disk.damage", "disk.copy", "disk.putBack", "disk", "old-disk"],
  link: [
    "link.set",
    "links.set",
    "partition.make",
    "pace.set",
    "raft.isolateLeader",
    "link",
    "partition",
    "isolate",
    "isolate-leader",
    "cut",
    "flap",
    "clog",
    "rule",
  ],
  clock: ["clock"],
} satisfies Record<string, (CommandName | ActionName)[]>;

export type Fault = keyof typeof faultUses;
export const allFaults = Object.keys(faultUses) as readonly Fault[];

const optionFeatures = {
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
} satisfies Record<Exclude<keyof DataRequest, "op" | "key" | "value" | "isLoad">, Feature>;

/** Throws LabError. */
export function checkCommand(backend: LabBackend, command: CommandName): void {
  checkFeature(backend, featureNeededBy(command), command);
  checkFault(backend, command, command);
}

/** Throws LabError. A storm counts with the actions that it has for this seed. Parsing has checked the features. */
export function checkScenario(backend: LabBackend, scenario: Scenario, seed: number): void {
  if (Object.keys(scenario.network ?? {}).length > 0) checkFault(backend, "link", 'The setting "network"');
  for (const { action } of allActionsOf(expand(scenario, seed)))
    checkFault(backend, action.name, `The action "${action.name}"`);
}

/** Throws LabError. A kind without dots answers with an empty context, which clients may send back. */
export function checkOptions(backend: LabBackend, request: DataRequest): void {
  for (const [option, feature] of Object.entries(optionFeatures)) {
    const value = request[option as keyof typeof optionFeatures];
    const isEmpty = value === undefined || (typeof value === "object" && Object.keys(value).length === 0);
    if (!isEmpty) checkFeature(backend, feature, `The option "${option}"`);
  }
}

function checkFeature({ kind: { state } }: LabBackend, feature: Feature | undefined, subject: string): void {
  if (feature === undefined || state.features.includes(feature)) return;
  throw new LabError(
    "refused",
    `${subject} is not possible: a ${state.kind} has no ${featureNames[feature]}.`,
  );
}

function checkFault({ faults }: LabBackend, use: CommandName | ActionName, subject: string): void {
  const fault = allFaults.find((each) => faultUses[each].some((name) => name === use));
  if (fault !== undefined && !faults.includes(fault))
    throw new LabError("refused", `${subject} is not possible: this cluster allows no ${fault} faults.`);
}
