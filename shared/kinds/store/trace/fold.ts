/** The store's part of a session's state: its settings, Raft groups, siblings, discarded writes, moves and digests. */
import type { Key, NodeId } from "../../../ids.ts";
import { isStore, startsCluster } from "../../../trace/cluster.ts";
import { isRecord, text } from "../../../events/detail.ts";
import type { Detail, RecordedEvent } from "../../../events/event.ts";
import type { CommonState, ModelNode } from "../../../trace/state/fold.ts";
import { isPresent } from "../../../trace/state/present.ts";
import type { Loss } from "../../../trace/keys/versions.ts";
import { lossOf } from "./replicas/key-history.ts";
import { type DigestModel, type DigestState, emptyDigests, foldDigests } from "./divergence/digests.ts";
import { ownershipIn } from "./divergence/placement.ts";
import type { ModelMove, Replication } from "./owners.ts";
import { foldRaft, noRaft, numberIn, type RaftState } from "./raft/state.ts";
import { conflictsOf, foldSiblings, type ModelConflict, type SiblingsState } from "./replicas/conflicts.ts";
import { changesRole } from "./raft/role-spans.ts";
import { type DetailOf, detailOf, isLab, isLocal } from "../../../events/typed.ts";
import { foldService, type Service, usualService } from "./availability/service.ts";
import { zoneToldBy } from "../../../trace/zones.ts";

/** The part that decides where requests go. */
export interface RoutingState {
  /** Null unless the session has a cluster of the store. */
  replication: Replication | null;
  raft: RaftState;
  /** The newest report of each node on each move, finished ones included, by both names. */
  readonly moves: Map<string, ModelMove>;
  service: Service;
}

interface StoreState extends RoutingState, SiblingsState, DigestState {
  /** Versions that last-write-wins threw away, each once, by key and dot. */
  readonly losses: Map<string, Loss>;
}

interface StoreModel extends Readonly<Omit<StoreState, "siblings" | keyof DigestState>>, DigestModel {
  /** Keys of which an owner holds siblings. */
  readonly conflicts: ReadonlyMap<Key, ModelConflict>;
}

export const storeFold = {
  empty: emptyStoreState,
  /** The fields whose maps contain maps. */
  nestedMaps: ["siblings"],
  fold: foldStore,
  modelOf: storeModelOf,
  /** A role lasts until the node reports another one in the same group. */
  lastingSubjectOf: (event: RecordedEvent) =>
    changesRole(event) ? `group ${numberIn(event, "group")}` : null,
} as const;

export const emptyRoutingState = (): RoutingState => ({
  replication: null,
  raft: noRaft,
  moves: new Map(),
  service: usualService,
});

function emptyStoreState(): StoreState {
  return {
    ...emptyRoutingState(),
    siblings: new Map(),
    losses: new Map(),
    ...emptyDigests(),
  };
}

function storeModelOf(state: StoreState, nodes: ReadonlyMap<NodeId, ModelNode>): StoreModel {
  const { replication, raft, losses, moves, service, digests, trees, isPart } = state;
  return {
    digests,
    trees,
    isPart,
    replication,
    raft,
    losses,
    moves,
    service,
    conflicts: conflictsOf(state, ownershipIn({ replication, moves, nodes })),
  };
}

function foldStore(state: StoreState & CommonState, event: RecordedEvent): void {
  if (state.cluster !== null && !isStore(state.cluster)) return;
  const { name, key } = event;
  foldSiblings(state, event);
  foldDigests(state, event);
  foldRouting(state, event);
  if (name === "discarded" && key !== undefined) {
    const { dot = "" } = detailOf(event, name);
    if (!state.losses.has(`${key}\n${dot}`)) state.losses.set(`${key}\n${dot}`, lossOf(event, dot));
  }
}

/** The common state must have taken the event before. */
export function foldRouting(state: RoutingState & CommonState, event: RecordedEvent): void {
  const { name, op } = event;
  state.raft = foldRaft(state.raft, event);
  state.service = foldService(state, event);
  foldZones(state, event);
  if (startsCluster(event)) state.replication = replicationOf(detailOf(event, "cluster"));
  else if (isPresent(event)) foldRing(state, event, detailOf(event, "present"));
  else if (name === "move" && op === "internal") foldMove(state, event);
  else if (isLocal(event, "start")) outdateMoves(state, event.node);
  else if (isLab(event, "restart")) outdateMoves(state, detailOf(event, "restart").node);
}

const replicationOf = (detail: DetailOf<"cluster">): Replication => ({
  n: detail.n ?? 0,
  r: detail.r ?? 0,
  w: detail.w ?? 0,
  virtualNodes: detail.virtualNodes ?? 0,
  conflicts: byPrefix(detail.replication, "conflicts"),
  consistency: byPrefix(detail.replication, "consistency"),
  ...(detail.nodes !== undefined && { founders: detail.nodes }),
  ...(detail.zoneAware === false && { ignoresZones: true }),
});

function foldZones(state: RoutingState, event: RecordedEvent): void {
  const { replication } = state;
  const told = replication?.ignoresZones ? null : zoneToldBy(event);
  const news = told === null ? detailOf(event, "move").zones : { [told[0]]: told[1] };
  if (replication === null || news === undefined) return;
  if (Object.entries(news).some(([node, zone]) => replication.zones?.[node as NodeId] !== zone))
    state.replication = { ...replication, zones: { ...replication.zones, ...news } };
}

/** A setting by key prefix. A single word is for all keys. */
function byPrefix(replication: Detail | undefined, field: string): Record<string, string> {
  const setting = replication?.[field];
  const named = Object.entries(isRecord(setting) ? setting : { "": setting });
  return Object.fromEntries(
    named.flatMap(([prefix, name]) => (text(name) === null ? [] : [[prefix, text(name)!]])),
  );
}

/**
 * The moves that made the ring were not recorded, so each node's place stands for one that is over and moved no keys.
 * The moves that this node still carries out are restated next.
 */
function foldRing(
  { moves }: RoutingState,
  { node, at, id }: RecordedEvent,
  detail: DetailOf<"present">,
): void {
  const over = {
    node,
    kind: "join",
    epoch: detail.epoch ?? 0,
    keys: 0,
    waitingFor: [],
    at,
    event: id,
  };
  for (const [field, phase] of [
    ["onRing", "done"],
    ["offRing", "given up"],
  ] as const) {
    for (const about of (detail[field] ?? []) as readonly NodeId[])
      moves.set(`${about} ${node}`, { ...over, about, phase, isOnRing: field === "onRing" });
  }
}

function outdateMoves({ moves }: RoutingState, node: string | undefined): void {
  for (const [names, move] of moves)
    if (move.node === node) moves.set(names, { ...move, isOfEarlierLife: true });
}

function foldMove(state: RoutingState, event: RecordedEvent): void {
  const {
    about,
    kind = "",
    phase = "",
    epoch = 0,
    keys = 0,
    waitingFor = [],
    isOnRing,
  } = detailOf(event, "move");
  if (about === undefined) return;
  const { node, at, id } = event;
  // A node that has lost its disk believes that it is new, until it hears that it still has its place.
  if (kind === "join" && epoch < (state.moves.get(`${about} ${node}`)?.epoch ?? 0)) return;
  state.moves.set(`${about} ${node}`, {
    node,
    about: about as NodeId,
    kind,
    phase,
    epoch,
    ...(isOnRing !== undefined && { isOnRing }),
    keys,
    waitingFor,
    at,
    event: id,
  });
}
