/**
 * A situation: all that decides whether requests reach their quorum at one moment, as plain data without times. The
 * views and the outline make it from the same parts of a session's state.
 */
import { type Latency, linkSettingsSchema } from "../../../../contract/state.ts";
import type { MemberStatus } from "../../../../events/names.ts";
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { pairName } from "../../../../lab/network/partition.ts";
import { memoise } from "../../../../memoise.ts";
import type { Interval } from "../../../../trace/faults/intervals.ts";
import { isDown } from "../../../../trace/faults/processes.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import type { Phase } from "../../replication/rebalance/records.ts";
import { isVoteMoving } from "../../strong/placement.ts";
import { type ModelMove, newestMoves, type Replication } from "../owners.ts";
import { nodeOf, type RaftMember } from "../raft/state.ts";
import type { Doubt } from "./outcome.ts";
import { probeHelpersOf, type Service } from "./service.ts";

/** A node's place on the ring, as it was last reported. */
export interface Place {
  readonly node: NodeId;
  readonly phase: Phase;
  /** The node that carries out the move. */
  readonly by: NodeId;
  /** The phases that it may have reached without a report. */
  readonly later: readonly Phase[];
  /** True when `by` runs and has reported in this life, so that only a silent peer can delay its next report. */
  readonly isFollowed: boolean;
  /** Running nodes that may not have heard of the move, and the phases that they may still know. */
  readonly unaware: readonly NodeId[];
  readonly earlier: readonly Phase[];
}

/** "delayed": it delivers in time, except for a probe through a helper. */
type LinkState = "blocked" | "delayed" | Doubt;

export type Member = Pick<
  RaftMember,
  "node" | "group" | "name" | "role" | "term" | "leader" | "configuration"
>;

export interface Situation extends Pick<
  Service,
  "isSloppy" | "isReadRepairBlocking" | "strong" | "hasOtherSettings"
> {
  readonly replication: Replication;
  readonly probeHelpers: number;
  /** The nodes whose processes may respond. */
  readonly running: readonly NodeId[];
  /** Of these, the ones that may also respond late or not at all. */
  readonly troubled: Readonly<Record<string, Doubt>>;
  /** Those that may reject their own clients. */
  readonly overloaded: readonly NodeId[];
  readonly unready: readonly NodeId[];
  /** By "a>b", the links between running nodes that may deliver late or not at all. */
  readonly links: Readonly<Record<string, LinkState>>;
  /** By "observer>node", those other than "alive". Null: the beliefs are what they will settle to. */
  readonly beliefs: Readonly<Record<string, MemberStatus>> | null;
  readonly places: readonly Place[];
  readonly splits: readonly string[];
  readonly members: readonly Member[];
}

export type Observed = Pick<
  SessionModel,
  "at" | "nodes" | "beliefs" | "links" | "partition" | "replication" | "moves" | "raft" | "service"
>;

/** A node reports its queue once a second. */
const overloadMs = 2_000;
/** Up to this one-way latency, forwarded requests, probes and heartbeats arrive within their usual timeouts. */
const latencyMsMax = 80;
/** A probe through a helper crosses four links in less than half of a probe interval. */
const helperLatencyMsMax = 20;

export const overloadedIn = ({ service, at }: { readonly service: Service; readonly at: TimeMs }): string[] =>
  Object.keys(service.overloadedAt).filter((node) => at - service.overloadedAt[node]! < overloadMs);

/** `faults` are the intervals in force. Null unless the session has a cluster of the store. */
export function situationOf(observed: Observed, faults: readonly Interval[]): Situation | null {
  const { replication, service, raft, nodes } = observed;
  if (replication === null || replication.virtualNodes < 1 || replication.n < 1) return null;
  const running = [...nodes.values()]
    .flatMap(({ node, status }) => (isDown(status) || status === "paused" ? [] : node))
    .sort();
  const among = (some: readonly string[]): NodeId[] => running.filter((node) => some.includes(node));
  const beliefs = running.flatMap((observer) =>
    [...(observed.beliefs.get(observer) ?? [])].flatMap(([node, { status }]) =>
      status === "alive" ? [] : [[pairName(observer, node), status] as const],
    ),
  );
  const newest = newestMoves(observed.moves);
  return {
    replication,
    isSloppy: service.isSloppy,
    isReadRepairBlocking: service.isReadRepairBlocking,
    strong: service.strong,
    hasOtherSettings: service.hasOtherSettings,
    probeHelpers: probeHelpersOf(service),
    running,
    troubled: Object.fromEntries(running.flatMap((node) => troubleOf(node, observed, faults))),
    overloaded: among(overloadedIn(observed)),
    unready: among(service.unready),
    links: linksAmong(running, observed, faults),
    beliefs: Object.fromEntries(beliefs),
    places: [...nodes.keys()].sort().map((node) => {
      const place = placeOf(node, newest.get(node), observed);
      return { ...place, unaware: among(service.unaware[node] ?? []) };
    }),
    splits: raft.splits,
    members: raft.members
      .filter(({ violation }) => violation === null)
      .map(({ node, group, name, role, term, leader, configuration }) => ({
        node,
        group,
        name,
        role,
        term,
        leader,
        configuration,
      })),
  };
}

function troubleOf(
  node: NodeId,
  { nodes, service }: Observed,
  faults: readonly Interval[],
): [NodeId, Doubt][] {
  const { status } = nodes.get(node)!;
  if (status === "unreachable") return [[node, { kind: "unheard", node }]];
  if (status === "starting" || service.wiped.includes(node)) return [[node, { kind: "starting", node }]];
  const hasDiskFault = faults.some((fault) => fault.kind === "disk" && fault.node === node);
  return hasDiskFault ? [[node, { kind: "disk", node }]] : [];
}

const settingsIn = memoise((recorded: object) => linkSettingsSchema.partial().safeParse(recorded).data ?? {});

/** An exponential latency exceeds ten times its mean once in 22,000 messages. */
const longestOf = (latency: Latency): number =>
  latency.kind === "constant" ? latency.ms : latency.kind === "uniform" ? latency.maxMs : 10 * latency.meanMs;

function linksAmong(
  running: readonly NodeId[],
  { links, partition, service }: Observed,
  faults: readonly Interval[],
): Situation["links"] {
  const cut = new Set(partition?.cut);
  const rules = faults.flatMap((fault) =>
    fault.kind === "rule" && fault.rule.do !== "duplicate" ? fault.rule : [],
  );
  const stateOf = (from: NodeId, to: NodeId): LinkState | null => {
    const recorded = links.get(pairName(from, to));
    const { blocked, loss = 0, latency } = recorded === undefined ? {} : settingsIn(recorded);
    if (blocked === true || loss === 1 || cut.has(pairName(from, to))) return "blocked";
    if (loss > 0) return { kind: "loss", from, to };
    if (rules.some((rule) => (rule.from ?? from) === from && (rule.to ?? to) === to))
      return { kind: "rule", from, to };
    const zoneMs = service.zoneOf[from] === service.zoneOf[to] ? 0 : service.zoneLatencyMs;
    const ms = zoneMs + (latency ? longestOf(latency) : 0);
    return ms > latencyMsMax ? { kind: "latency", from, to } : ms > helperLatencyMsMax ? "delayed" : null;
  };
  const found: Record<string, LinkState> = {};
  for (const from of running)
    for (const to of running) {
      const state = from === to ? null : stateOf(from, to);
      if (state !== null) found[pairName(from, to)] = state;
    }
  return found;
}

const courses: Readonly<Record<string, readonly Phase[]>> = {
  join: ["left", "joining", "entering", "serving"],
  leave: ["serving", "leaving", "exiting", "left"],
  rebuild: ["rebuilding", "serving"],
};

function phaseOf({
  kind,
  phase,
  isOnRing = (kind !== "join") !== (phase === "done" && kind !== "rebuild"),
}: ModelMove): Phase {
  if (phase === "done" || phase === "given up") return isOnRing ? "serving" : "left";
  if (kind === "rebuild") return "rebuilding";
  if (kind === "join") return isOnRing ? "entering" : "joining";
  return isOnRing ? "leaving" : "exiting";
}

function placeOf(
  node: NodeId,
  move: ModelMove | undefined,
  { nodes, replication }: Observed,
): Omit<Place, "unaware"> {
  const { status } = nodes.get(node)!;
  const isFounder = replication!.founders?.includes(node) ?? true;
  const reported = move === undefined ? (isFounder ? "serving" : "left") : phaseOf(move);
  const hasExited =
    reported === "exiting" && move!.node === node && (status === "stopped" || status === "removed");
  const phase = hasExited ? "left" : reported;
  const course = courses[move?.kind ?? ""] ?? [];
  const earlier = course.slice(0, Math.max(0, course.lastIndexOf(phase)));
  const isOver = phase === "serving" || phase === "left";
  const by = isOver ? node : move!.node;
  if (status === "removed" && phase !== "left" && by === node) {
    // Another node is about to evict it.
    const [evictor = node] = [...nodes.keys()].filter((other) => other !== node);
    return {
      node,
      phase: phase === "joining" ? phase : "leaving",
      by: evictor,
      later: ["exiting", "left"],
      isFollowed: false,
      earlier,
    };
  }
  if (isOver) return { node, phase, by, later: [], isFollowed: false, earlier };
  // A restart cancels a leave without a report.
  const cancelled: Phase[] = move!.isOfEarlierLife && phase === "leaving" ? ["serving"] : [];
  const later = [...course.slice(course.indexOf(phase) + 1), ...cancelled];
  const isFollowed = nodes.get(by)?.status === "running" && move!.isOfEarlierLife !== true;
  return { node, phase, by, later, isFollowed, earlier };
}

/** The situation once the cluster has settled after these nodes were killed. */
export const afterFailures = (situation: Situation, nodes: readonly string[]): Situation => ({
  ...situation,
  running: situation.running.filter((node) => !nodes.includes(node)),
  beliefs: null,
});

/** The same after this node has left the ring. `hasLeader`: Raft works, so that its vote can be passed on. */
export function afterRemoval(situation: Situation, node: NodeId, hasLeader: boolean): Situation {
  const after = afterFailures(situation, [node]);
  const places = situation.places.filter((place) => place.node !== node);
  const staying = places.flatMap((place) => (place.phase === "left" ? [] : place.node));
  const members = situation.members.map((member) => {
    const { configuration } = member;
    const voters = configuration.voters.filter((voter) => nodeOf(voter) !== node);
    if (!hasLeader || voters.length === configuration.voters.length) return member;
    if (!isVoteMoving({ ...configuration, isPinned: false }, staying)) return member;
    const heir = configuration.learners
      .filter((learner) => after.running.includes(nodeOf(learner)))
      .slice(0, 1);
    return { ...member, configuration: { ...configuration, voters: [...voters, ...heir] } };
  });
  return { ...after, places, members };
}
