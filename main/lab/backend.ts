/**
 * A backend reaches the nodes of one cluster. The lab and the runs of scenarios know nodes only through it, so other
 * programs or other hosts need a new backend, and not a new lab. Its source either starts the nodes, or finds nodes that
 * something else has started.
 *
 * Duties of a starter:
 * 1. Report "ready" when a started node serves, and its exit once, after its last message.
 * 2. Send a node's events in program order. Those that were not sent must be readable with `readTrace`.
 *
 * Duties of a finder:
 * 1. Report a node before anything else about it.
 * 2. Pass on events in program order, on the lab's clock, and no receipt before its send. Report the missing ones.
 * 3. End the faults of a node with its connection, and leave every node as it is when the lab goes away.
 *
 * Both answer each "fence", and carry out the messages of the faults that they list.
 */
import type { NodeState } from "../../shared/contract/contract.ts";
import { LabError } from "../../shared/contract/errors.ts";
import type { ClockStoreKind } from "../../shared/contract/state.ts";
import type { LiveDiskFault, StorageSettings } from "../../shared/contract/storage.ts";
import type { LabCluster } from "../../shared/lab/cluster.ts";
import type { LabBackend, LabNode, LabRecorder } from "../../shared/lab/types.ts";
import { joinedObstacles } from "../../shared/lab/needs.ts";
import type { NodeTime } from "../../shared/node/node-time.ts";
import type { Proxies } from "../../shared/lab/network/network.ts";
import type { CallAnswer, ClientCall, FaultAction } from "../../shared/scenario/run.types.ts";
import type { RecordedEvent, TraceEvent } from "../../shared/events/event.ts";
import type { LabEventDetails } from "../../shared/events/names.ts";
import type { NodeClient } from "../http/node-client.ts";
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
  readonly zone?: string | undefined;
  /** Faults that its disk has from the start. */
  readonly diskFaults: readonly LiveDiskFault[];
  readonly peers: readonly Pick<NodeState, "id" | "address">[];
  readonly cluster: string;
  /** The secret with which the nodes authenticate each other. */
  readonly secret: string;
  /** False until a node of the cluster has served, in this lab or in an earlier one. */
  readonly hasServed: boolean;
  /** The cluster serves one run of a scenario, which keeps all events in memory, and which a warning breaks off. */
  readonly isRun: boolean;
}

export interface NodeExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** The reason for the end, as far as standard error shows it; otherwise "". */
  readonly stderrTail: string;
  /** The starter has told the user of an unexpected end, so the lab need not. */
  readonly isReported?: true;
}

export interface NodeListener {
  readonly onMessage: (message: NodeToLab) => void;
  readonly onExit: (exit: NodeExit) => void;
}

/** The way to a node that runs. */
export interface NodeLine {
  send(message: LabToNode): void;
  /** Pauses the node until `thaw`. Resolves when it is paused. Rejects with LabError when it refuses. */
  freeze(): Promise<void>;
  thaw(): Promise<void>;
}

export interface NodeProcess extends NodeLine {
  readonly pid: number | null;
  signal(signal: "SIGKILL" | "SIGTERM"): void;
  /** Null where the system cannot tell this cheaply. */
  isFrozen(): Promise<boolean | null>;
}

interface NodeSource extends Pick<LabBackend, "faults" | "obstacle"> {
  /** Calls the node's HTTP API. Throws LabError when its address is not known. */
  clientOf(node: string): NodeClient;
}

export interface NodeStarter extends NodeSource {
  readonly role: "starter";
  start(launch: NodeLaunch, listener: NodeListener): NodeProcess;
  /** Events of this life with a seq above `after`, in order; it may return only some of them. */
  readTrace(dataDir: string, life: number, after: number): readonly TraceEvent[];
  /** The newest life in the files of a node that is down. Null when it has begun none. */
  newestLife(dataDir: string): number | null;
  /** Deletes what a node that is down has stored: everything, or only its vector clock. */
  erase(node: NodeSetup, what: "all" | "clock"): void;
}

/** A node that a finder has reached. */
export interface NodeContact extends Pick<NodeSetup, "clockStore" | "storage"> {
  readonly line: NodeLine;
  readonly address: string;
  readonly life: number;
  readonly zone?: string | undefined;
  /** How far the clock of its host is ahead of the lab's, by the latest measurement. */
  readonly clockOffsetMs: () => number;
}

export interface FinderListener {
  /** The node belongs to the cluster, but has not been reached yet. */
  onFound(node: string, address: string, zone?: string): void;
  onConnected(node: string, contact: NodeContact): void;
  /** A connection has ended, or an attempt has failed. `hasEnded`: the node has said that its process ends. */
  onUnreachable(node: string, reason: string, hasEnded: boolean): void;
  /** The node does not belong to the cluster any more. */
  onLeft(node: string): void;
  /** All messages but "events". */
  onMessage(node: string, message: NodeToLab): void;
  onEvent(event: TraceEvent): void;
  onGap(gap: LabEventDetails["gap"]): void;
  /** A connected node has ended its faults, or has not made one. */
  onFaultsEnded(node: string, reason: string): void;
  /** The obstacles may have changed. */
  onChange(): void;
  onWarning(sentence: string): void;
}

export interface NodeFinder extends NodeSource {
  readonly role: "finder";
  /** Where the lab was told to look. */
  readonly addresses: readonly string[];
  /** The nodes that are known before `follow`. */
  readonly members: readonly Pick<NodeState, "id" | "address" | "zone">[];
  /** Follows the cluster until `close`. Resolves when each node has been tried once, or after a few seconds. */
  follow(listener: FinderListener): Promise<void>;
  /** Throws LabError for a fault that would not end by itself. */
  checkDiskFault(fault: LiveDiskFault): void;
  close(): void;
}

/** The actions of a scenario that mean something else, or nothing, for each kind of node. */
export type KindAction = Extract<FaultAction, { readonly name: "settings" | "compare" }>;

export interface NodeBackend extends LabBackend {
  readonly source: NodeStarter | NodeFinder;
  readonly proxies?: Proxies;
  /** Present when it starts Lightcone's own node program. Its nodes begin with this time, and its time-outs follow it. */
  readonly time?: NodeTime;
  /** For a backend that hosts its clients: the cluster sets it, and it takes the requests that reach no node. */
  recorder?: LabRecorder | null;
  /** The number of its requests to this node that are under way. */
  requestsAt?(node: string): number;
  /** Receives every recorded event, so that `isReady` can decide by what the recording shows. */
  observe(events: readonly RecordedEvent[]): void;
  /** Whether a first request would succeed on the nodes that are running. */
  isReady(nodes: readonly LabNode[]): boolean;
  /** Sends the request of a scenario's client. Rejects with LabError when the node does not answer. */
  ask(node: string, request: ClientCall["request"], client: string): Promise<CallAnswer>;
  /** The fields that the node's kind adds to a `NodeView`. Rejects with LabError. */
  view(node: string): Promise<object>;
  /** For real servers: true when the node serves now, otherwise a clause that says what is missing. */
  readinessOf?(node: string): Promise<true | string>;
  /** For real servers: the ports of the node, by their names. */
  portsOf?(node: string): Readonly<Record<string, { readonly listen: number; readonly advertise: number }>>;
  /** For real servers: the cluster's password. */
  readonly password?: string | undefined;
  /** What the node has printed on stderr in a run, if the backend keeps that. It stays after `close`. */
  stderrOf?(node: string): string;
  /** Rejects with LabError. */
  act(action: KindAction, cluster: LabCluster): Promise<void>;
  close(): void;
}

/** The field of "node-added". A joined node may be of an earlier release, and has another clock. */
export const timedField = ({ kind, source }: NodeBackend): { timed?: true } =>
  kind.isTimed === true && source.role === "starter" ? { timed: true } : {};

/** Throws LabError in a joined cluster. */
export function starterOf({ source }: NodeBackend): NodeStarter {
  if (source.role === "starter") return source;
  throw new LabError("refused", joinedObstacles.start!);
}
