/**
 * A cluster as the commands of the contract see it. `main/lab` has one of real processes, and `shared/lab/simulated`
 * one on virtual time. The modules of this folder work on both.
 */
import type { CommandResults, DataAnswer, LabEvents } from "../contract/contract.ts";
import type { ClockStoreKind, NodeStatus } from "../contract/state.ts";
import type { LiveDiskFault, StorageSettings } from "../contract/storage.ts";
import type { Consistency, Expected, Quorum } from "../store/replication/types.ts";
import type { LabEventDetails } from "../trace/names.ts";
import type { Network } from "./network/network.ts";
import type { Tempo } from "./tempo.ts";
import type { UndoStack } from "./undo.ts";

/** Records an act on the lab's own lane. */
export interface LabRecorder {
  lab<Name extends keyof LabEventDetails>(name: Name, detail: LabEventDetails[Name]): void;
}

export interface LabNode {
  readonly id: string;
  readonly status: NodeStatus;
  /** Null while it does not run. */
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
  /** Resolves when the running nodes follow everything that they were told. */
  fence(): Promise<void>;
}

/** Storage settings for a node's next life. Missing ones stay as they were. */
export interface StoreChange {
  readonly clockStore?: ClockStoreKind;
  readonly storage?: Partial<StorageSettings>;
}

/** Each act is recorded before it is carried out, and rejects with LabError when it is not possible. */
export interface LabFaults {
  kill(id: string): Promise<void>;
  pause(id: string): Promise<void>;
  resume(id: string): Promise<void>;
  stop(id: string): Promise<void>;
  restart(id: string, clock: "keep" | "lose", stores?: StoreChange): Promise<void>;
  /** Resolves with the name of the new node when it serves. */
  add(): Promise<string>;
  remove(id: string): Promise<void>;
  wipe(id: string): Promise<void>;
}

export interface DataRequest {
  readonly op: "put" | "get" | "delete";
  readonly key: string;
  readonly value?: string;
  /** What the client has read: the plain context of an answer, or its sealed form. */
  readonly context?: Readonly<Record<string, number>> | string | undefined;
  readonly n?: number | undefined;
  readonly r?: number | undefined;
  readonly w?: number | undefined;
  readonly sloppy?: boolean | undefined;
  /** The client's own name for a write. A retry with the same name is not carried out twice. */
  readonly token?: string | undefined;
  readonly consistency?: Consistency | undefined;
  /** For a causal request: the sealed session of the answer before. */
  readonly session?: string | undefined;
  /** For a strong request. */
  readonly if?: Expected | undefined;
  readonly forward?: boolean | undefined;
  /** Marks the request in the recording as one of the background load. */
  readonly isLoad?: boolean;
}

/** What one node knows of one Raft group. */
export interface GroupStatus {
  readonly role: string;
  readonly term: number;
  readonly voters: readonly string[];
  readonly isPinned: boolean;
}

export type RaftOrder = { readonly group: number } & (
  | { readonly kind: "transfer"; readonly to: string }
  | { readonly kind: "voters"; readonly nodes: readonly string[] | null }
  | { readonly kind: "campaign" }
);

/** What the lab asks its nodes, as their clients and operators would. Rejects with LabError. */
export interface NodeClient {
  data(node: string, request: DataRequest): Promise<DataAnswer>;
  /** Resolves when the node has begun to compare its keys with those of the peer. */
  compare(node: string, peer: string): Promise<CommandResults["merkle.compare"]>;
  /** The number of keys in each Merkle tree. Empty while the trees are being built. */
  keysByRange(node: string): Promise<ReadonlyMap<string, number>>;
  /** Empty when the node does not answer. */
  raftGroups(node: string): Promise<readonly GroupStatus[]>;
  steer(node: string, order: RaftOrder): Promise<void>;
}

export interface LabCluster {
  readonly settings: { readonly quorum: Quorum; readonly virtualNodes: number };
  readonly supervisor: LabSupervisor;
  readonly faults: LabFaults;
  readonly disks: { break(id: string, fault: LiveDiskFault): Promise<void> };
  readonly network: Network;
  readonly tempo: Tempo;
  readonly client: NodeClient;
  readonly recorder: LabRecorder;
  readonly undo: UndoStack;
  /** Shows a message to the people who watch the lab. */
  readonly notify: (level: LabEvents["notice"]["level"], text: string) => void;
  /** Rejects with LabError when the context belongs to another cluster. */
  expectKnown(context: Readonly<Record<string, number>>): Promise<void>;
}
