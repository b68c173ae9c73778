/** The host of each kind of node. */
import { isAlgorithm } from "../../shared/kinds/algorithm/shipped.ts";
import type { KindSettings } from "../../shared/kinds/labs.ts";
import { programKind } from "../../shared/kinds/program/settings.ts";
import { isSystemKind } from "../../shared/kinds/system/kind.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import type { NodeBackend, NodeFinder } from "../lab/backend.ts";
import type { KindHost } from "../lab/kind-host.ts";
import { WorkerBackend } from "../lab/processes/worker-backend.ts";
import { algorithmHost } from "./algorithm/host.ts";
import { programHost } from "./program/host.ts";
import { storeHost } from "./store/host.ts";
import { systemHost } from "./system/host.ts";

/** For a kind that has nothing but a core. */
const plainHost: KindHost = {
  backend: (settings, from) => new WorkerBackend(settings, from),
  recordFormat: () => 2,
};

const hosts: readonly (readonly [isOfKind: (kind: string) => boolean, KindHost])[] = [
  [(kind) => kind === "store", storeHost],
  [isAlgorithm, algorithmHost],
  [(kind) => kind === programKind, programHost],
  [isSystemKind, systemHost],
];

export const allHosts: readonly KindHost[] = hosts.map(([, host]) => host);

/** `source` is the text of an algorithm, which has no name as a kind. */
export const hostOf = ({
  kind = "store",
  source,
}: {
  readonly kind?: string | undefined;
  readonly source?: object | undefined;
}): KindHost =>
  source === undefined ? (hosts.find(([isOfKind]) => isOfKind(kind))?.[1] ?? plainHost) : algorithmHost;

/** `from` is the node program to start, or a finder of nodes that run already. Throws LabError for an unknown kind. */
export const backendFor = (settings: KindSettings, from: string | NodeFinder): NodeBackend =>
  hostOf(settings).backend(settings, from);

export const kindSettingsOf = (cluster: Scenario["cluster"]): KindSettings =>
  hostOf(cluster).scenarioSettings?.(cluster) ?? { kind: cluster.kind!, settings: cluster.settings ?? {} };
