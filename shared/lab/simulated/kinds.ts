/** Turns the parameters of `cluster.new` into the settings of a simulated world, and refuses what it cannot do. */
import type { CommandParams } from "../../contract/contract.ts";
import { LabError } from "../../contract/errors.ts";
import { withoutAbsent } from "../../fields.ts";
import { asNodeId } from "../../ids.ts";
import { quorumFor, virtualNodes } from "../store/settings.ts";
import { problemOfSettings, replicationDefaults } from "../../store/replication/settings.ts";
import type { Quorum } from "../../store/replication/types.ts";
import type { Scenario } from "../../scenario/schema.ts";

export interface SimulatedSettings {
  readonly name: string;
  readonly quorum: Quorum;
  readonly virtualNodes: number;
  readonly world: Scenario["cluster"];
}

/** As for a real node. */
const requestTimeoutMs = 2_000;

export const nodeName = (number: number) => asNodeId(`node-${number}`);

export const noStorage = (): LabError =>
  new LabError(
    "refused",
    "A simulated node has no files, so its storage cannot be chosen: install Lightcone on your computer for that.",
  );

/** Throws LabError. */
export function settingsOf(name: string, params: CommandParams<"cluster.new">): SimulatedSettings {
  const { nodes, preset = "lab", replication = {}, storage = {}, clockStore, ...wanted } = params;
  const quorum = quorumFor(nodes, wanted);
  if (clockStore !== undefined || Object.keys(withoutAbsent(storage)).length > 0) throw noStorage();
  const custom = Object.values(replication.conflicts ?? {}).find((each) => each.startsWith("custom:"));
  if (custom !== undefined)
    throw new LabError("refused", `A simulated cluster cannot run ${custom}: choose a built-in strategy.`);
  const changed = withoutAbsent(replication);
  const problem = problemOfSettings({ ...replicationDefaults, ...changed }, requestTimeoutMs);
  if (problem !== null) throw new LabError("bad_input", problem);
  const world: Scenario["cluster"] = {
    nodes: Array.from({ length: nodes }, (_, index) => nodeName(index + 1)),
    preset,
    ...quorum,
    virtualNodes,
    gossip: true,
    requestTimeout: requestTimeoutMs,
    clocks: "durable",
    ...(Object.keys(changed).length > 0 && { replication: changed }),
  };
  return { name, quorum, virtualNodes, world };
}
