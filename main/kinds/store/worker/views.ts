/** The read-only answers of the HTTP API: what this node knows and believes. */
import type { Member } from "../../../../shared/kinds/store/membership/types.ts";
import type { Key, NodeId } from "../../../../shared/ids.ts";
import { asKey } from "../../../../shared/ids.ts";
import { formatDot, type KeyState, liveVersions } from "../../../../shared/clock/dotted.ts";
import type { Replica } from "../../../../shared/kinds/store/replica/replica.ts";
import { pageOf } from "../../../../shared/kinds/store/tables/page.ts";
import { compareText } from "../../../../shared/text/canonical.ts";
import type { MemberStatus } from "../../../../shared/events/names.ts";
import type { DataLimit } from "./data-limit.ts";
import { warningShare } from "./memory-use.ts";
import { membershipOf, type StoreOptions } from "./options.ts";
import { startOf } from "./start-view.ts";
import { startedAt, uptimeMs, wallTime } from "../../../worker/wall-time.ts";

export interface Subject {
  readonly options: StoreOptions;
  readonly node: NodeId;
  readonly address: string;
  readonly life: number;
  readonly replica: Replica;
}

/** "1s", "300ms", "1.5s". */
function duration(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)}ms` : `${Math.round(ms) / 1000}s`;
}

/** The name of a member's status in the API. */
const apiStatus: Readonly<Record<MemberStatus, string>> = {
  alive: "alive",
  suspect: "suspected",
  dead: "dead",
  left: "left",
};

function countStatuses(members: readonly Member[]): Record<MemberStatus, number> {
  const counts = { alive: 0, suspect: 0, dead: 0, left: 0 };
  for (const { status } of members) counts[status] += 1;
  return counts;
}

export function statusesOf({ replica }: Subject): [string, number][] {
  const counts = countStatuses(replica.members());
  return (Object.keys(counts) as MemberStatus[]).map((status) => [apiStatus[status], counts[status]]);
}

export function gossipStatus({ node, options, replica }: Subject) {
  const members = replica.members();
  const counts = countStatuses(members);
  const config = membershipOf(options);
  const suspicion = config.suspicionMult * Math.max(1, Math.log10(members.length)) * config.probeInterval;
  return {
    gossip_status: {
      current_node: node,
      cluster_size: members.length - counts.left,
      alive_nodes: counts.alive,
      suspected_nodes: counts.suspect,
      dead_nodes: counts.dead,
      left_nodes: counts.left,
      active_rumors: replica.rumours().length,
      incarnation: replica.incarnation,
      local_health: replica.localHealth,
      enabled: options.gossip,
    },
    config: {
      preset: options.preset,
      gossip_interval: duration(config.gossipInterval),
      probe_interval: duration(config.probeInterval),
      probe_timeout: duration(config.probeTimeout),
      suspicion_timeout: duration(suspicion),
    },
  };
}

export function gossipMembers({ replica }: Subject, refusals: ReadonlyMap<NodeId, string>) {
  const members = replica.members();
  return {
    cluster_members: Object.fromEntries(
      members.map((member) => [
        member.node,
        {
          node_id: member.node,
          address: member.address,
          status: apiStatus[member.status],
          last_seen: member.lastSeen === 0 ? null : wallTime(member.lastSeen),
          heartbeat_seq: member.heartbeat,
          incarnation: member.incarnation,
          failures: member.failures,
          status_since: wallTime(member.changedAt),
          ...(refusals.has(member.node) && { refusal: refusals.get(member.node)! }),
        },
      ]),
    ),
    total_members: members.length,
    alive_members: countStatuses(members).alive,
  };
}

export function gossipRumours({ replica }: Subject) {
  const rumours = replica.rumours();
  return {
    active_rumors: rumours.length,
    rumors: rumours.map(({ claim, transmissions, limit }) => ({
      node_id: claim.node,
      address: claim.address,
      status: apiStatus[claim.status],
      incarnation: claim.incarnation,
      from: claim.from,
      transmissions,
      limit,
    })),
  };
}

export function vectorClock({ node, replica }: Subject, limit: number) {
  const inConflict = replica.conflicts();
  const conflicts = pageOf(inConflict, Infinity, (key) => conflict(replica, key));
  return {
    node_id: node,
    vector_clock: { clocks: replica.clock },
    event_log: {
      events: replica
        .operations()
        .slice(-limit)
        .map(({ id, op, key, value, clock, hash, at, node }) => ({
          id,
          type: op,
          key,
          value,
          vector_clock: { clocks: clock },
          causal_hash: hash,
          timestamp: Math.floor(at / 1000),
          node_id: node,
        })),
    },
    conflicts,
    ...(inConflict.length > conflicts.length && { conflicts_left_out: inConflict.length - conflicts.length }),
  };
}

function conflict(replica: Replica, key: Key) {
  const state = replica.keys.get(key)!;
  return {
    key,
    values: liveVersions(state).map(({ value }) => value),
    dots: liveVersions(state).map(({ dot }) => formatDot(dot)),
    context: state.context,
  };
}

/** The keys after `after`, in their order. `next` is where the next page begins, and null at the end. */
function pageOfKeys<Shown>(
  all: Iterable<readonly [Key, KeyState]>,
  after: string | null,
  limit: number,
  show: (entry: readonly [Key, KeyState]) => Shown,
): { keys: Shown[]; next: Key | null } {
  const entries = [...all]
    .filter(([key]) => after === null || key > after)
    .toSorted(([a], [b]) => compareText(a, b));
  const shown = pageOf(entries, limit, show);
  return { keys: shown, next: entries.length > shown.length ? entries[shown.length - 1]![0] : null };
}

/** One page of the keys that this node stores, each with its context and versions, tombstones included. */
export function keys({ node, replica }: Subject, after: string | null, limit: number) {
  const page = pageOfKeys(replica.keys, after, limit, ([key, { context, versions }]) => ({
    key,
    context,
    versions: versions.map(({ dot, value, at }) => ({ dot: formatDot(dot), value, at })),
  }));
  return { node_id: node, ...page };
}

/** The core's view, with one page of its keys. Nothing is converted, so that judges see what they see in the simulator. */
export function viewPage({ node, replica }: Subject, after: string | null, limit: number) {
  const view = replica.view();
  const { keys: shown, next } = pageOfKeys(view.keys, after, limit, (entry) => entry);
  return { node_id: node, view: { ...view, keys: shown }, next };
}

const zoneField = (zone: string | undefined): { zone?: string } => (zone === undefined ? {} : { zone });

/** The whole ring. With a key, also its place and its owners. */
export function ring({ node, options, replica }: Subject, key: string | null) {
  const { ring } = replica;
  const located =
    key === null
      ? {}
      : { key, position: ring.position(asKey(key)), responsible_nodes: replica.owners(asKey(key)) };
  return {
    node_id: node,
    virtual_nodes: ring.virtualNodes,
    replication_factor: options.n,
    ...located,
    nodes: Object.fromEntries(
      ring.nodes.map((name) => [
        name,
        { virtual_nodes: ring.virtualNodes, share: ring.share(name), ...zoneField(ring.zones?.[name]) },
      ]),
    ),
    points: ring.points.map(({ position, node }) => ({ position, node })),
  };
}

/** The part of every node in the ring, as this node knows it, and the moves that it carries out itself. */
export function topology({ node, replica }: Subject) {
  const { epoch, nodes, moves, losses, blockedJoins } = replica.topology;
  return {
    node_id: node,
    epoch,
    settled: replica.isSettled,
    nodes: Object.fromEntries(
      nodes.map((each) => [
        each.node,
        { phase: each.phase, version: each.version, moved_by: each.by, ...zoneField(each.zone) },
      ]),
    ),
    moves: moves.map(({ about, kind, phase, keys, waitingFor }) => ({
      about,
      kind,
      phase,
      ...(keys === undefined ? {} : { keys_received: keys }),
      waiting_for: waitingFor,
    })),
    ...(blockedJoins.length > 0 && { blocked_joins: blockedJoins }),
    ...(losses.length > 0 && { may_be_lost: losses.map((gone) => ({ held_only_by: gone })) }),
  };
}

export function status(subject: Subject, { use, advice }: DataLimit) {
  const { node, address, options, replica } = subject;
  return {
    node_id: node,
    address,
    cluster: options.cluster,
    ...zoneField(options.zone),
    status: replica.hasLeft ? "left" : "alive",
    started_at: startedAt(),
    uptime: duration(uptimeMs()),
    pid: process.pid,
    preset: options.preset,
    quorum: { n: options.n, r: options.r, w: options.w },
    clock_store: options.clockStore,
    keys: replica.keys.size,
    keys_awaiting_cleanup: replica.cleanup.unowned.keys,
    ...(replica.startReport && { start: startOf(replica.startReport, node) }),
    memory: { ...use, ...(use.bytes >= warningShare * use.limit_bytes && { advice }) },
    conflicts: replica.conflicts().length,
    vector_clock: { clocks: replica.clock },
    members: Object.fromEntries(statusesOf(subject)),
  };
}
