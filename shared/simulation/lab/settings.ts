/** The settings of a new simulated cluster: its world, and its backend. */
import { LabError } from "../../contract/errors.ts";
import { labRequestTimeoutMs } from "../../lab/pacer.ts";
import { withoutAbsent } from "../../fields.ts";
import { asNodeId } from "../../ids.ts";
import { kindSettingsFor, labKindOf, nodesFor, simulatedKindOf } from "../../kinds/labs.ts";
import type { NewCluster } from "../../lab/kind-lab.ts";
import type { LabBackend } from "../../lab/types.ts";
import { SimulatedBackend } from "./backend.ts";
import { nodeName } from "../../lab/node-numbers.ts";
import { noStorage, type SimulatedParts } from "./faults.ts";
import type { SimulatedKind, WorldSettings } from "./kind.ts";

export interface SimulatedSettings {
  readonly name: string;
  readonly kind: Pick<SimulatedKind, "watch" | "isPacedFromStart">;
  readonly world: WorldSettings;
  /** Operations a second, 0 for none. */
  readonly load: number;
  readonly loadTo: NewCluster["loadTo"];
  backend(parts: SimulatedParts): LabBackend;
}

/** A scenario has these for every kind. The time-out is that of a real node. */
const defaults = {
  preset: "lab",
  virtualNodes: 150,
  gossip: true,
  requestTimeout: labRequestTimeoutMs,
  clocks: "durable",
} as const;

/** `names` replace the numbers of its nodes. Throws LabError for what a simulated cluster cannot do. */
export function settingsOf(name: string, params: NewCluster, names?: string[]): SimulatedSettings {
  const { storage = {}, clockStore, load = 0, loadTo } = params;
  const kind = simulatedKindOf(params);
  const refusal = kind.refusal?.(params) ?? null;
  if (refusal !== null) throw new LabError("refused", refusal);
  const settings = kindSettingsFor(params);
  // A simulated disk has no files, but it knows what was flushed.
  const { sync, ...files } = storage;
  if (Object.keys(withoutAbsent({ ...files, clockStore })).length > 0) throw noStorage();
  const labKind = labKindOf(settings);
  const wanted = names ?? nodesFor(params, settings);
  const nodes =
    typeof wanted === "number"
      ? Array.from({ length: wanted }, (_, index) => nodeName(index + 1))
      : wanted.map(asNodeId);
  const named = settings.kind !== undefined && { kind: settings.kind, settings: settings.settings };
  const world = { ...defaults, nodes, ...named, ...(sync !== undefined && { storage: { sync } }) };
  return {
    name,
    kind,
    load,
    loadTo,
    world: kind.world?.(world, settings) ?? world,
    backend: (parts) =>
      kind.backend?.(labKind, parts, name, settings) ?? new SimulatedBackend(labKind, parts),
  };
}
