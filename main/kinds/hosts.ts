/** Puts the backends together: which one runs a kind of node, and the commands and flags that only the store has. */
import { LabError } from "../../shared/contract/errors.ts";
import type { KindSettings } from "../../shared/kinds/labs.ts";
import { programKind } from "../../shared/kinds/program/settings.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { isSystemKind } from "../../shared/kinds/system/kind.ts";
import type { NodeBackend, NodeFinder } from "../lab/backend.ts";
import { WorkerBackend } from "../lab/processes/worker-backend.ts";
import { ProgramBackend } from "./program/lab/backend.ts";
import { StoreBackend, storeSettingsOf } from "./store/lab/backend.ts";
import { SystemBackend } from "./system/lab/backend.ts";

export { clusterConsistencies, parseMergeFile, type ReplicationParams } from "./store/lab/flags.ts";
export { snapshotHandlers as backendHandlers } from "./store/lab/snapshots/commands.ts";

/** `from` is the node program to start, or a finder of nodes that run already. Throws LabError for an unknown kind. */
export function backendFor(settings: KindSettings, from: string | NodeFinder): NodeBackend {
  if (settings.kind === undefined) return new StoreBackend(settings, from);
  if (settings.kind !== programKind && !isSystemKind(settings.kind)) return new WorkerBackend(settings, from);
  // A joined node names its kind and settings itself, and must not be able to name a command.
  if (typeof from !== "string")
    throw new LabError(
      "refused",
      settings.kind === programKind
        ? "Programs cannot be joined: start them with --bin."
        : "Real servers cannot be joined: start them with --system.",
    );
  return settings.kind === programKind ? new ProgramBackend(settings) : new SystemBackend(settings);
}

export function kindSettingsOf(cluster: Scenario["cluster"]): KindSettings {
  const { kind = "store", settings = {}, system } = cluster;
  if (kind === "store") return storeSettingsOf(cluster);
  return system ? { kind, settings, system: system.info } : { kind, settings };
}

/** Adds the lab's merge functions, which only the store takes. */
export const withMerges = (settings: KindSettings, merges: Readonly<Record<string, string>>): KindSettings =>
  settings.kind === undefined ? { ...settings, merges: { ...settings.merges, ...merges } } : settings;

/** Sets the files of the users' modules, which only the store takes. Without any, the settings stay as they are. */
export const withModules = <Settings extends KindSettings>(
  settings: Settings,
  modules: readonly string[] = [],
): Settings =>
  settings.kind === undefined && modules.length > 0 ? { ...settings, modules: [...modules] } : settings;
