/** What the peers of a node made of its absence and of its return, according to their own beliefs. */
import type { RecordedEvent } from "../../../../events/event.ts";
import type { MemberStatus } from "../../../../events/names.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { faultIntervals, lifetimesOf } from "../../../../trace/faults/intervals.ts";
import { eventsSince, type Restart } from "../../../../trace/faults/restarts.ts";
import { eventsOfMember } from "../../../../trace/search/subjects.ts";

/** A peer that had a process at some moment, and what it believed about the node then. */
export interface Peer {
  readonly node: NodeId;
  readonly status: MemberStatus;
  /** The event since which it had believed that. */
  readonly belief: RecordedEvent;
}

export interface Detection {
  /** At the end of the process. */
  readonly peers: readonly Peer[];
  /** The first event of each peer in which it suspects the node, or declares it dead. In the order of time. */
  readonly suspicions: readonly RecordedEvent[];
  readonly deaths: readonly RecordedEvent[];
  /** The start of its next process. */
  readonly back: RecordedEvent | undefined;
}

interface RejoinedPeer extends Peer {
  /** Where it saw the node alive again. */
  readonly seen: RecordedEvent | undefined;
  /** Whether its process has ended since. */
  readonly isGone: boolean;
  /** The first fault that paused it or took it down between the start and `seen`, and whether that still lasts. */
  readonly outage:
    | { readonly event: number; readonly kind: "paused" | "down"; readonly lasts: boolean }
    | undefined;
  /** The fault that blocked a link between the two at the start, and whether that still lasts. */
  readonly blocked:
    | { readonly event: number; readonly isOneWay: boolean; readonly lasts: boolean }
    | undefined;
}

export interface Rejoin {
  readonly peers: readonly RejoinedPeer[];
  /** The first message that the new process got. */
  readonly contact: RecordedEvent | undefined;
}

const statusOf = (event: RecordedEvent): MemberStatus | undefined => detailOf(event, "member").status;

function hasProcess(eventLog: EventLog, node: NodeId, at: TimeMs): boolean {
  const state = lifetimesOf(eventLog).stateDuring(node, { from: at, to: at });
  return state === "running" || state === "paused";
}

/** The life of the node's latest event up to a moment. */
const lifeAt = (eventLog: EventLog, node: NodeId, at: TimeMs): number | undefined =>
  eventLog.lane(node)[eventLog.span(node, -Infinity, at)[1] - 1]?.life;

/** In a part of a long session, they begin with those that still held where the part begins. */
function beliefsAbout(eventLog: EventLog, node: NodeId): readonly RecordedEvent[] {
  const unloaded = eventLog.lasting.filter(
    (each) => detailOf(each, "member").about === node && eventLog.event(each.id) === undefined,
  );
  const loaded = eventsOfMember(eventLog, node);
  return unloaded.length === 0 ? loaded : [...unloaded, ...loaded];
}

function peersAt(eventLog: EventLog, node: NodeId, moment: RecordedEvent): Peer[] {
  const earlier = beliefsAbout(eventLog, node).filter((each) => timeOrder(each, moment) < 0);
  return eventLog.lanes.flatMap((peer) => {
    const belief = earlier.findLast((each) => each.node === peer);
    if (peer === node || belief === undefined || !hasProcess(eventLog, peer, moment.at)) return [];
    const status = statusOf(belief);
    const life = lifeAt(eventLog, peer, moment.at) ?? belief.life;
    return status && belief.life === life ? { node: peer, status, belief } : [];
  });
}

/** `end`: the event with which the node's process ended. Null when no node has a belief about it, as without gossip. */
export function detectionOf(
  eventLog: EventLog,
  node: NodeId,
  end: RecordedEvent,
  until: TimeMs,
): Detection | null {
  const beliefs = beliefsAbout(eventLog, node);
  if (beliefs.length === 0) return null;
  const back = eventLog
    .lane(node)
    .find((each) => each.name === "start" && timeOrder(end, each) < 0 && each.at <= until);
  const changes = beliefs.filter((each) => {
    const { previous, status } = detailOf(each, "member");
    const isMeanwhile = timeOrder(end, each) < 0 && (back ? timeOrder(each, back) < 0 : each.at <= until);
    // A new process repeats the beliefs on its disk.
    return isMeanwhile && previous != null && previous !== status;
  });
  const firstOfEach = (status: MemberStatus) =>
    [
      ...Map.groupBy(
        changes.filter((each) => statusOf(each) === status),
        (each) => each.node,
      ).values(),
    ].map(([first]) => first!);
  return {
    peers: peersAt(eventLog, node, end),
    suspicions: firstOfEach("suspect"),
    deaths: firstOfEach("dead"),
    back,
  };
}

/** Null when no node has a belief about it. */
export function rejoinOf(eventLog: EventLog, { node, start, until }: Restart): Rejoin | null {
  const beliefs = beliefsAbout(eventLog, node);
  if (beliefs.length === 0) return null;
  const last = Math.min(until, eventLog.last);
  const returns = beliefs.filter(
    (each) => timeOrder(start, each) < 0 && each.at <= until && statusOf(each) === "alive",
  );
  const peers = peersAt(eventLog, node, start).map((peer): RejoinedPeer => {
    const { life } = peer.belief;
    const links = [`${node}>${peer.node}`, `${peer.node}>${node}`];
    const faults = links.flatMap((link) => blockOf(eventLog, link, start.at) ?? []);
    const lasts = links.some((link) => faults.includes(blockOf(eventLog, link, last) ?? 0));
    const seen = returns.find((each) => each.node === peer.node && each.life === life);
    return {
      ...peer,
      seen,
      outage: outageOf(eventLog, peer.node, start.at, seen?.at ?? last),
      isGone: !hasProcess(eventLog, peer.node, last) || lifeAt(eventLog, peer.node, last) !== life,
      blocked:
        faults[0] === undefined ? undefined : { event: faults[0], isOneWay: faults.length === 1, lasts },
    };
  });
  return {
    peers,
    contact: eventsSince(eventLog, start, until).find(
      ({ type, peer }) => type === "receive" && peer !== node,
    ),
  };
}

function outageOf(eventLog: EventLog, node: NodeId, from: TimeMs, to: TimeMs): RejoinedPeer["outage"] {
  for (const fault of faultIntervals(eventLog)) {
    if ((fault.kind !== "paused" && fault.kind !== "down") || fault.node !== node) continue;
    const end = fault.to ?? Infinity;
    if (fault.from <= to && end > from) return { event: fault.event, kind: fault.kind, lasts: end > to };
  }
  return undefined;
}

/** The event of the fault that blocks the link "a>b" at a moment. */
function blockOf(eventLog: EventLog, link: string, at: TimeMs): number | undefined {
  return faultIntervals(eventLog).find((fault) => {
    if (fault.from > at || (fault.to ?? Infinity) <= at) return false;
    if (fault.kind === "link") return fault.isBlocked && fault.link === link;
    return fault.kind === "partition" && fault.cut.includes(link) && (fault.opened[link] ?? Infinity) > at;
  })?.event;
}
