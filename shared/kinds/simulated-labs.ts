/** The kinds of node in the simulated lab. Each fills in a `SimulatedKind` (../simulation/lab/kind.ts). */
import type { NewCluster } from "../lab/kind-lab.ts";
import type { SimulatedKind } from "../simulation/lab/kind.ts";
import { simulatedAlgorithm } from "./algorithm/lab/simulated.ts";
import type { KindSettings } from "./labs.ts";
import { simulatedProgram } from "./program/lab/lab.ts";
import { simulatedStore } from "./store/lab/simulated/backend.ts";
import { simulatedSystem } from "./system/lab/lab.ts";

type Entry = SimulatedKind<KindSettings>;

/** The first that owns a cluster counts. The register needs nothing. */
const entries: readonly Entry[] = [simulatedAlgorithm, simulatedProgram, simulatedSystem, simulatedStore];

export const simulatedKindOf = (params: NewCluster): Omit<Entry, "owns"> =>
  entries.find((entry) => entry.owns(params)) ?? {};
