/**
 * The effect of one event on the state that sessions of every kind have: processes, beliefs, links, requests and keys.
 *
 * Any field of a detail may be missing (../../events/typed.ts), so each is read with a fallback: a malformed event changes
 * nothing, instead of breaking the view of everything after it.
 */
import type { Key, NodeId, TimeMs } from "../../ids.ts";
import type { DataOperation } from "../../node/types.ts";
import { type Cluster, clusterOf } from "../cluster.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { reportedGroups, unappliedIn } from "../keys/holdings.ts";
import type { MemberStatus } from "../../events/names.ts";
import { foldNetwork, type ModelPartition, type NetworkState } from "../faults/network.ts";
import { isPresent } from "./present.ts";
import { isDown, type ModelNodeStatus, turnOf, isProcessStart, processStartOf } from "../faults/processes.ts";
import { detailOf, typed } from "../../events/typed.ts";

/** The period over which "per second" is computed. */
export const rateWindowMs = 5_000;
/** Replies are counted in buckets of this duration. */
const replyBucketMs = 100;

export interface CommonState extends NetworkState {
  cluster: Cluster | null;
  nodes: Map<NodeId, ModelNode>;
  beliefs: Map<NodeId, ReadonlyMap<NodeId, Belief>>;
  effect: CommonModel["effect"];
  load: CommonModel["load"];
  keys: Map<Key, ModelKey>;
  served: Map<NodeId, number>;
  counts: Readonly<Record<DataOperation, { readonly ok: number; readonly failed: number }>>;
  /** The numbers of replies of the last {@link rateWindowMs}, by the start of their bucket. */
  replies: Map<TimeMs, Readonly<Record<DataOperation, number>>>;
}

export function emptyCommonState(): CommonState {
  const none = { ok: 0, failed: 0 };
  return {
    cluster: null,
    nodes: new Map(),
    beliefs: new Map(),
    partition: null,
    links: new Map(),
    effect: { blocked: {}, lost: {}, delayed: {} },
    load: null,
    keys: new Map(),
    served: new Map(),
    counts: { put: none, get: none, delete: none },
    replies: new Map(),
  };
}

export function foldCommon(state: CommonState, event: RecordedEvent): void {
  const { op } = event;
  const turn = turnOf(event, (node) => state.nodes.get(node)?.status);
  if (turn !== null) {
    const { node, status } = turn;
    const hasProcess = status === "running" || status === "paused";
    change(state, node, { status, ...(!hasProcess && { pid: null }), ...factsOf(event) });
    // The beliefs of a process end with it, and the next process begins with none.
    if (isDown(status) || event.node !== labLane) state.beliefs.delete(node);
  }
  if (event.node === labLane) foldLab(state, event);
  else if (op === "put" || op === "get" || op === "delete") foldData(state, event, op);
  else if (isPresent(event) || event.name === "recovered" || event.name === "raft-log")
    foldListing(state, event);
  else if (op === "membership" && event.name === "member") foldMember(state, event);
}

/** Further facts about a node in the event that starts or ends its process. */
function factsOf(event: RecordedEvent): Partial<ModelNode> {
  const { name, detail } = typed(event);
  if (name === "node-added") return { address: detail.address ?? "" };
  if (name === "connected") return { address: detail.address ?? "", life: detail.life ?? null };
  if (isProcessStart(event)) {
    const { pid = null, life = null, clockStore = null } = processStartOf(event);
    return { pid, life, clockStore, disk: null };
  }
  if (event.node === labLane) return {};
  if (name === "stop") return { failure: detail.failure ?? null };
  const { address = "", clockStore = null, clock } = detailOf(event, "start");
  return { life: event.life, address, clockStore, clockLost: clock === "lost", failure: null };
}

function foldLab(state: CommonState, event: RecordedEvent): void {
  const { name, detail } = typed(event);
  switch (name) {
    case "cluster":
      state.cluster = clusterOf(event);
      for (const node of detail.nodes ?? []) change(state, node as NodeId, {});
      return;
    case "wipe":
    case "old-disk":
    case "damage":
      if (state.nodes.has(detail.node as NodeId)) change(state, detail.node as NodeId, { disk: name });
      return;
    case "gap":
      return forgetBeliefs(state, detail.node as NodeId, detail.to ?? event.at);
    case "effect":
      state.effect = {
        blocked: detail.blocked ?? {},
        lost: detail.lost ?? {},
        delayed: detail.delayed ?? {},
      };
      return;
    case "load":
      state.load = {
        running: detail.running === true,
        opsPerSecond: detail.opsPerSecond ?? 0,
      };
      return;
    default:
      foldNetwork(state, event);
  }
}

/** A node may have changed its mind in a gap, so only the beliefs that it has reported since then are known. */
function forgetBeliefs({ beliefs }: CommonState, observer: NodeId, until: TimeMs): void {
  const known = [...(beliefs.get(observer) ?? [])].filter(([, { since }]) => since >= until);
  beliefs.set(observer, new Map(known));
}

function foldListing({ beliefs, keys }: CommonState, event: RecordedEvent): void {
  const { node, at, id } = event;
  // The node restates its beliefs next.
  if (isPresent(event)) beliefs.delete(node);
  const found = (key: Key, siblings: number) =>
    keys.has(key) || keys.set(key, { op: "found", at, node, event: id, siblings });
  for (const [key, ...dots] of detailOf(event, "recovered", "present").held ?? [])
    if (key !== undefined) found(key as Key, dots.length);
  for (const { values } of reportedGroups(event)) for (const key of values.keys()) found(key, 0);
  for (const { key } of unappliedIn(event)) if (key !== undefined) found(key as Key, 0);
}

function foldMember(state: CommonState, event: RecordedEvent): void {
  const { about, status, incarnation = 0 } = detailOf(event, "member");
  if (about === undefined || status === undefined) return;
  const before = state.beliefs.get(event.node);
  state.beliefs.set(
    event.node,
    new Map(before).set(about as NodeId, { status, incarnation, since: event.at }),
  );
}

function foldData(state: CommonState, event: RecordedEvent, op: DataOperation): void {
  const { key } = event;
  if (key === undefined) return;
  const before = state.keys.get(key);
  // A keyframe gets an event that was recorded very late after the later ones.
  const isNewest = before === undefined || before.at <= event.at;
  if (event.name === "stored") {
    const { siblings = 1 } = detailOf(event, "stored");
    if (isNewest) state.keys.set(key, { op, at: event.at, node: event.node, event: event.id, siblings });
  } else if (event.name === "request") {
    const siblings = before?.siblings ?? 0;
    if (isNewest) state.keys.set(key, { op, at: event.at, node: event.node, event: event.id, siblings });
    state.served.set(event.node, (state.served.get(event.node) ?? 0) + 1);
  } else if (event.name === "reply") foldReply(state, event, op, detailOf(event, "reply").ok === true);
}

function foldReply(state: CommonState, event: RecordedEvent, op: DataOperation, ok: boolean): void {
  const { ok: succeeded, failed } = state.counts[op];
  const count = ok ? { ok: succeeded + 1, failed } : { ok: succeeded, failed: failed + 1 };
  state.counts = { ...state.counts, [op]: count };
  const { replies } = state;
  const bucket = Math.floor(event.at / replyBucketMs) * replyBucketMs;
  if (!replies.has(bucket))
    for (const at of replies.keys()) if (at <= bucket - rateWindowMs) replies.delete(at);
  const before = replies.get(bucket) ?? { put: 0, get: 0, delete: 0 };
  replies.set(bucket, { ...before, [op]: before[op] + 1 });
}

function change(state: CommonState, node: NodeId, part: Partial<ModelNode>): void {
  const before = state.nodes.get(node) ?? {
    node,
    address: "",
    status: "starting",
    life: null,
    pid: null,
    clockStore: null,
    clockLost: false,
    failure: null,
    disk: null,
  };
  state.nodes.set(node, { ...before, ...part });
}

export interface ModelNode {
  readonly node: NodeId;
  /** host:port; empty until the node has reported it. */
  readonly address: string;
  readonly status: ModelNodeStatus;
  readonly life: number | null;
  readonly pid: number | null;
  readonly clockStore: string | null;
  /** True while the node runs without its old clock, and its stamps repeat. */
  readonly clockLost: boolean;
  /** Why its leave failed and what to do, as the node reported it. Null from its next start on. */
  readonly failure: string | null;
  /** The last thing that the lab has done to its files. Null from its next start on. */
  readonly disk?: "wipe" | "old-disk" | "damage" | null;
}

/** What one node believes about another. Kinds with the feature `membership` report it in events `member`. */
export interface Belief {
  readonly status: MemberStatus;
  readonly incarnation: number;
  readonly since: TimeMs;
}

interface ModelKey {
  /** "found": a node had the key when the session began, and no operation on it is recorded. */
  readonly op: DataOperation | "found";
  readonly at: TimeMs;
  readonly node: NodeId;
  readonly event: number;
  /** Number of concurrent versions at the replica that stored the key last; 0 when no replica has stored it. */
  readonly siblings: number;
}

export interface OperationCounts {
  readonly ok: number;
  readonly failed: number;
  /** Replies per second over the last {@link rateWindowMs}. */
  readonly perSecond: number;
}

/** What sessions of every kind of node have. */
export interface CommonModel {
  readonly at: TimeMs;
  /** Null for an import or a sketch. */
  readonly cluster: Cluster | null;
  /** In natural order. */
  readonly nodes: ReadonlyMap<NodeId, ModelNode>;
  /** By observer, then by the node that the belief is about. */
  readonly beliefs: ReadonlyMap<NodeId, ReadonlyMap<NodeId, Belief>>;
  readonly partition: ModelPartition | null;
  /** Links with a fault, by "a>b". */
  readonly links: ReadonlyMap<string, Readonly<Record<string, unknown>>>;
  /** Messages touched by faults so far, by "a>b". */
  readonly effect: {
    readonly blocked: Readonly<Record<string, number>>;
    readonly lost: Readonly<Record<string, number>>;
    readonly delayed: Readonly<Record<string, number>>;
  };
  readonly load: { readonly running: boolean; readonly opsPerSecond: number } | null;
  readonly keys: ReadonlyMap<Key, ModelKey>;
  /** Requests that clients sent through each node. */
  readonly served: ReadonlyMap<NodeId, number>;
  readonly operations: Readonly<Record<DataOperation, OperationCounts>>;
}
