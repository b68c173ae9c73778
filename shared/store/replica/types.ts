/**
 * The interface of one node's core: its inputs and outputs.
 *
 * Duties of every host (a process, a simulator):
 * 1. Pass inputs one at a time, each with a `now` that never runs backwards within a life.
 * 2. Make an output's `records` durable, and save the clock, before any of its messages and replies leave, and before
 *    any message or reply of a later output leaves. Several outputs may share one commit. If none of its records is
 *    claimed (`claimsRecords`), these outputs may leave during its flush. Later outputs still wait for that flush.
 *    A reply that `mayOvertake` needs only the clock to be saved.
 * 3. If the commit fails, stop: send nothing more, acknowledge nothing more, and never retry it.
 * 4. Number the events (life, seq) in the order in which they come, and store them before the messages leave.
 * 5. Pass a `tick` at the latest when `deadline` is reached. An early or extra tick is harmless.
 * 6. Report a node that cannot be reached as `unreachable`. The report may be wrong, because it is not a verdict. Only
 *    its list of undelivered messages must be right, because an undelivered write is sent to another coordinator.
 * 7. Stop as soon as `Replica.namesakeAt` is not null, and send nothing of that step, because another process has the
 *    right to this node's name.
 * 8. Pass `memory` whenever the data reaches another level of the memory that the host has.
 */
import type { Act, ActAnswer, BroadcastMessage, BroadcastState } from "../broadcast/types.ts";
import type { RarePaths } from "../../buggify.ts";
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { Key, MessageId, NodeId, RequestId, TimeMs } from "../../ids.ts";
import type { KeyState } from "../../clock/dotted.ts";
import type { Claim, Destination, MembershipConfig, MembershipMessage } from "../membership/types.ts";
import type {
  ClientRequest,
  Hint,
  LogEntry,
  OperationLogItem,
  OperationOutcome,
  Quorum,
  ReplicationConfig,
  ReplicationRecord,
} from "../replication/types.ts";
import type { PurgedKey } from "../replication/purged-tombstones.ts";
import type { MemoryLevel } from "../replication/memory.ts";
import type { MissedState } from "../replication/rebalance/missed-purges.ts";
import type { TopologyRecord } from "../replication/rebalance/records.ts";
import type { ReplicationMessage } from "../replication/messages.ts";
import type { ReplicationSettings } from "../replication/settings.ts";
import type { Module } from "../../node/tables/module.ts";
import type { Call, CallOutcome } from "../tables/runtime.ts";
import type { Mutation } from "../../node/tables/types.ts";
import type { PartMessage } from "../cluster-snapshots/cutter.ts";
import type { AdminCommand, RaiseVersions, Read, Transaction } from "../strong/operations.ts";
import type { ReplaceRows } from "../strong/replace-rows.ts";
import type { StrongMessage } from "../strong/types.ts";
import type { TraceEvent } from "../../trace/event.ts";

/**
 * Nodes with another version are refused in the handshake, so raising it rules out an upgrade node by node. A new kind
 * of message can do without that if it only goes to nodes that have announced it (see `Hello` in shared/store/strong).
 */
export const protocolVersion = 3;

export type MessageBody =
  | MembershipMessage
  | ReplicationMessage
  | BroadcastMessage
  | StrongMessage
  | PartMessage;

/** A message as it travels. `clock` is the sender's stamp of the send event. */
export interface Envelope {
  readonly id: MessageId;
  readonly from: NodeId;
  /** The sender's address, so that an unknown node can be answered. */
  readonly address: string;
  readonly clock: VectorClock;
  readonly body: MessageBody;
  /** The epoch of the sender's last cut for a cluster snapshot; absent before the first. */
  readonly cut?: number;
}

export interface OutgoingMessage {
  readonly to: Destination;
  readonly envelope: Envelope;
}

/** Requests to the strong store, other than the puts, gets, deletes and calls of clients. */
export type StrongAsk =
  | Transaction
  | Read
  | AdminCommand
  | ReplaceRows
  | RaiseVersions
  /** All nodes cut for a cluster snapshot. The result is its epoch. */
  | { readonly kind: "cluster-snapshot" }
  /** The election timer of this node runs out now. */
  | { readonly kind: "campaign"; readonly group: number }
  /** Groups without a quorum in reach start again from their best copies. The result says what may be lost. */
  | { readonly kind: "recover"; readonly isDryRun?: true }
  /** This node's own rows move into the replicated tables. */
  | { readonly kind: "take-over" };

export interface TableCall extends Call {
  /** Whether the replicated tables are meant, or the node's own. When absent, `Replica.areTablesReplicated`. */
  readonly isReplicated?: boolean | undefined;
  /** The client's name for a call on replicated tables. A retry with the same name is not carried out twice. */
  readonly token?: string | undefined;
}

export type Input =
  | { readonly kind: "tick" }
  | { readonly kind: "message"; readonly envelope: Envelope }
  /** `undelivered`: messages that certainly never reached that node. Others may still have arrived. */
  | {
      readonly kind: "unreachable";
      readonly to: Destination;
      readonly undelivered: readonly MessageId[];
    }
  | { readonly kind: "request"; readonly request: ClientRequest }
  /** A client's request to the application. The answer is in the output of the same step. */
  | { readonly kind: "act"; readonly request: RequestId; readonly act: Act }
  /** A client's call of a reducer. On the node's own tables, the answer is in the output of the same step. */
  | ({ readonly kind: "call"; readonly request: RequestId } & TableCall)
  /** A message to the host of another node. It is dropped when no address is known. */
  | { readonly kind: "send"; readonly to: NodeId; readonly body: PartMessage }
  /** Answered like a call. */
  | {
      readonly kind: "strong";
      readonly request: RequestId;
      readonly asked: StrongAsk;
      readonly token?: string | undefined;
    }
  /**
   * Compares the data with this node now, or with the next one in turn, and repairs differences (POST
   * /api/v1/anti-entropy). `exchange` names the comparison in the trace, and each name must be used only once.
   */
  | { readonly kind: "compare"; readonly exchange: string; readonly peer: NodeId | null }
  /**
   * From now on, the node's wall clock shows `now + offset`, and runs faster or slower by `driftPpm` microseconds per
   * second. It is only used in stamps; all waiting uses `now`.
   */
  | { readonly kind: "wall"; readonly offset: TimeMs; readonly driftPpm: number }
  /**
   * From now on, membership uses other intervals, replicas are compared less often by this factor, and Raft allows for
   * links with this round trip.
   */
  | {
      readonly kind: "retime";
      readonly membership: MembershipConfig;
      readonly rarity: number;
      readonly roundTrip?: TimeMs;
    }
  /**
   * The machine's clock was set (by NTP or after a sleep), and its time is `now + correction`. This too is only used in
   * stamps.
   */
  | { readonly kind: "wall-set"; readonly correction: TimeMs }
  /** The node's data has reached another level of its memory. */
  | { readonly kind: "memory"; readonly level: MemoryLevel }
  /** Joins through these addresses (POST /gossip/join). The addresses in the config are tried automatically. */
  | { readonly kind: "join"; readonly addresses: readonly string[] }
  /**
   * An operator says that this node is gone for good and cannot announce it itself (POST /gossip/leave with a node_id).
   */
  | { readonly kind: "evict"; readonly node: NodeId }
  /**
   * Begins a graceful leave: the node announces it and hands over its data. `Replica.hasLeft` says when the host may
   * stop.
   */
  | { readonly kind: "leave" }
  /** This node, or another one, has answered at an address. A host whose addresses have one spelling need not say so. */
  | { readonly kind: "answered"; readonly address: string; readonly node: NodeId }
  /** A process with this node's name answered at an address. `isOlder`: it was started before this one. */
  | { readonly kind: "namesake"; readonly address: string; readonly isOlder: boolean }
  /** The host refused a connection. The core writes that into the trace. */
  | { readonly kind: "stranger"; readonly from: string; readonly reason: string };

/** Data that must be durable before the rest of the output leaves. */
export type DurableRecord =
  | { readonly kind: "entry"; readonly entry: LogEntry }
  | { readonly kind: "incarnation"; readonly incarnation: number }
  /** The known members, so that a restarted node finds the cluster without a seed. */
  | { readonly kind: "members"; readonly members: readonly Claim[] }
  /** The application's clocks and counters. */
  | { readonly kind: "broadcast"; readonly state: BroadcastState }
  /**
   * Changes by a reducer or by Raft. They are stored together or not at all. `isUnclaimed`: no message or reply says
   * that they are durable before another node has answered this output.
   */
  | { readonly kind: "mutations"; readonly mutations: readonly Mutation[]; readonly isUnclaimed?: boolean }
  | ReplicationRecord;

/** Whether events with this name and operation will be read. */
export type IsSeen = (name: string, op: TraceEvent["op"]) => boolean;

/** An event without its place in a lane, which the host adds. */
export type Emitted = Omit<TraceEvent, "node" | "life" | "seq">;

export interface Reply {
  readonly request: RequestId;
  readonly outcome: OperationOutcome;
  /** The records on which it relies are durable already, so it may leave before those of earlier outputs are. */
  readonly mayOvertake?: true;
}

export interface Output {
  readonly records: readonly DurableRecord[];
  readonly messages: readonly OutgoingMessage[];
  readonly replies: readonly Reply[];
  /** Answers to the application's clients. They leave like replies. */
  readonly answers: readonly { readonly request: RequestId; readonly answer: ActAnswer }[];
  /** Results of reducer calls. They leave like replies. */
  readonly calls: readonly { readonly request: RequestId; readonly outcome: CallOutcome }[];
  readonly events: readonly Emitted[];
  /** Operations that this node coordinated and that ended or were stored in this step, for the host to keep. */
  readonly operations: readonly OperationLogItem[];
}

export interface ReplicaConfig {
  readonly node: NodeId;
  readonly address: string;
  /** Start time of this life in whole milliseconds. It makes message ids unique over restarts. */
  readonly life: number;
  readonly seeds: readonly string[];
  /** True when the cluster has served before, so that nodes on empty disks should not begin a new one. */
  readonly isClusterExisting?: boolean;
  /** False for a single node that neither probes nor gossips. */
  readonly gossip: boolean;
  readonly virtualNodes: number;
  readonly membership: MembershipConfig;
  /** For absent settings, `replicationDefaults` are used. */
  readonly replication: Quorum & Pick<ReplicationConfig, "requestTimeout"> & Partial<ReplicationSettings>;
  /** Name of the host's clock store, shown in the "start" event; "memory" when absent. */
  readonly clockStore?: string;
  /** The memory that the node's data may take, of which the Raft logs keep a small part. When absent, any. */
  readonly dataBytesMax?: number;
  /** Seed of the core's only random source. */
  readonly seed: number;
  /** The modules whose reducers can be called. When absent, the built-in ones. */
  readonly modules?: readonly Module[];
  /** When absent, `noRarePaths`. A real node never sets it. */
  readonly rare?: RarePaths;
  /**
   * Whether anybody will read such an event. When absent, always true. An event that nobody reads only counts in the
   * clock.
   */
  readonly isSeen?: IsSeen;
}

/** The data that the host found on the disk. A node that starts for the first time gets `nothingRestored`. */
export interface Restored {
  /** Null when the clock store was empty. */
  readonly clock: VectorClock | null;
  readonly incarnation: number;
  readonly members: readonly Claim[];
  /** The state of every node on the ring. */
  readonly topology: readonly TopologyRecord[];
  /** The keys whose deletion all members agreed to forget. */
  readonly forgotten?: Iterable<readonly [Key, PurgedKey]>;
  /** The name under which the node writes. When null or absent, its own id. */
  readonly writer?: NodeId | null;
  /** For absent nodes: which deletions were forgotten without them. */
  readonly missed?: MissedState | undefined;
  readonly keys: Iterable<readonly [Key, KeyState]>;
  /** Writes that this node keeps for others. */
  readonly hints: readonly Hint[];
  readonly logIndex: number;
  /** The newest PUT, GET and DELETE operations of earlier lives, oldest first. */
  readonly operations: readonly OperationLogItem[];
  /** Lost together with the clock: null whenever `clock` is null. Every host must ensure that. */
  readonly broadcast: BroadcastState | null;
  /** When the newest of this data was made durable, by the clock of inputs. Absent when not known. */
  readonly at?: TimeMs;
  /** Keys that were set aside and do not count until the core says so; see replication/moves/set-aside. */
  readonly setAside?: Iterable<readonly [Key, KeyState]>;
  /** Rows that reducers or Raft changed. Absent when there are none. */
  readonly tables?: Iterable<Mutation>;
  /**
   * True when the keys were damaged and dropped, but the data about the node itself was not. The node then keeps its
   * place in the ring. But it coordinates no writes and answers no reads until the others have refilled it. When
   * absent, false.
   */
  readonly rebuild?: boolean;
}

export const nothingRestored: Restored = {
  clock: null,
  incarnation: 0,
  members: [],
  topology: [],
  keys: [],
  hints: [],
  logIndex: 0,
  operations: [],
  broadcast: null,
};
