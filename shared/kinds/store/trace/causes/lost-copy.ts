/** Finds out how a node lost its copy of a version: the report in which it is gone, and the fault behind that. */
import { actsOn } from "../../../../explain/causes/acts.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLab, isLocal } from "../../../../events/typed.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { endsProcess, harmsDisk, holderOf, listingOf } from "../../../../trace/keys/holdings.ts";
import { eventsOfKey, holdingsOf, inTime } from "../../../../trace/search/subjects.ts";
import { copiesIn, reportOf } from "../replicas/reports.ts";
import { lifetimesOf } from "../../../../trace/faults/intervals.ts";

/** The time in which a node had a version, as its own copy or as a hint. */
export interface Tenure {
  readonly node: NodeId;
  readonly gained: RecordedEvent;
  /** The first report without it. */
  readonly lost?: RecordedEvent;
}

/** Of all nodes, in the order in which they began. */
export function tenuresOf(eventLog: EventLog, key: Key, dot: string): Tenure[] {
  const tenures: { node: NodeId; gained: RecordedEvent; lost?: RecordedEvent }[] = [];
  /** By node: the owners for which it has the version. Its own copy is under its own name. */
  const places = new Map<NodeId, Set<NodeId>>();
  for (const event of inTime(eventsOfKey(eventLog, key), holdingsOf(eventLog))) {
    const report = reportOf(event);
    if (report === null) continue;
    const { node, otherKeys, otherHints } = report;
    const before = places.get(node) ?? new Set<NodeId>();
    const after = new Set(
      [...before].filter((place) => (place === node ? otherKeys : otherHints) !== "none"),
    );
    for (const { target = node, dots } of copiesIn(report, key)) {
      if (dots?.includes(dot) === true) after.add(target);
      else if (dots !== undefined) after.delete(target);
    }
    places.set(node, after);
    if (before.size === 0 && after.size > 0) tenures.push({ node, gained: event });
    if (before.size > 0 && after.size === 0) tenures.findLast((each) => each.node === node)!.lost = event;
  }
  return tenures;
}

/**
 * The acts of the lab that took a copy from its node. A start shows what was done to the node's files during or since its
 * last life. If nothing was, the copy ended with the process. Empty if the node gave it up by itself.
 */
export function harmsBehind(eventLog: EventLog, { node, lost }: Tenure): RecordedEvent[] {
  if (lost === undefined || listingOf(lost) === null) return [];
  if (lost.node === labLane) return [lost];
  if (listingOf(lost)?.quarantine !== undefined) return [];
  const acts = actsSinceEarlierLife(eventLog, lost);
  // An old disk replaces the files, whatever had happened to them.
  const harms = acts
    .slice(
      Math.max(
        0,
        acts.findLastIndex((act) => isLab(act, "old-disk")),
      ),
    )
    .filter(harmsDisk);
  if (harms.length > 0) return harms;
  const end = acts.findLast(endsProcess);
  if (end === undefined) return [];
  const { tear } = lifetimesOf(eventLog).at(node, end);
  return tear === undefined ? [end] : [tear, end];
}

export function isPowerCut(act: RecordedEvent): boolean {
  const { "power-cut": isCut, tear } = detailOf(act, "disk");
  return isCut === true || tear === true;
}

/**
 * The decision to hold its old rows back, if the node's process at that event (or its latest) still kept to it. Such a node
 * reports no copy, although the intact ones are on its disk.
 */
export function holdingBackAt(
  eventLog: EventLog,
  node: NodeId,
  event?: RecordedEvent,
): RecordedEvent | undefined {
  const lane = eventLog.lane(node);
  const last = event ?? lane.at(-1);
  const decision = lane.findLast(
    (each) => isLocal(each, "start-decision") && each.life === last!.life && timeOrder(each, last!) <= 0,
  );
  if (decision === undefined || detailOf(decision, "start-decision").oldKeys !== "held back")
    return undefined;
  const isReplaced = (act: RecordedEvent): boolean =>
    isLab(act, "wipe", "old-disk", "node-removed") && holderOf(act) === node && timeOrder(decision, act) < 0;
  return event === undefined && eventLog.lab.some(isReplaced) ? undefined : decision;
}

/** The decisions of the nodes that lost a copy at a start, and still hold their rows back at the end of the recording. */
export const stillHoldingBack = (eventLog: EventLog, tenures: readonly Tenure[]): RecordedEvent[] => [
  ...new Set(
    tenures.flatMap(({ node, lost }) =>
      lost?.node === node && listingOf(lost) !== null ? (holdingBackAt(eventLog, node) ?? []) : [],
    ),
  ),
];

/** The acts of the lab that took an entry from a node's Raft log. `append`: the event at which the node stored it. */
export function harmsToEntry(
  eventLog: EventLog,
  append: RecordedEvent,
  request: string,
  end: RecordedEvent,
): RecordedEvent[] {
  const { group, index = 0, entries = [] } = detailOf(append, "raft-append");
  const place = index + entries.findIndex((entry) => entry.request === request);
  const logs = eventLog.lane(append.node).filter((each) => {
    const log = detailOf(each, "raft-log");
    return log.group === group && log.reason === "start" && timeOrder(each, end) <= 0;
  });
  const later = logs.filter((each) => timeOrder(append, each) < 0);
  const lacking = later.find((each) => (detailOf(each, "raft-log").last ?? 0) < place);
  const kept = later[(lacking ? later.indexOf(lacking) : later.length) - 1] ?? append;
  const acts = [...actsOn(eventLog, append.node, lacking ?? end), end].filter(
    (act) => act.node === labLane && holderOf(act) === append.node && timeOrder(kept, act) < 0,
  );
  const replacement = acts.findLast((act) => isLab(act, "wipe", "old-disk", "node-removed"));
  if (replacement !== undefined) return [replacement];
  if (lacking === undefined) return [];
  return acts.flatMap((act) => {
    const { tear } = lifetimesOf(eventLog).at(append.node, act);
    return harmsDisk(act) ? [act] : isLab(act, "kill") && tear !== undefined ? [tear, act] : [];
  });
}

/** The acts of the lab on the node of an event, from the start of the process before its own up to the event. */
export function actsSinceEarlierLife(eventLog: EventLog, event: RecordedEvent): RecordedEvent[] {
  const { node, life } = event;
  const lastStart = eventLog.lane(node).findLast((each) => each.life < life && isLocal(each, "start"));
  return actsOn(eventLog, node, event).filter(
    (act) => lastStart === undefined || timeOrder(lastStart, act) < 0,
  );
}
