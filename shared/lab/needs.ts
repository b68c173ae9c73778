/** Refuses a command that needs a feature which the cluster's kind lacks, or a fault which its backend cannot cause. */
import type { CommandName } from "../contract/contract.ts";
import { LabError } from "../contract/errors.ts";
import { featureNeededBy } from "../contract/needs.ts";
import { type Feature, featureNames } from "../node/features.ts";
import type { DataRequest, LabBackend } from "./types.ts";

/** The faults that a backend may offer, each with its commands. */
const faultCommands = {
  kill: ["node.kill", "node.restart"],
  pause: ["node.pause", "node.resume"],
  stop: ["node.stop", "node.remove"],
  wipe: ["node.wipe"],
  disk: ["disk.fault", "disk.damage", "disk.copy", "disk.putBack"],
  link: ["link.set", "links.set", "partition.make", "pace.set"],
} satisfies Record<string, CommandName[]>;

export type Fault = keyof typeof faultCommands;
export const allFaults = Object.keys(faultCommands) as readonly Fault[];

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
  const fault = allFaults.find((each) => faultCommands[each].some((name) => name === command));
  if (fault !== undefined && !backend.faults.includes(fault))
    throw new LabError("refused", `${command} is not possible: this cluster allows no ${fault} faults.`);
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
