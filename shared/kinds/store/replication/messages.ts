/**
 * The messages between replicas. Each part of replication has its own union, and a node passes a message to its part.
 */
import type { Dot, KeyState } from "../../../clock/dotted.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { Key, NodeId, RequestId } from "../../../ids.ts";
import type { DataOperation } from "../../../node/types.ts";
import type { AntiEntropyMessage, KeyDigest } from "./anti-entropy/messages.ts";
import type { TopologyRecord } from "./rebalance/records.ts";
import type { SeedReport } from "./rebalance/seeds.ts";
import type { ClientRequest, KeyItem, OperationOutcome, Purges, RingVersions } from "./types.ts";

export type ReplicationMessage =
  | CoordinationMessage
  | HandoverMessage
  | TopologyMessage
  | HintMessage
  | PurgeMessage
  | AntiEntropyMessage;

/** What a message may say about the data directories of its sender and its receiver; see rebalance/old-copy. */
export interface DiskFields {
  /** The sender's log index. */
  readonly index?: number;
  /** The sender's votes for purges, and its log index at its start, while the receiver has not checked them. */
  readonly claim?: { readonly votes: number; readonly index?: number };
  /** The log index that the receiver has reported last. */
  readonly seen?: number;
  /** The last write of each actor name of the receiver that the sender holds. */
  readonly writes?: readonly (readonly [Key, Dot])[];
}

export type Message<Kind extends ReplicationMessage["kind"]> = Extract<ReplicationMessage, { kind: Kind }>;

/** Messages between the coordinator of a request and the replicas of its key. */
type CoordinationMessage =
  /** Sent by the node that a client spoke to, if it does not own the key, to the first live owner. */
  | { readonly kind: "FORWARD"; readonly request: ClientRequest; readonly epoch: number }
  | {
      readonly kind: "FORWARD_REPLY";
      readonly request: RequestId;
      readonly op: DataOperation;
      readonly key: Key;
      readonly outcome: OperationOutcome;
    }
  /** Asks the receiver to merge this state into its copy, make it durable, and then acknowledge it. */
  | {
      readonly kind: "REPLICATE";
      readonly request: RequestId;
      readonly op: DataOperation;
      readonly key: Key;
      readonly state: KeyState;
      readonly origin: NodeId;
      /** The first `n` owners in the sender's placement of this epoch. */
      readonly replicas: readonly NodeId[];
      readonly n: number;
      readonly epoch: number;
      /**
       * Set when the receiver is the fallback for this owner, which cannot be reached. It must keep the state as a
       * hint.
       */
      readonly hintFor?: NodeId;
      readonly index?: DiskFields["index"];
    }
  | {
      readonly kind: "REPLICATE_ACK";
      readonly request: RequestId;
      readonly op: DataOperation;
      readonly key: Key;
      readonly hintFor?: NodeId;
      /** The copy counts only if the coordinator knows these records (./copies). */
      readonly ringVersions?: RingVersions;
      readonly index?: DiskFields["index"];
    }
  | {
      readonly kind: "READ";
      readonly request: RequestId;
      readonly key: Key;
      readonly replicas: readonly NodeId[];
      readonly n: number;
      readonly epoch: number;
      /** Set when the receiver is the fallback for this owner. Its answer must include its hints. */
      readonly insteadOf?: NodeId;
    }
  | {
      readonly kind: "READ_REPLY";
      readonly request: RequestId;
      readonly key: Key;
      readonly state: KeyState;
      readonly insteadOf?: NodeId;
      /**
       * Writes that are not in the state any more because all members have agreed to purge them. Absent when there are
       * none.
       */
      readonly forgotten?: VectorClock;
    }
  /**
   * The request was not carried out, because the ring has changed and the sender has not heard of it. `epoch` is the
   * epoch of the answering node.
   */
  | {
      readonly kind: "STALE";
      readonly request: RequestId;
      readonly op: DataOperation;
      readonly key: Key;
      readonly epoch: number;
    };

/** Keys for their new owner, sent while the ring changes. A message has at most `handoverKeysMax` of them. */
type HandoverMessage =
  | { readonly kind: "HANDOVER"; readonly batch: number; readonly items: readonly KeyItem[] }
  | { readonly kind: "HANDOVER_ACK"; readonly batch: number };

/** Notes about nodes without which something was purged; see rebalance/missed-purges. */
interface Notes extends DiskFields {
  readonly missed?: Readonly<Record<string, number>>;
  /** See rebalance/witnesses. */
  readonly purges?: Purges;
  readonly hasGoneBack?: true;
  /** See rebalance/resync-waits. */
  readonly awaits?: readonly NodeId[];
  /** See rebalance/seed-reports. */
  readonly seeds?: SeedReport;
}

/** The sender is a member of Raft groups. */
interface Groups {
  readonly hasGroups?: true;
}

/** The state of each node on the ring, and the progress of moves. `epoch` is the sender's. */
export type TopologyMessage =
  | ({
      readonly kind: "TOPOLOGY";
      readonly epoch: number;
      readonly records: readonly TopologyRecord[];
    } & Notes &
      Groups)
  /**
   * The records of epoch `of` are durable on the sender's disk. `disks`: disks of the receiver, if it does not know
   * them all. `of` is 0 when the sender does not accept a step of a join (rebalance/abandoned-joins).
   */
  | ({
      readonly kind: "TOPOLOGY_ACK";
      readonly of: number;
      readonly epoch: number;
      /** During moves: the keys that the sender has handed over in its life. */
      readonly handedOver?: number;
      readonly disks?: readonly string[];
      /** With `disks`: the zone in which the receiver is a member. */
      readonly zone?: string;
    } & Notes &
      Groups)
  /**
   * Sent to the node that carries out a move. The sender has sent all its keys while the nodes in `ring` counted. The
   * message also contains all its records.
   */
  | ({
      readonly kind: "HANDOVER_DONE";
      readonly about: NodeId;
      readonly version: number;
      readonly ring: string;
      readonly epoch: number;
      readonly records: readonly TopologyRecord[];
    } & Notes)
  | {
      readonly kind: "HANDOVER_DONE_ACK";
      readonly about: NodeId;
      readonly version: number;
      readonly ring: string;
      readonly epoch: number;
    };

/** Hints on their way from a fallback to the owner that could not be reached. */
type HintMessage =
  | {
      readonly kind: "HINTS";
      readonly batch: number;
      readonly items: readonly KeyItem[];
      /** Set when the sender is leaving: the receiver must keep the hints for this node. */
      readonly target?: NodeId;
    }
  | { readonly kind: "HINTS_ACK"; readonly batch: number };

/**
 * Messages between the node that wants to remove data and all members: see purge. `PRUNE` removes clock entries,
 * `REAP` removes keys.
 */
export type PurgeMessage =
  | {
      readonly kind: "REAP_ASK" | "PRUNE_ASK";
      readonly batch: number;
      /** All nodes that have not left, by name. Only nodes with the same list may agree. */
      readonly members: readonly NodeId[];
      readonly items: readonly KeyDigest[];
    }
  | {
      readonly kind: "REAP_ANSWER" | "PRUNE_ANSWER";
      readonly batch: number;
      readonly agreed: readonly Key[];
      /** The keys for which the answering node holds another state. */
      readonly differing: readonly Key[];
      /** The number of this vote, if any key is agreed. */
      readonly vote?: number;
      readonly purges?: Purges;
    }
  /** The states of the asking node, for a node that holds others. Former owners of a key do not get its writes. */
  | { readonly kind: "CATCH_UP"; readonly items: readonly KeyItem[] }
  | {
      readonly kind: "REAP" | "PRUNE";
      /** The history with this purge. */
      readonly purges?: Purges;
      readonly members: readonly NodeId[];
      readonly items: readonly KeyDigest[];
    };
