/** The kinds of node on real processes: the host of each in the lab, and what it changes in a scenario's run. */
import { missingKind } from "../../shared/contract/errors.ts";
import { firstOf, type Index } from "../../shared/entries.ts";
import { familyOf } from "../../shared/kinds/formats.ts";
import type { KindSettings } from "../../shared/kinds/labs.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import type { NodeBackend, NodeFinder } from "../lab/backend.ts";
import type { KindHost } from "../lab/kind-host.ts";
import { WorkerBackend } from "../lab/processes/worker-backend.ts";
import type { KindRuns } from "../scenario/kind-run.ts";
import { algorithmHost } from "./algorithm/host.ts";
import { RealAlgorithm } from "./algorithm/real-run.ts";
import { programHost } from "./program/host.ts";
import { storeHost } from "./store/host.ts";
import { systemHost } from "./system/host.ts";
import { systemRuns } from "./system/workload/run.ts";

/** The values of the lab's flags. */
export { parseMergeFile } from "../../shared/kinds/store/replication/settings.ts";
export { clusterConsistencies } from "../../shared/kinds/store/replication/strong-settings.ts";

const hosts: Index<KindHost> = {
  store: storeHost,
  algorithm: algorithmHost,
  program: programHost,
  system: systemHost,
};

const runs: Index<KindRuns> = {
  algorithm: { run: (...named) => RealAlgorithm.of(...named) },
  system: systemRuns,
};

/** For a kind that has nothing but a core. */
const plainHost: KindHost = {
  backend: (settings, from) => new WorkerBackend(settings, from),
};

export const allHosts: readonly KindHost[] = Object.values(hosts);

/** `source` is a user's text, which has no name as a kind. */
export const hostOf = ({
  kind,
  source,
}: {
  readonly kind?: string | undefined;
  readonly source?: { readonly file: string } | undefined;
}): KindHost => hosts[familyOf({ kind: source?.file ?? kind })] ?? plainHost;

/** `from` is the entry of the nodes to start, or a finder of nodes that run already. Throws LabError for an unknown kind. */
export const backendFor = (settings: KindSettings, from: string | NodeFinder): NodeBackend =>
  hostOf(settings).backend(settings, from);

export const kindSettingsOf = (cluster: Scenario["cluster"]): KindSettings =>
  hostOf(cluster).scenarioSettings?.(cluster) ?? { kind: cluster.kind!, settings: cluster.settings ?? {} };

export const kindRunsOf = ({ cluster }: Scenario): KindRuns => runs[familyOf(cluster)] ?? {};

export const openWorkload: NonNullable<KindRuns["openWorkload"]> = (path) =>
  firstOf(runs, (entry) => entry.openWorkload?.(path)) ?? missingKind("real servers");
