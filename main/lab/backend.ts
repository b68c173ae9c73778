/**
 * A backend starts, signals and reaches the nodes of one cluster. The lab and the runs of scenarios know nodes only
 * through it, so other programs or other hosts need a new backend, and not a new lab.
 *
 * Duties of a backend:
 * 1. Report "ready" when a started node serves, and its exit once, after its last message.
 * 2. Send a node's events in program order. Those that were not sent must be readable with `readTrace`.
 * 3. Answer each "fence", and carry out the messages of the faults that it lists.
 */
import type { ClockStoreKind, NodeState } from "../../shared/contract/state.ts";
import type { LiveDiskFault, StorageSettings } from "../../shared/contract/storage.ts";
import type { LabBackend, LabCluster, LabNode } from "../../shared/lab/types.ts";
import type { CallAnswer, ClientCall, FaultAction } from "../../shared/scenario/run.types.ts";
import type { RecordedEvent, TraceEvent } from "../../shared/trace/event.ts";
import type { LabToNode, NodeToLab } from "../worker/control.ts";

export interface NodeSetup {
  readonly id: string;
  readonly port: number;
  readonly dataDir: string;
  readonly clockStore: ClockStoreKind;
  readonly storage: StorageSettings;
}

export interface NodeLaunch {
  readonly node: NodeSetup;
  /** Faults that its disk has from the start. */
  readonly diskFaults: readonly LiveDiskFault[];
  readonly peers: readonly Pick<NodeState, "id" | "address">[];
  readonly cluster: string;
  /** The secret with which the nodes authenticate each other. */
  readonly secret: string;
  /** False until a node of the cluster has served in this lab. */
  readonly hasServed: boolean;
}

export interface NodeExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** The reason for the end, as far as standard error shows it; otherwise "". */
  readonly stderrTail: string;
}

export interface NodeListener {
  readonly onMessage: (message: NodeToLab) => void;
  readonly onExit: (exit: NodeExit) => void;
}

export interface NodeProcess {
  readonly pid: number | null;
  send(message: LabToNode): void;
  signal(signal: "SIGKILL" | "SIGTERM"): void;
  /** Pauses the process until `thaw`. Resolves when it is paused. */
  freeze(): Promise<void>;
  thaw(): Promise<void>;
  /** Null where the system cannot tell this cheaply. */
  isFrozen(): Promise<boolean | null>;
}

/** The actions of a scenario that mean something else, or nothing, for each kind of node. */
export type KindAction = Extract<FaultAction, { readonly name: "settings" | "compare" }>;

export interface NodeBackend extends LabBackend {
  start(launch: NodeLaunch, listener: NodeListener): NodeProcess;
  /** Receives every recorded event, so that `isReady` can decide by what the recording shows. */
  observe(events: readonly RecordedEvent[]): void;
  /** Whether a first request would succeed on the nodes that are running. */
  isReady(nodes: readonly LabNode[]): boolean;
  /** Events of this life with a seq above `after`, in order; it may return only some of them. */
  readTrace(dataDir: string, life: number, after: number): readonly TraceEvent[];
  /** For a node that ended before it was ready. Null when it has begun no life. */
  newestLife(dataDir: string): number | null;
  /** Deletes what a node that is down has stored: everything, or only its vector clock. */
  erase(node: NodeSetup, what: "all" | "clock"): void;
  /** Sends the request of a scenario's client. Rejects with LabError when the node does not answer. */
  ask(node: string, request: ClientCall["request"]): Promise<CallAnswer>;
  /** The fields that the node's kind adds to a `NodeView`. Rejects with LabError. */
  view(node: string): Promise<object>;
  /** Rejects with LabError. */
  act(action: KindAction, cluster: LabCluster): Promise<void>;
  close(): void;
}
