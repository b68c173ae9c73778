/** Puts the kinds together for a simulated cluster: the settings of its world, and its backend. */
import { isAlgorithmFile } from "./algorithm/settings.ts";
import type { CommandParams } from "../contract/contract.ts";
import { LabError } from "../contract/errors.ts";
import { withoutAbsent } from "../fields.ts";
import { asNodeId } from "../ids.ts";
import { programKind } from "./program/settings.ts";
import type { Scenario } from "../scenario/schema.ts";
import { isSystemKind } from "./system/kind.ts";
import { kindSettingsFor, labKindOf, nodesFor } from "./labs.ts";
import { SimulatedStoreBackend, storeWorld } from "./store/lab/simulated/backend.ts";
import type { LabBackend } from "../lab/types.ts";
import { SimulatedBackend } from "../lab/simulated/backend.ts";
import { nodeName, noStorage, type SimulatedParts } from "../lab/simulated/faults.ts";

export interface SimulatedSettings {
  readonly name: string;
  readonly world: Scenario["cluster"];
  /** Operations a second, 0 for none. */
  readonly load: number;
  backend(parts: SimulatedParts): LabBackend;
}

/** A scenario has these for every kind. The time-out is that of a real node. */
const defaults = {
  preset: "lab",
  virtualNodes: 150,
  gossip: true,
  requestTimeout: 2_000,
  clocks: "durable",
} as const;

/** Throws LabError for what a simulated cluster cannot do. */
export function settingsOf(name: string, params: CommandParams<"cluster.new">): SimulatedSettings {
  const { storage = {}, clockStore, load = 0 } = params;
  if (params.source !== undefined || isAlgorithmFile(params.kind))
    throw new LabError(
      "refused",
      "This lab runs only the shipped algorithms: install Lightcone on your computer to run your own as a cluster.",
    );
  if (params.kind === programKind)
    throw new LabError(
      "refused",
      "This lab cannot start programs: install Lightcone on your computer to run yours.",
    );
  if (isSystemKind(params.kind))
    throw new LabError(
      "refused",
      "This lab cannot start real servers: install Lightcone on your computer to run them.",
    );
  const settings = kindSettingsFor(params);
  if (Object.keys(withoutAbsent({ ...storage, clockStore })).length > 0) throw noStorage();
  const kind = labKindOf(settings);
  const wanted = nodesFor(params, settings);
  const nodes =
    typeof wanted === "number"
      ? Array.from({ length: wanted }, (_, index) => nodeName(index + 1))
      : wanted.map(asNodeId);
  const world = { ...defaults, nodes };
  if (settings.kind !== undefined)
    return {
      name,
      load,
      world: { ...world, kind: settings.kind, settings: settings.settings },
      backend: (parts) => new SimulatedBackend(kind, parts),
    };
  return {
    name,
    load,
    world: storeWorld(world, settings),
    backend: (parts) => new SimulatedStoreBackend(kind, parts, name, settings),
  };
}
