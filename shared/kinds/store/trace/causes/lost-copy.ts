/** Finds out how a node lost its copy of a version: the report in which it is gone, and the fault behind that. */
import { actsOn } from "../../../../explain/causes/acts.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { isLab, isLocal } from "../../../../events/typed.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { endsProcess, harmsDisk, listingOf } from "../../../../trace/keys/holdings.ts";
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

/** The acts of the lab on the node of an event, from the start of the process before its own up to the event. */
export function actsSinceEarlierLife(eventLog: EventLog, event: RecordedEvent): RecordedEvent[] {
  const { node, life } = event;
  const lastStart = eventLog.lane(node).findLast((each) => each.life < life && isLocal(each, "start"));
  return actsOn(eventLog, node, event).filter(
    (act) => lastStart === undefined || timeOrder(lastStart, act) < 0,
  );
}
