/**
 * The effect of one event on the state of the session. Only this module interprets events for the panels.
 *
 * Details come from files and other processes, so each field is read with a fallback: a malformed event changes
 * nothing, instead of breaking the view of everything after it.
 */
import type { Key, NodeId, TimeMs } from "../ids.ts";
import { isRecord, number, numbers, text, texts } from "./detail.ts";
import { type Loss, lossOf } from "./store/copies.ts";
import { type Detail, type Json, labLane, type RecordedEvent } from "./event.ts";
import type { Belief, ModelKey, ModelMove, ModelNode, SessionModel } from "./model.ts";
import type { MemberStatus } from "./names.ts";
import { foldNetwork, type NetworkState } from "./network.ts";
import { isDown, turnOf } from "./processes.ts";
import { foldSiblings, type SiblingsState } from "./store/siblings.ts";
import { foldRaft, noRaft } from "./store/raft/state.ts";

type DataOp = "put" | "get" | "delete";

/** Raise it when the state gets another shape or meaning, so that stored keyframes are made again. */
export const stateVersion = 2;

/** The period over which "per second" is computed. */
export const rateWindowMs = 5_000;

/** The state while it is being folded. Inner values are replaced and never changed, so copies may share them. */
export interface State extends NetworkState, SiblingsState {
  cluster: SessionModel["cluster"];
  nodes: Map<NodeId, ModelNode>;
  beliefs: Map<NodeId, ReadonlyMap<NodeId, Belief>>;
  effect: SessionModel["effect"];
  load: SessionModel["load"];
  raft: SessionModel["raft"];
  keys: Map<Key, ModelKey>;
  losses: Map<string, Loss>;
  moves: Map<string, ModelMove>;
  served: Map<NodeId, number>;
  counts: Record<DataOp, { readonly ok: number; readonly failed: number }>;
  /** Replies of the last {@link rateWindowMs}, oldest first. */
  replies: { readonly at: TimeMs; readonly op: DataOp }[];
}

export function emptyState(): State {
  const none = { ok: 0, failed: 0 };
  return {
    cluster: null,
    nodes: new Map(),
    beliefs: new Map(),
    partition: null,
    links: new Map(),
    effect: { blocked: {}, lost: {}, delayed: {} },
    load: null,
    raft: noRaft,
    siblings: new Map(),
    keys: new Map(),
    losses: new Map(),
    moves: new Map(),
    served: new Map(),
    counts: { put: none, get: none, delete: none },
    replies: [],
  };
}

export function copyOf(state: State): State {
  return {
    ...state,
    nodes: new Map(state.nodes),
    beliefs: new Map(state.beliefs),
    links: new Map(state.links),
    siblings: new Map(state.siblings),
    keys: new Map(state.keys),
    losses: new Map(state.losses),
    moves: new Map(state.moves),
    served: new Map(state.served),
    counts: { ...state.counts },
    replies: [...state.replies],
  };
}

export function fold(state: State, event: RecordedEvent): void {
  const detail = event.detail ?? {};
  foldProcess(state, event, detail);
  foldSiblings(state, event);
  state.raft = foldRaft(state.raft, event);
  if (event.node === labLane) foldLab(state, event, detail);
  else if (event.op === "membership") foldMember(state, event, detail);
  else if (event.op === "put" || event.op === "get" || event.op === "delete")
    foldData(state, event, event.op, detail);
  else if (event.name === "move") foldMove(state, event, detail);
}

function foldProcess(state: State, event: RecordedEvent, detail: Detail): void {
  const turn = turnOf(event, (node) => state.nodes.get(node)?.status);
  if (turn === null) return;
  const { node, status } = turn;
  const hasProcess = status === "running" || status === "paused";
  change(state, node, { status, ...(!hasProcess && { pid: null }), ...factsOf(event, detail) });
  // The beliefs of a process end with it, and the next process begins with none.
  if (isDown(status) || event.node !== labLane) state.beliefs.delete(node);
}

/** Further facts about a node in the event that starts or ends its process. */
function factsOf({ node, name, life }: RecordedEvent, detail: Detail): Partial<ModelNode> {
  if (name === "node-added") return { address: text(detail["address"]) ?? "" };
  const clockStore = text(detail["clockStore"]);
  if (name === "node-started")
    return { pid: number(detail["pid"]), life: number(detail["life"]), clockStore };
  if (node === labLane) return {};
  if (name === "stop") return { failure: text(detail["failure"]) };
  const address = text(detail["address"]) ?? "";
  return { life, address, clockStore, clockLost: detail["clock"] === "lost", failure: null };
}

function foldLab(state: State, event: RecordedEvent, detail: Detail): void {
  switch (event.name) {
    case "cluster":
      state.cluster = {
        name: text(detail["name"]) ?? "",
        preset: text(detail["preset"]) ?? "",
        n: number(detail["n"]) ?? 0,
        r: number(detail["r"]) ?? 0,
        w: number(detail["w"]) ?? 0,
        virtualNodes: number(detail["virtualNodes"]) ?? 0,
        conflicts: byPrefix(detail["replication"], "conflicts"),
        consistency: byPrefix(detail["replication"], "consistency"),
      };
      for (const name of texts(detail["nodes"])) change(state, name as NodeId, {});
      return;
    case "effect":
      state.effect = {
        blocked: numbers(detail["blocked"]),
        lost: numbers(detail["lost"]),
        delayed: numbers(detail["delayed"]),
      };
      return;
    case "load":
      state.load = {
        running: detail["running"] === true,
        opsPerSecond: number(detail["opsPerSecond"]) ?? 0,
      };
      return;
    default:
      foldNetwork(state, event);
  }
}

/** A setting by key prefix. A single word is for all keys. */
function byPrefix(replication: Json | undefined, field: string): Record<string, string> {
  const setting = isRecord(replication) ? replication[field] : undefined;
  const named = Object.entries(isRecord(setting) ? setting : { "": setting });
  return Object.fromEntries(
    named.flatMap(([prefix, name]) => (text(name) === null ? [] : [[prefix, text(name)!]])),
  );
}

function foldMember(state: State, event: RecordedEvent, detail: Detail): void {
  const about = text(detail["about"]) as NodeId | null;
  const status = text(detail["status"]) as MemberStatus | null;
  if (event.name !== "member" || about === null || status === null) return;
  const before = state.beliefs.get(event.node);
  const belief = { status, incarnation: number(detail["incarnation"]) ?? 0, since: event.at };
  state.beliefs.set(event.node, new Map(before).set(about, belief));
}

function foldData(state: State, event: RecordedEvent, op: DataOp, detail: Detail): void {
  const { key } = event;
  if (key === undefined) return;
  const before = state.keys.get(key);
  // A keyframe gets an event that was recorded very late after the later ones.
  const isNewest = before === undefined || before.at <= event.at;
  if (event.name === "stored") {
    const siblings = number(detail["siblings"]) ?? 1;
    if (isNewest) state.keys.set(key, { op, at: event.at, node: event.node, event: event.id, siblings });
  } else if (event.name === "request") {
    const siblings = before?.siblings ?? 0;
    if (isNewest) state.keys.set(key, { op, at: event.at, node: event.node, event: event.id, siblings });
    state.served.set(event.node, (state.served.get(event.node) ?? 0) + 1);
  } else if (event.name === "discarded") {
    const dot = text(detail["dot"]) ?? "";
    const name = `${key}\n${dot}`;
    if (!state.losses.has(name)) state.losses.set(name, lossOf(event, dot));
  } else if (event.name === "reply") foldReply(state, event, op, detail["ok"] === true);
}

function foldReply(state: State, event: RecordedEvent, op: DataOp, ok: boolean): void {
  const { ok: succeeded, failed } = state.counts[op];
  state.counts[op] = ok ? { ok: succeeded + 1, failed } : { ok: succeeded, failed: failed + 1 };
  state.replies.push({ at: event.at, op });
  const stale = state.replies.findIndex((reply) => reply.at > event.at - rateWindowMs);
  if (stale > 64) state.replies.splice(0, stale);
}

function foldMove(state: State, event: RecordedEvent, detail: Detail): void {
  const about = text(detail["about"]) as NodeId | null;
  if (about === null) return;
  const { node, at, id } = event;
  state.moves.set(`${about} ${node}`, {
    node,
    about,
    kind: text(detail["kind"]) ?? "",
    phase: text(detail["phase"]) ?? "",
    epoch: number(detail["epoch"]) ?? 0,
    keys: number(detail["keys"]) ?? 0,
    waitingFor: texts(detail["waitingFor"]),
    at,
    event: id,
  });
}

function change(state: State, node: NodeId, part: Partial<ModelNode>): void {
  const before = state.nodes.get(node) ?? {
    node,
    address: "",
    status: "starting",
    life: null,
    pid: null,
    clockStore: null,
    clockLost: false,
    failure: null,
  };
  state.nodes.set(node, { ...before, ...part });
}
