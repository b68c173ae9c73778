/** The feature that a command needs of the running cluster's kind of node. A lab refuses the command without it. */
import type { Feature } from "../node/features.ts";
import type { CommandName } from "./contract.ts";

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
