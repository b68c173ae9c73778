/** The parts of a cluster that the modules of this folder work on: its nodes, its faults, its kind and its backend. */
import type { CommandName, CommandParams, DataAnswer, LabState } from "../contract/contract.ts";
import type { ClockStoreKind, NodeStatus } from "../contract/state.ts";
import type { LiveDiskFault, StorageSettings } from "../contract/storage.ts";
import type { FaultFamily } from "../faults/row.ts";
import type { NodeAct } from "../faults/table.ts";
import type { Ability, Feature } from "../node/features.ts";
import type { NodeKind, Tagged } from "../node/types.ts";
import type { LabEventDetails } from "../events/names.ts";
import type { Attempt } from "../overload/retrying.ts";
import type { HistorySource } from "./check/source.ts";
import type { PaceTimers } from "./pacer.ts";
import type { ZoneSettings } from "./zones.ts";

/** Records an act on the lab's own lane. */
export interface LabRecorder {
  lab<Name extends keyof LabEventDetails>(name: Name, detail: LabEventDetails[Name]): void;
}

export interface LabNode {
  readonly id: string;
  readonly status: NodeStatus;
  /** Null while it does not run, and in a joined cluster. */
  readonly pid: number | null;
  readonly life: number | null;
  /** Faults of its disk in this life since they were last healed, oldest first. */
  readonly diskFaults: readonly LiveDiskFault[];
}

export interface LabSupervisor {
  all(): readonly LabNode[];
  /** Throws LabError when there is no such node. */
  get(id: string): LabNode;
  /** Undefined for a node that does not belong to the cluster (any more). */
  statusOf(id: string): NodeStatus | undefined;
  /** How the node's wall clock was last set; null if it never was. */
  wallOf(id: string): { readonly offset: number; readonly driftPpm: number } | null;
  /** Resolves when the running nodes follow all earlier messages. */
  fence(): Promise<void>;
}

/** Storage settings for a node's next life. Missing ones stay as they were. */
export interface StoreChange {
  readonly clockStore?: ClockStoreKind;
  readonly storage?: Partial<StorageSettings>;
}

/** Each act is recorded before it is carried out, and rejects with LabError when it is not possible. */
export interface LabFaults extends Record<NodeAct, (id: string) => Promise<void>> {
  restart(id: string, clock: "keep" | "lose", stores?: StoreChange): Promise<void>;
  /** Resolves with the name of the new node when it serves. */
  add(wanted?: { readonly zone?: string | undefined }): Promise<string>;
  remove(id: string): Promise<void>;
  /** Makes the node's wall clock wrong by `offset` ms from now on, and by `drift` millionths more. */
  setClock(id: string, offset: number, drift: number): Promise<void>;
}

export interface DataRequest extends Omit<CommandParams<"data.delete">, "node"> {
  readonly op: "put" | "get" | "delete";
  readonly value?: string;
  /** Marks the request in the recording as one of the background load. */
  readonly isLoad?: boolean;
  /** Present when the retrying client sends it. */
  readonly attempt?: Attempt;
}

/** The kind of a cluster's nodes, with its settings. */
export interface LabKind {
  readonly state: Omit<LabState["cluster"], "name"> & { kind: string; features: readonly Feature[] };
  /** Its part of the event "cluster". */
  readonly recorded: Omit<LabEventDetails["cluster"], "name" | "nodes">;
  readonly zones?: ZoneSettings;
  /** Checks the requests of `node.call`. */
  readonly requests: NodeKind["requests"];
  /** Null when its nodes need no other timers in slow motion. */
  readonly timers: PaceTimers | null;
  /** True when its nodes record `waited` in their events. */
  readonly isTimed?: boolean;
  /** The sentence that refuses a command, or null. `lacked`: the first of its needs that the features do not meet. */
  refusal?(command: CommandName, lacked: Ability | undefined, params?: object): string | null;
  /** Replaces the sentence that refuses `subject` because a feature is missing. */
  lacking?(subject: string, feature: string): string;
}

/**
 * What a backend has unless it names an obstacle. "start": it starts nodes. "files": it reads and writes their files.
 * "overload": it sets a capacity, or configures the load's client. "distance": it sets the latency between zones.
 * "reach": it reaches the node that the command names. "write" and "operate" are rights of its token.
 */
export type Access = "start" | "overload" | "distance" | "files" | "reach" | "write" | "operate";
export type Need = Access | FaultFamily;

/** Reaches the nodes of one cluster, as their clients would. Requests reject with LabError. */
export interface LabBackend {
  readonly kind: LabKind;
  /** The faults that it can cause. Commands and scenarios that need another one are refused. */
  readonly faults: readonly FaultFamily[];
  /** The sentence that says why it lacks something now, on every node or on this one. Null when it has it. */
  obstacle?(need: Need, node?: string): string | null;
  /** The clients' clock, in milliseconds. Absent when the backend records all outcomes of its clients itself. */
  now?(): number;
  /** Whether a first request would succeed on the nodes that are running. */
  isReady?(nodes: readonly LabNode[]): boolean;
  /** Present when it collects how long each successful request took. */
  readonly clientTimes?: { recordIn(recorder: LabRecorder): void };
  /** Why the removal of this running node would lose data; null when it would not. */
  whyNotRemovable?(node: string): Promise<string | null>;
  /** For a kind with the feature "keys". */
  data(node: string, request: DataRequest): Promise<DataAnswer>;
  call(node: string, request: Tagged): Promise<unknown>;
}

/** The clients of a kind that has a workload instead of keys. */
export interface LabWorkload {
  /** Those of the nodes that take requests of the load. When absent, all do. */
  serving?(nodes: readonly string[]): readonly string[];
  /** Sends the next request of the load. Null when the node's clients are all waiting; otherwise whether it succeeded. */
  operate(node: string): Promise<boolean | null>;
  /** Returns a request by hand as it is to be sent. The load then does not use its values. */
  complete(request: Tagged): Tagged;
  /** For one check of the session. Null when no checker knows its requests. */
  historySource(): HistorySource | null;
}
