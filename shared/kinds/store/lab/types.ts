/** What the commands of the store ask of a backend, besides what every backend does. */
import type { CommandResults } from "../../../contract/contract.ts";
import type { LabCluster } from "../../../lab/cluster.ts";
import type { LabBackend } from "../../../lab/types.ts";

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

/** The requests of an operator. Each rejects with LabError. */
export interface StoreOperator extends LabBackend {
  /** Resolves when the node has begun to compare its keys with those of the peer. */
  compare(node: string, peer: string): Promise<CommandResults["merkle.compare"]>;
  /** The node's members, ring and keys: a `StoreView` of its core. */
  view(node: string): Promise<object>;
  /** The number of keys in each Merkle tree. Empty while the trees are being built. */
  keysByRange(node: string): Promise<ReadonlyMap<string, number>>;
  /** The keys under a prefix of one tree. Null unless that is a leaf, and empty while the trees are being built. */
  keysInLeaf(node: string, range: string, prefix: string): Promise<readonly string[] | null>;
  /** Resolves when the lab's other work has had its turn, for the pauses of a long computation. */
  nextTurn(): Promise<void>;
  /** Empty when the node does not answer. */
  raftGroups(node: string): Promise<readonly GroupStatus[]>;
  steer(node: string, order: RaftOrder): Promise<void>;
}

export interface StoreCluster extends LabCluster {
  readonly backend: StoreOperator;
}
