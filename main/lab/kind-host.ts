/** What a kind of node brings to the lab over real processes. main/kinds/hosts.ts has one for each kind. */
import type { CommandParams, LabState } from "../../shared/contract/contract.ts";
import type { LabError } from "../../shared/contract/errors.ts";
import type { ClusterInfo, KindInfo } from "../../shared/contract/state.ts";
import type { KindSettings } from "../../shared/kinds/labs.ts";
import type { LabSupervisor, LabWorkload } from "../../shared/lab/types.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { NodeBackend, NodeFinder } from "./backend.ts";
import type { LabCluster } from "../../shared/lab/cluster.ts";

export type NewCluster = CommandParams<"cluster.new">;

/** A user's code that stays outside the cluster's folder, and is read anew at each start. So a user agrees to a version. */
export interface OuterCode {
  /** The cluster's settings, with what the code says now. */
  readonly settings: KindSettings;
  readonly version: string;
  /** What the seal in the cluster's record covers (./cluster-code.ts). */
  readonly sealed: string;
  /** The file, and then the commands that it would run. */
  readonly shown: readonly string[];
  isAllowed(allowCode: readonly string[]): boolean;
  /** `advice` says how to agree. */
  refusal(advice: string): LabError;
}

/** The settings of a new cluster, before it has a folder. */
interface NewSettings {
  readonly settings: KindSettings;
  /** Copies a user's code into the cluster's folder. Returns the settings that are not noted in the record. */
  readonly copyCode?: (folder: string) => object;
}

/** The clients of a live cluster, where they are not those of keys. */
export interface HostedWorkload extends LabWorkload {
  readonly state: Partial<LabState>;
  /** Throws LabError. */
  locateClients?(node: string | null): void;
}

/** Judges the events of a live cluster as they are recorded. */
export interface LiveWatch {
  observe(events: readonly RecordedEvent[]): void;
  close(): Promise<void>;
}

/** A cluster, as its workload and its watch see it. */
export interface HostedCluster extends Pick<LabCluster, "recorder" | "notify"> {
  readonly backend: NodeBackend;
  readonly supervisor: Pick<LabSupervisor, "all">;
  recordAll(): Promise<void>;
}

/** Each function throws or rejects with LabError. */
export interface KindHost {
  /** `from` is the node program to start, or a finder of nodes that run already. */
  backend(settings: KindSettings, from: string | NodeFinder): NodeBackend;
  /** True when the nodes are not Lightcone's own program. The lab then controls neither their pace nor their storage. */
  readonly isForeign?: true;
  /** What the lab offers beside the kinds that have a core. */
  offered?(): KindInfo[];
  /** By default, the kind and the settings as the scenario has them. */
  scenarioSettings?(cluster: Scenario["cluster"]): KindSettings;

  /** Refuses wrong parameters without running any code. By default, `kindSettingsFor` does. */
  readonly check?: (params: NewCluster) => void;
  /** By default, those of the outer code, or else of `kindSettingsFor`. */
  newSettings?(params: NewCluster): NewSettings | Promise<NewSettings>;
  /** Makes sure that the cluster can start again. Returns the settings that are not noted in the record. */
  resume?(folder: string, settings: KindSettings): object | Promise<object>;

  outerCode?(params: NewCluster): OuterCode;
  /** All other code that the settings name. The whole command of a program counts as one file. */
  codeFiles?(settings: KindSettings): readonly string[];
  /** The path of the code that `copyCode` has written. */
  copyIn?(folder: string, settings: KindSettings): string | undefined;
  deleteCopy?(folder: string, settings: KindSettings): void;
  /** What the list of clusters says of its code. */
  listed?(settings: KindSettings): Pick<ClusterInfo, "program" | "system">;

  workload?(cluster: HostedCluster): HostedWorkload | undefined;
  watch?(settings: KindSettings, cluster: HostedCluster): LiveWatch | undefined;
}
