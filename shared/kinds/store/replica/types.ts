/**
 * The messages, requests, commands and settings of the store's nodes.
 *
 * A real process has two duties beyond those in shared/node/types:
 * 1. Stop as soon as `Replica.namesakeAt` is not null, and send nothing of that step, because another process has the
 *    right to this node's name. Stop also when `Replica.zoneRefusal` is not null.
 * 2. Give the command `memory` whenever the data reaches another level of the memory that the host has, and
 *    `overload` before a forwarded request or a proposal, if that state has changed.
 */
import type { Act, ActAnswer, BroadcastMessage, BroadcastState } from "../broadcast/types.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import type { KeyState } from "../../../clock/dotted.ts";
import type { Claim, MembershipConfig, MembershipMessage } from "../membership/types.ts";
import type {
  ActorName,
  ClientRequest,
  Hint,
  LogAge,
  LogDurability,
  LogEntry,
  MissedState,
  OperationLogItem,
  OperationOutcome,
  PurgedKey,
  HeldRow,
  StoredPurges,
  Quorum,
  ReplicationConfig,
  ReplicationRecord,
} from "../replication/types.ts";
import type { MemoryReport } from "../replication/memory.ts";
import type { TopologyRecord } from "../replication/rebalance/records.ts";
import type { RefillMark, RingSettings } from "../replication/rebalance/start-decision.ts";
import type { ReplicationMessage } from "../replication/messages.ts";
import type { ReplicationSettings } from "../replication/settings.ts";
import type { QueryCall, QueryOutcome } from "../tables/query.ts";
import type { Module } from "../../../node/tables/module.ts";
import type { Call, CallOutcome } from "../tables/runtime.ts";
import type { Mutation, Provenance } from "../../../node/tables/types.ts";
import type { PartMessage } from "../cluster-snapshots/cutter.ts";
import type { AdminCommand, RaiseVersions, Read, Transaction } from "../strong/operations.ts";
import type { ReplaceLocalRows, ReplaceRows } from "../strong/replace-rows.ts";
import type { StrongMessage } from "../strong/types.ts";
import type { NodeContext, NodeInput, NodeOutput } from "../../../node/types.ts";

export type MessageBody =
  | MembershipMessage
  | ReplicationMessage
  | BroadcastMessage
  | StrongMessage
  | PartMessage;

/** Requests to the strong store, other than the puts, gets, deletes and calls of clients. */
export type StrongAsk =
  | Transaction
  | Read
  | AdminCommand
  | ReplaceRows
  | ReplaceLocalRows
  | RaiseVersions
  /** All nodes cut for a cluster snapshot. The result is its epoch. */
  | { readonly kind: "cluster-snapshot" }
  /** The election timer of this node runs out now. */
  | { readonly kind: "campaign"; readonly group: number }
  /** Groups without a reachable quorum start again from their best copies. The result says what may be lost. */
  | { readonly kind: "recover"; readonly isDryRun?: true }
  /** This node's own rows move into the replicated tables. */
  | { readonly kind: "take-over" };

export interface TableCall extends Call {
  /** Whether the replicated tables are meant, or the node's own. When absent, `Replica.areTablesReplicated`. */
  readonly isReplicated?: boolean | undefined;
  /** The client's idempotency key. A retry with the same key is not carried out twice. */
  readonly token?: string | undefined;
}

export type TableQuery = QueryCall & Pick<TableCall, "isReplicated">;

/** A put, get or delete. The further fields are only for the recording. `isLoad`: it belongs to a background load. */
export type DataRequest = Omit<ClientRequest, "id"> & {
  readonly isLoad?: true;
  readonly client?: string;
  readonly attempt?: { readonly id: string };
  readonly queuedMs?: number;
} & OfRestore;

/** `restore`: no client has sent the request. It is a part of restoring the cluster snapshot with this id. */
export type OfRestore = { readonly restore?: string };

export type StoreRequest =
  | ({ readonly kind: "data" } & DataRequest)
  /** A request to the application. It is answered in the same step. */
  | { readonly kind: "act"; readonly act: Act }
  /** A call of a reducer. On the node's own tables, it is answered in the same step. */
  | ({ readonly kind: "call" } & TableCall)
  /** A query of a module, for a host that does not read the tables itself. */
  | ({ readonly kind: "query" } & TableQuery)
  | ({ readonly kind: "strong"; readonly asked: StrongAsk; readonly token?: string | undefined } & OfRestore);

/** The outcome of each kind of request. */
export interface StoreOutcomes {
  readonly data: OperationOutcome;
  readonly act:
    | { readonly ok: true; readonly result: ActAnswer & { readonly ok: true } }
    | { readonly ok: false; readonly error: ActAnswer & { readonly ok: false } };
  readonly call: CallOutcome;
  readonly query: QueryOutcome;
  readonly strong: CallOutcome;
}

export type StoreCommand =
  /** A message to the host of another node. It is dropped when no address is known. */
  | { readonly kind: "send"; readonly to: NodeId; readonly body: PartMessage }
  /**
   * Compares the data with this node now, or with the next one in turn, and repairs differences (POST
   * /api/v1/anti-entropy). `exchange` names the comparison in the trace, and each name must be used only once.
   */
  | { readonly kind: "compare"; readonly exchange: string; readonly peer: NodeId | null }
  /**
   * From now on, membership uses other intervals, replicas are compared less often by this factor, and all time-outs
   * allow for links with this round trip.
   */
  | {
      readonly kind: "retime";
      readonly membership: MembershipConfig;
      readonly rarity: number;
      /** No periodic comparison begins. */
      readonly skipsRepairs?: true;
      readonly roundTrip?: TimeMs;
    }
  /** Raft's election timeout is at most this from now on. Leases are safe only if all nodes get it at one moment. */
  | { readonly kind: "election-timeout"; readonly timeout: TimeMs }
  /**
   * The process will stop, and the node keeps its place. It takes no more requests, and hands over each leadership.
   * `Replica.isDrained` says when that is done.
   */
  | { readonly kind: "drain" }
  /** The node's data has reached another level of its memory, or something else fills it. */
  | ({ readonly kind: "memory" } & MemoryReport)
  /** Whether the operations in flight fill the memory that the host has for them. */
  | { readonly kind: "overload"; readonly isOverloaded: boolean }
  /** Begins or ends a cleanup of the keys that the node does not own (POST and DELETE /api/v1/cleanup). */
  | { readonly kind: "cleanup" | "cancel-cleanup" }
  /** Joins through these addresses (POST /gossip/join). The seeds are tried automatically. */
  | { readonly kind: "join"; readonly addresses: readonly string[] }
  /** This node, or another one, has answered at an address. A host whose addresses have one spelling need not say so. */
  | { readonly kind: "answered"; readonly address: string; readonly node: NodeId }
  /** An attempt at an address has reached no node. It changes only what the node says about its seeds. */
  | { readonly kind: "unanswered"; readonly address: string; readonly wasRefused: boolean }
  /** A process with this node's name answered at an address. `isOlder`: it was started before this one. */
  | { readonly kind: "namesake"; readonly address: string; readonly isOlder: boolean };

export type Input = NodeInput<MessageBody, StoreRequest, StoreCommand>;
export type Output = NodeOutput<MessageBody>;

/** Data that must be durable before the rest of the output leaves. */
export type DurableRecord =
  | { readonly kind: "entry"; readonly entry: Omit<LogEntry, "clock" | "at"> }
  | { readonly kind: "incarnation"; readonly incarnation: number }
  /** The known members, so that a restarted node finds the cluster without a seed. */
  | { readonly kind: "members"; readonly members: readonly Claim[] }
  /** The application's clocks and counters. */
  | { readonly kind: "broadcast"; readonly state: BroadcastState }
  | ReplicationRecord;

export interface StoreSettings {
  /**
   * What is known about the cluster's past, for a node on an empty disk. `new`: the host has just created all disks, so
   * no seed has data. `existing`: the node's id may have been used, so it takes a new actor name in any case.
   */
  readonly clusterAge?: "new" | "existing" | undefined;
  /** False for a single node that neither probes nor gossips. */
  readonly gossip: boolean;
  readonly virtualNodes: number;
  /** This node's availability zone. Either all members have one, or none has. */
  readonly zone?: string | undefined;
  readonly membership: MembershipConfig;
  /** For absent settings, `replicationDefaults` are used. */
  readonly replication: Quorum & Pick<ReplicationConfig, "requestTimeout"> & Partial<ReplicationSettings>;
  /** The memory that the node's data may take, of which the Raft logs keep a small part. When absent, any. */
  readonly dataBytesMax?: number;
  /** The memory that a key takes, as the host counts it. When absent, nothing is counted. */
  readonly keyBytes?: (key: Key, state: KeyState) => number;
  /** The durability of the host's log. When absent, "synced". */
  readonly durability?: LogDurability;
  /** The modules whose reducers can be called. When absent, the built-in ones. */
  readonly modules?: readonly Module[];
}

export interface ReplicaConfig extends StoreSettings, Omit<NodeContext, "peers" | "settings"> {
  readonly seeds: readonly string[];
}

/** The data that the host found on the disk. */
export interface Restored {
  /** Null when the clock store was empty. */
  readonly clock: VectorClock | null;
  readonly incarnation: number;
  readonly members: readonly Claim[];
  /** The state of every node on the ring. */
  readonly topology: readonly TopologyRecord[];
  /** The keys whose tombstones all members agreed to purge. */
  readonly forgotten?: Iterable<readonly [Key, PurgedKey]>;
  /** The node's actor: the name in its dots. When null or absent, its own id. */
  readonly writer?: NodeId | null;
  /** The names that replace `writer` after a cleanup. */
  readonly actors?: readonly ActorName[] | undefined;
  /** The age that the tombstones had reached. */
  readonly ages?: readonly LogAge[] | undefined;
  /** The log entry that has stored a key. */
  readonly provenanceOf?: (key: Key) => Provenance | undefined;
  /** For absent nodes: which tombstones were purged without them. */
  readonly missed?: MissedState | undefined;
  readonly purges?: StoredPurges | undefined;
  /** The settings of the last life. */
  readonly ring?: RingSettings | undefined;
  readonly refill?: RefillMark | undefined;
  readonly keys: Iterable<readonly [Key, KeyState]>;
  /** Writes that this node keeps for others. */
  readonly hints: readonly Hint[];
  readonly logIndex: number;
  /** The newest PUT, GET and DELETE operations of earlier lives, oldest first. */
  readonly operations: readonly OperationLogItem[];
  /** Lost together with the clock: null whenever `clock` is null. */
  readonly broadcast: BroadcastState | null;
  /** Keys that do not count until the core says so; see replication/rebalance/quarantine. */
  readonly quarantined?: Iterable<readonly [Key, KeyState]>;
  /** Rows that reducers or Raft changed. Absent when there are none. */
  readonly tables?: Iterable<Mutation>;
  /** The rows of ./call-records. Absent when there are none. */
  readonly calls?: Iterable<Mutation>;
  /**
   * True when the keys were damaged and dropped, but the data about the node itself was not. The node then keeps its
   * place in the ring. But it coordinates no writes and answers no reads until the others have refilled it. When
   * absent, false.
   */
  readonly rebuild?: boolean;
  readonly held?: readonly HeldRow[];
  readonly isUnflushed?: boolean;
}
