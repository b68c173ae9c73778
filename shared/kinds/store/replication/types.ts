/** Types of client operations, of the coordinator's view of the cluster, and of the data that replication stores. */
import type { KeyState } from "../../../clock/dotted.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { Key, NodeId, RequestId, TimeMs } from "../../../ids.ts";
import type { Member } from "../membership/types.ts";
import type { Ring } from "../ring/ring.ts";
import type { Zones } from "../ring/zones.ts";
import type { DataOperation } from "../../../node/types.ts";
import type { TopologyRecord } from "./rebalance/records.ts";
import type { RefillMark, RingSettings } from "./rebalance/start-decision.ts";
import type { ReplicationSettings } from "./settings.ts";
import type { Shortfall } from "../../../shortfall.ts";

export interface Quorum {
  /** Number of replicas of a key. */
  readonly n: number;
  /** Number of replies that a read waits for. */
  readonly r: number;
  /** Number of durable copies that a write waits for. */
  readonly w: number;
}

export interface ClientRequest {
  readonly id: RequestId;
  readonly op: DataOperation;
  readonly key: Key;
  /** Present on put: at most valueBytesMax bytes of UTF-8. */
  readonly value?: string;
  /**
   * The context that the client had read. When absent, see ./without-context. An empty context makes a blind write,
   * which is concurrent with all existing versions.
   */
  readonly context?: VectorClock;
  readonly quorum?: Partial<Quorum>;
  /** Makes this request sloppy or strict. */
  readonly sloppy?: boolean;
  /** The client's own name for a write. A retry with the same token is not carried out twice. */
  readonly token?: string;
  /** When absent, the setting for the key's prefix. */
  readonly consistency?: Consistency;
  /** For a strong put or delete: it is carried out only if the key is like this (compare-and-set). */
  readonly expected?: Expected;
  /** For a strong request. False: a node that is not the leader refuses it and names the leader. */
  readonly forward?: boolean;
  /** For a causal request: everything that its client has read and written so far. */
  readonly session?: Session;
  /**
   * How long a causal read may wait for the writes that its session has seen. The request time-out is the maximum and
   * the default.
   */
  readonly waitFor?: TimeMs;
}

/**
 * - `eventual`: the result contains what the quorum knows.
 * - `causal`: the result includes everything that the client has read or written, on any node.
 * - `strong`: linearizable, through Raft. Strong keys are a store of their own (shared/kinds/store/strong).
 */
export type Consistency = "eventual" | "causal" | "strong";

/** The value or the version of a strong key. An absent key has the value null and the version 0. */
export type Expected = { readonly value: string | null } | { readonly version: number };

/** By key, oldest first: the context that a client has seen. Each later read of the key must descend from it. */
export type Session = Readonly<Record<string, VectorClock>>;

/** The reply to a client. The HTTP API has its own names for these fields. */
export interface OperationResult {
  readonly op: DataOperation;
  readonly key: Key;
  readonly state: KeyState;
  /** The values that readers see, if these are not simply the live versions; see {@link valuesShown}. */
  readonly values?: readonly string[];
  /** The coordinator: the first live owner that the client's node could reach, often that node itself. */
  readonly coordinator: NodeId;
  /** The coordinator's name in dots, if it is not its id; see ./actor. */
  readonly writer?: NodeId;
  /** The owners of the key in ring order: the preference list. */
  readonly replicas: readonly NodeId[];
  readonly successful: readonly NodeId[];
  readonly failed: readonly NodeId[];
  /** The coordinator's vector clock when it replied. */
  readonly clock: VectorClock;
  /** Number of PUT, GET and DELETE operations that this coordinator has logged so far. */
  readonly eventCount: number;
  /** SHA-256 in hex. It covers this operation and, through the previous hashes, its causal past. */
  readonly hash: string;
  /** For a causal request: the session after it. */
  readonly session?: Session;
  /** True when the session was cut, now or earlier. */
  readonly isSessionCut?: true;
  /** True when an earlier attempt with the same token was already carried out, so that this one was not. */
  readonly repeated?: true;
  /** For a strong request: the entry that carried it out or that it read at, and the key's version after it. */
  readonly raft?: {
    readonly group: number;
    readonly term: number;
    readonly index: number;
    readonly version: number;
  };
}

export type OperationErrorCode =
  | "quorum_not_met"
  | "timed_out"
  | "bad_quorum"
  /** The context cannot come from this cluster. */
  | "bad_context"
  /** A put without a context would replace a merged value. */
  | "context_required"
  | "unavailable"
  | "leaving"
  /** A strong request that may not be forwarded reached another node than the leader. */
  | "not_leader"
  /** The key is not what a compare-and-set expected. */
  | "compare_failed"
  /** For a causal read: no reachable replica has all writes that the session has seen. */
  | "not_yet"
  /** The session has more keys than a client can carry. */
  /** The key's conflict strategy cannot use the value. */
  | "bad_value"
  /** The key already has too many concurrent versions. */
  | "too_large"
  /** The node has no memory for more data. */
  | "out_of_memory"
  /** The coordinator has no memory for more operations in flight. */
  | "busy";

export interface OperationError {
  readonly code: OperationErrorCode;
  /** One sentence that says what happened and what to do. */
  readonly message: string;
  /** True when the operation certainly had no effect. False when it may have been carried out, or still may be. */
  readonly definite: boolean;
  /** Present when the request has failed for lack of responses. */
  readonly shortfall?: Shortfall | undefined;
  /** With "not_leader"; null when no leader is known. */
  readonly leader?: NodeId | null;
  readonly replicas: readonly NodeId[];
  readonly successful: readonly NodeId[];
  readonly failed: readonly NodeId[];
}

export type OperationOutcome =
  | { readonly ok: true; readonly result: OperationResult }
  | { readonly ok: false; readonly error: OperationError };

/** An entry of the node's durable log. Applying all entries in order rebuilds the store. */
export interface LogEntry {
  readonly index: number;
  /** The epoch of the topology; 0 when there is none. */
  readonly term: number;
  readonly op: DataOperation | "repair" | "handover" | "hint" | "anti-entropy" | "prune" | "cleanup";
  readonly key: Key;
  /** The key's whole state after this entry, so that a replay only replaces states. A cleanup leaves none. */
  readonly state: KeyState;
  /** The node that coordinated the write. */
  readonly origin: NodeId;
  readonly replicas: readonly NodeId[];
  /** This node's clock at the entry. */
  readonly clock: VectorClock;
  readonly at: TimeMs;
}

/** A write that a node keeps for an owner that could not be reached. The node may not own the key itself. */
export interface Hint {
  readonly target: NodeId;
  readonly key: Key;
  /** Hints for the same target and key are merged. */
  readonly state: KeyState;
  /** The time at which the hint is given up, by this node's clock for timers. */
  readonly expires: TimeMs;
}

/** An intact key or hint of a damaged log (rebalance/held-rows). */
export interface HeldRow {
  /** Its name in its table. After repeated damage, a key may have several rows. */
  readonly id: string;
  readonly key: Key;
  readonly state: KeyState;
  readonly hint?: Pick<Hint, "target" | "expires">;
  /** The number of the last purge before the damage. */
  readonly lastPurge: number;
}

/** The purge history on the disk. 0.9.0 leaves the checksum of the purged keys out. */
export interface StoredPurges extends Purges {
  readonly checksum?: number;
  /** How often this node has voted for a purge. */
  readonly ownVotes?: number;
}

/** Data that replication stores on the disk besides the log. */
export type ReplicationRecord =
  /** Replaces the hint for the same target and key. */
  | { readonly kind: "hint"; readonly hint: Hint }
  | { readonly kind: "hint-done"; readonly target: NodeId; readonly key: Key }
  /** Replaces all records of the nodes on the ring. */
  | { readonly kind: "topology"; readonly records: readonly TopologyRecord[] }
  /**
   * Keys whose newest entry has at most this number are quarantined, until they are dropped. Null when no keys are
   * quarantined any more.
   */
  | { readonly kind: "quarantine"; readonly upTo: number | null }
  /** The writes of a key that all members agreed to purge. Null when they need not be remembered any more. */
  | { readonly kind: "forgotten"; readonly key: Key; readonly row: PurgedKey | null }
  /** The name under which this node writes from now on. */
  | { readonly kind: "writer"; readonly name: NodeId }
  /** The names that replace it after a cleanup; null when none do. */
  | { readonly kind: "actors"; readonly names: readonly ActorName[] | null }
  /** Replaces what is known about the age of tombstones. */
  | { readonly kind: "ages"; readonly ages: readonly LogAge[] }
  /** Replaces the notes about deletions that were purged without absent nodes. */
  | { readonly kind: "missed"; readonly state: MissedState }
  | { readonly kind: "purges"; readonly purges: StoredPurges }
  /** A held row was taken back or dropped. */
  | { readonly kind: "released"; readonly id: string }
  /** The settings with which this node runs. */
  | { readonly kind: "ring"; readonly settings: RingSettings }
  | { readonly kind: "refill"; readonly mark: RefillMark | undefined }
  /** This node has announced that its data is lost. */
  | { readonly kind: "rebuild-begun" }
  /** This step drops hints that were not delivered, for a quarantine. It changes no row: the host keeps a copy. */
  | { readonly kind: "hints-outdated" }
  /** The key and its log entries are removed from this node, because every member has agreed. */
  | { readonly kind: "dropped"; readonly key: Key };

/** One line of GET /api/v1/vector-clock's event log. */
export interface OperationLogItem {
  readonly id: string;
  readonly op: DataOperation;
  readonly key: Key;
  /**
   * The written value, or the values that a read found: null when there were none, a JSON list when there were
   * siblings. Long values are cut off.
   */
  readonly value: string | null;
  readonly clock: VectorClock;
  readonly hash: string;
  readonly at: TimeMs;
  readonly node: NodeId;
}

export interface ReplicationConfig extends Quorum, ReplicationSettings {
  /** How long a coordinator waits for its replicas. It changes with `roundTrip`, so no part keeps a copy. */
  readonly requestTimeout: TimeMs;
  /** How long a message and its answer travel at most in slow motion; absent or 0 at real speed. */
  readonly roundTrip?: TimeMs;
}

/** The nodes that keep a key. */
export interface Placement {
  /** The first N nodes of the preference list, among those that serve. Only their answers count. */
  readonly owners: readonly NodeId[];
  /**
   * New and former owners while the ring changes. They get every write in addition to the quorum, and a write is done
   * only when the reachable ones have it too. Normally empty.
   */
  readonly pending: readonly NodeId[];
  /**
   * The preference lists that are one step of a move away. A write is done only when W owners of each of them have it
   * too. Together they contain all pending nodes. Normally absent.
   */
  readonly others?: readonly (readonly NodeId[])[];
  /**
   * Owners that lost their data and are being refilled. They take writes but answer no reads. Absent when there are
   * none.
   */
  readonly rebuilding?: readonly NodeId[];
  /** Owners that reads do not ask until they serve. Only with R = 1 and W = N; see rebalance/abandoned-joins. */
  readonly entering?: readonly NodeId[];
  /**
   * The epoch of the topology from which this was calculated. It only grows, and is 0 until the ring changes for the
   * first time.
   */
  readonly epoch: number;
}

/** The cluster as this node sees it now. */
export interface ClusterView {
  readonly ring: Ring;
  placement(key: Key, n: number): Placement;
  /** `from` has mentioned an epoch that this node does not have yet, so this node must ask for it. */
  behind?(epoch: number, from: NodeId): void;
  /** True when the nodes that a read has `asked` are not just one step ahead of this node's `owners` of the key. */
  contradicts?(owners: readonly NodeId[], asked: readonly NodeId[]): boolean;
  ringVersions?(): RingVersions;
  /** Undefined for an unknown node. */
  status(node: NodeId): Member["status"] | undefined;
  /** Reachable nodes that are joining and do not count yet. */
  entering?(): readonly NodeId[];
  /**
   * True while this node has not taken its place yet. Its earlier data may be older than deletions that others have
   * purged, so no other node may get it. When absent, false.
   */
  isJoining?(): boolean;
  /** True when the node is known to give up its place on the ring. */
  isLeaving?(node: NodeId): boolean;
  /** True while this node asks whether it has missed a purge (rebalance/start). It uses none of its keys meanwhile. */
  isAsking?(): boolean;
  /** True while no peer has checked that this node's directory is current, and one may soon (rebalance/old-copy). */
  awaitsCheck?(): boolean;
  /** False while one of these members has not checked that. */
  mayVote?(members: readonly NodeId[]): boolean;
  /** True while this node may still take back keys that it owns, so that a resync from it would be incomplete. */
  holdsKeysBack?(): boolean;
  /** The peers for which the resync of `node` is known to wait. */
  awaitedBy?(node: NodeId): readonly NodeId[];
  /** True while no known node has data, and this one waits for its seeds. Owners without data then coordinate writes. */
  isWithoutCluster?(): boolean;
}

export interface PurgedKey {
  /** The writes that were purged. */
  readonly context: VectorClock;
  /** The latest stamp among them. */
  readonly at: number;
  readonly tick: number;
}

/** All that decides which nodes own a key. */
export interface Ownership {
  readonly nodes: readonly NodeId[];
  readonly virtualNodes: number;
  readonly zones?: Zones;
  readonly n: number;
}

export interface ActorName {
  readonly name: NodeId;
  /** The name is only for the keys that the node owns under this. When absent, it is for all keys. */
  readonly limit?: Ownership;
}

/** The node has run for at least `age` since it wrote the log entries up to `index`. */
export type LogAge = readonly [index: number, age: TimeMs];

export interface MissedState {
  /** For each node, the version of its record when something was last purged without it. */
  readonly notes: Readonly<Record<string, number>>;
  /** The version of this node's own note that it has already handled. */
  readonly madeUpFor: number;
}

/** See rebalance/purge-history. */
export interface Purges {
  /** The number of the last purge. */
  readonly last: number;
  /** The number of the last purge that `writes` does not cover. */
  readonly lastUnlisted: number;
  /** The contexts of all purged keys, merged. */
  readonly writes: VectorClock;
  /** For each node, the number of its last vote that has led to a purge. 0.10.7 and earlier count none. */
  readonly votes?: VectorClock;
  /** Absent in a cluster that never had an unsourced move, and in 0.10.1 and earlier. */
  readonly unsourced?: UnsourcedMoves;
}

/** See rebalance/unsourced-moves. */
export interface UnsourcedMoves {
  readonly open: readonly UnsourcedMove[];
  /** For each node, the version of its last unsourced move that a purge has followed. */
  readonly closed: VectorClock;
}

export interface UnsourcedMove {
  /** The node that has joined, left or resynced. */
  readonly about: NodeId;
  /** The nodes that counted before the move. */
  readonly ring: readonly NodeId[];
  /** The former owners of the ranges that nobody has sent. */
  readonly without: readonly NodeId[];
  /** The version of its record during the move. */
  readonly version: number;
}

/** The version of each node's record of the ring. Their sum is the epoch. */
export type RingVersions = Readonly<Record<string, number>>;

export type KeyItem = readonly [Key, KeyState];

/** What a node's log survives: nothing, the end of its process, or also a power cut. */
export type LogDurability = "memory" | "written" | "synced";
