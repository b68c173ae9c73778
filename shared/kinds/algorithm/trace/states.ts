/** The state and the disk of an algorithm's node at any event, and what a step has changed. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { canonicalText } from "../../../text/canonical.ts";
import { bands } from "../../../trace/faults/bands.ts";
import { clusterIn } from "../../../trace/cluster.ts";
import { isRecord } from "../../../events/detail.ts";
import type { Detail, Json, RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound, programOrder, timeOrder } from "../../../trace/event-log.ts";
import { detailOf, type EventName, isLocal } from "../../../events/typed.ts";
import { exitOf } from "../../../trace/faults/processes.ts";

export interface Snapshot {
  readonly state: Detail;
  readonly disk: Detail;
  /** The part of the file that has run, such as "on.ASK". */
  readonly handler: string;
  readonly isTraitor: boolean;
  /** The event "state" that reports it. */
  readonly event: RecordedEvent;
}

function snapshotOf(event: RecordedEvent): Snapshot {
  const { state = {}, disk = {}, handler = "", traitor } = detailOf(event, "state");
  return { state, disk, handler, isTraitor: traitor === true, event };
}

/** The last event with one of these names in the lane, up to this one. It may lie before the part that is held. */
function lastUpTo(
  eventLog: EventLog,
  upTo: RecordedEvent,
  ...names: readonly EventName[]
): RecordedEvent | undefined {
  const lane = eventLog.lane(upTo.node);
  for (let at = lowerBound(lane, (other) => programOrder(other, upTo) <= 0) - 1; at >= 0; at--)
    if (isLocal(lane[at]!, ...names)) return lane[at];
  return eventLog.lasting.findLast(
    (event) => event.node === upTo.node && programOrder(event, upTo) <= 0 && isLocal(event, ...names),
  );
}

/** Null before the node's first step. */
export function snapshotAfter(eventLog: EventLog, event: RecordedEvent): Snapshot | null {
  const last = lastUpTo(eventLog, event, "state");
  return last === undefined ? null : snapshotOf(last);
}

/** The state before the step of this snapshot. Null for the first one that is known. */
export function snapshotBefore(eventLog: EventLog, { event }: Snapshot): Snapshot | null {
  const last = lastUpTo(eventLog, { ...event, seq: event.seq - 0.5 }, "state");
  return last === undefined ? null : snapshotOf(last);
}

/** A node at one moment. */
export interface NodeAt {
  readonly node: NodeId;
  /** Empty while the node is down. */
  readonly label: string;
  readonly isDown: boolean;
  /** Its last one. While the node is down, only the disk still holds. */
  readonly snapshot: Snapshot | null;
}

/** `moment`: an event, or a time with all its events. Null means the end of the session. */
export function nodeAt(eventLog: EventLog, node: NodeId, moment: RecordedEvent | TimeMs | null): NodeAt {
  const upTo =
    typeof moment === "number" || moment === null ? { at: moment ?? Infinity, id: Infinity } : moment;
  const lane = eventLog.lane(node);
  const last =
    lane[lowerBound(lane, (event) => timeOrder(event, upTo) <= 0) - 1] ??
    eventLog.lasting.findLast((event) => event.node === node);
  const isDown = bands(eventLog).some(
    (band) =>
      band.kind === "down" &&
      band.node === node &&
      timeOrder({ at: band.from, id: band.event }, upTo) <= 0 &&
      (band.to === null || band.to > upTo.at),
  );
  const labelled = last && lastUpTo(eventLog, last, "label", "start");
  const label = isDown ? "" : (detailOf(labelled, "label").text ?? "");
  return { node, label, isDown, snapshot: last === undefined ? null : snapshotAfter(eventLog, last) };
}

/** What became of the disk of the node that restarted at this time. Null when the algorithm has no disk. */
export function diskAtStart(eventLog: EventLog, node: NodeId, at: TimeMs): "kept" | "lost" | null {
  if (Object.keys(nodeAt(eventLog, node, at).snapshot?.disk ?? {}).length === 0) return null;
  const last = eventLog.lab.findLast(
    (act) => act.at <= at && (exitOf(act) ?? detailOf(act, "wipe")).node === node,
  );
  return last?.name === "wipe" || clusterIn(eventLog).settings["disk"] === false ? "lost" : "kept";
}

/** One value of a state. `before` or `after` is undefined where the path did not exist. */
export interface Field {
  /** Such as "accepted.ballot" or "log[3]". */
  readonly path: string;
  readonly before: Json | undefined;
  readonly after: Json | undefined;
  readonly isChanged: boolean;
}

/** A list up to this length of text is shown whole, and a longer one by the items that differ. */
const wholeListMax = 40;

/** Every field of either side. A value that has changed is taken apart as far as both sides have the same shape. */
export function fieldsBetween(before: Detail, after: Detail): Field[] {
  return Object.keys({ ...before, ...after }).flatMap((name) =>
    compared(name, own(before, name), own(after, name)),
  );
}

const own = (fields: Detail, name: string): Json | undefined =>
  Object.hasOwn(fields, name) ? fields[name] : undefined;

function compared(path: string, before: Json | undefined, after: Json | undefined): Field[] {
  const [was, is] = [canonicalText(before), canonicalText(after)];
  if (was === is) return [{ path, before, after, isChanged: false }];
  if (isRecord(before) && isRecord(after))
    return fieldsBetween(before, after).map((field) => ({ ...field, path: `${path}.${field.path}` }));
  if (!Array.isArray(before) || !Array.isArray(after) || Math.max(was.length, is.length) <= wholeListMax)
    return [{ path, before, after, isChanged: true }];
  return Array.from({ length: Math.max(before.length, after.length) }, (_, index) =>
    compared(`${path}[${index}]`, before[index] as Json, after[index] as Json),
  ).flat();
}
