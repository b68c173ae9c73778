/**
 * The facts of one restart, for any kind of node: how the earlier process ended, what was done to the disk, and which
 * clock the new process continues from. What it read from its disk is in its event "recovered".
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../../events/typed.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { isJoined } from "../cluster.ts";
import { type EventLog, lowerBound, timeOrder } from "../event-log.ts";
import { blindSpot, type Gap, gapsDuring } from "../gaps.ts";
import { harmsDisk, holderOf } from "../keys/holdings.ts";
import { faultIntervals, lifetimesOf } from "./intervals.ts";
import { type DownStatus, exitOf, processStartOf } from "./processes.ts";

interface Attempt {
  readonly node: NodeId;
  /** The lab's command, unless somebody else has started the node. */
  readonly order: RecordedEvent | undefined;
  /** The first sign that the earlier process had ended. */
  readonly ended: { readonly how: DownStatus; readonly event: number } | undefined;
  /** The lab's acts that wiped, replaced or damaged the disk since the node's last start. */
  readonly harms: readonly RecordedEvent[];
  /** The end of the new process. */
  readonly exit: RecordedEvent | undefined;
}

export interface Restart extends Attempt {
  readonly start: RecordedEvent;
  /** A simulated node has it only when its data is not what it had left. */
  readonly recovered: RecordedEvent | undefined;
  /** Whether it has dropped an unfinished last write. */
  readonly isTorn: boolean;
  readonly clocks: {
    /** At the last recorded event of its earlier processes. */
    readonly before: VectorClock | null;
    /** Null when it found none. */
    readonly loaded: VectorClock | null;
    /** The highest own entry among its earlier events. */
    readonly highest: number;
  };
  /** The last moment that counts: the end of the new process, or the moment that was asked about. */
  readonly until: TimeMs;
  /** Whether the new process had ended by then. */
  readonly isOver: boolean;
}

/** The process is still starting, or has ended before its first event. */
export interface UnfinishedStart extends Attempt {
  readonly order: RecordedEvent;
  readonly start: undefined;
  /** The reason that the process gave for its end. */
  readonly failure: string | undefined;
}

/** A start that reads its clock from the disk, or finds none there. A sketched node has neither disk nor address. */
export const loadsClock = (event: RecordedEvent): boolean =>
  event.name === "start" && event.clock !== null && detailOf(event, "start").address !== undefined;

/** A clock that has only moved to another clock store was intact. */
export function hasRepairedClock(recovered: RecordedEvent | undefined): boolean {
  const { clockRepair } = detailOf(recovered, "recovered");
  return clockRepair === "damaged" || clockRepair === "outdated";
}

/** Whether the session is an excerpt for a page, which lacks events anywhere. */
export const isExcerpt = ({ lab }: EventLog): boolean =>
  lab.some((event) => detailOf(event, "node-added").outcomes === "part");

/**
 * The restart that an event stands for: the lab's command, the node's "start" or "recovered", or a connection to a new
 * process. Null for a first start, and for a node that keeps no clock. Nothing after `until` is read.
 */
export function restartOf(
  eventLog: EventLog,
  event: RecordedEvent,
  until: TimeMs = Infinity,
): Restart | UnfinishedStart | null {
  const isOrder = isLab(event, "restart");
  const isOwn = event.node !== labLane && isLocal(event, "start", "recovered");
  if (!isOrder && !isOwn && !meetsNewProcess(eventLog, event)) return null;
  const node = holderOf(event);
  const starts = eventLog.lane(node).filter((each) => isLocal(each, "start"));
  const life = isOwn ? event.life : fieldOf(event, "life");
  const { exit } = lifetimesOf(eventLog).at(node, event);
  const start = starts.find((each) =>
    isOrder ? timeOrder(event, each) < 0 && (exit === undefined || each.at <= exit.at) : each.life === life,
  );
  const moment = start ?? event;
  const previous = [...eventLog.lasting, ...starts].findLast(
    (each) => each.node === node && isLocal(each, "start") && timeOrder(each, moment) < 0,
  );
  const acts = eventLog.lab.filter(
    (act) =>
      fieldOf(act, "node") === node &&
      timeOrder(act, moment) < 0 &&
      (previous === undefined || timeOrder(previous, act) < 0),
  );
  const down = faultIntervals(eventLog).find(
    (each) =>
      each.kind === "down" &&
      each.node === node &&
      each.from <= moment.at &&
      (previous === undefined || timeOrder(previous, { at: each.from, id: each.event }) < 0),
  );
  const attempt: Attempt = {
    node,
    order: isOrder ? event : acts.findLast((act) => isLab(act, "restart")),
    ended: down?.kind === "down" ? { how: down.signs[0]!.how, event: down.event } : undefined,
    harms: acts.filter((act) => isLab(act, "wipe") || harmsDisk(act)),
    exit: exit !== undefined && exit.at <= until ? exit : undefined,
  };
  if (start === undefined || start.at > until) {
    const isKnown = previous === undefined ? !eventLog.isPart : loadsClock(previous);
    const hasFailed = attempt.exit !== undefined && eventLog.holds(attempt.exit.at);
    return isOrder && (hasFailed || isKnown)
      ? { ...attempt, order: event, start: undefined, failure: exitOf(attempt.exit)?.startFailure }
      : null;
  }
  const isFirst =
    previous === undefined &&
    attempt.order === undefined &&
    detailOf(start, "start").clock === "new" &&
    eventLog.lane(node)[0]!.life === start.life;
  if (!loadsClock(start) || isFirst) return null;
  // The lab does not see the processes of a joined cluster end, but a node may report that it stops.
  const stop = isJoined(eventLog)
    ? faultIntervals(eventLog).find(
        (each) => each.kind === "down" && each.node === node && each.from > start.at,
      )
    : undefined;
  const end = exit?.at ?? Math.min(stop?.from ?? Infinity, starts[starts.indexOf(start) + 1]?.at ?? Infinity);
  return {
    ...attempt,
    ...readStart(eventLog, start),
    until: Math.min(end, until),
    isOver: end < Infinity && end <= until,
  };
}

/** Whether the lab connects to a node of a joined cluster, and finds that somebody has restarted it. */
export function meetsNewProcess({ lab }: EventLog, event: RecordedEvent): boolean {
  const { node, life } = detailOf(event, "connected");
  if (node === undefined) return false;
  const earlier = lab.findLast((each) => each.id < event.id && detailOf(each, "connected").node === node);
  return earlier !== undefined && fieldOf(earlier, "life") !== life;
}

/** Why events of these nodes since the restart may be missing. Null when all are here. */
export function missingSince(
  eventLog: EventLog,
  { node, start, until }: Restart,
  nodes: readonly NodeId[],
): "unloaded" | "gap" | null {
  if ((eventLog.wholeTo ?? Infinity) < until) return "unloaded";
  // The gap that ends with the start hides only the end of the earlier process.
  const hides = (gap: Gap) => nodes.includes(gap.node) && (gap.node !== node || gap.from >= start.at);
  return gapsDuring(eventLog, start.at, until).some(hides) ? "gap" : null;
}

/** The events of the node's process, from its start up to a moment. */
export function eventsSince(
  eventLog: EventLog,
  start: RecordedEvent,
  until: TimeMs,
): readonly RecordedEvent[] {
  const lane = eventLog.lane(start.node);
  return lane.slice(
    lowerBound(lane, ({ life }) => life < start.life),
    lowerBound(lane, ({ life, at }) => life < start.life || (life === start.life && at <= until)),
  );
}

function readStart(
  eventLog: EventLog,
  start: RecordedEvent,
): Pick<Restart, "start" | "recovered" | "isTorn" | "clocks"> {
  const { node } = start;
  const recovered = eventsSince(eventLog, start, Infinity).find((each) => isLocal(each, "recovered"));
  const { replay, loadedClock } = detailOf(recovered, "recovered");
  const earlier = eventLog.lane(node).filter(({ life, clock }) => life < start.life && clock !== null);
  const last = earlier.at(-1);
  const isLast =
    last !== undefined && !isExcerpt(eventLog) && blindSpot(eventLog, node, last.at, start.at) === null;
  // The start is the first event that a process counts.
  const beforeStart = { ...start.clock, [node]: (start.clock![node] ?? 1) - 1 };
  const isRestored = detailOf(start, "start").clock === "restored";
  return {
    start,
    recovered,
    isTorn:
      replay?.tornBytes !== undefined ||
      processStartOf(lifetimesOf(eventLog).at(node, start).start).isTorn === true,
    clocks: {
      before: isLast ? last.clock : null,
      loaded: isRestored ? (loadedClock ?? beforeStart) : null,
      highest: earlier.reduce((highest, { clock }) => Math.max(highest, clock![node] ?? 0), 0),
    },
  };
}
