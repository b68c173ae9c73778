/** The times in which a node could not go on: it was paused or waited for its disk, or the lab held everything. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf, isLab } from "../../events/typed.ts";
import type { NodeId } from "../../ids.ts";
import { showsSimulation } from "../../simulation/network.ts";
import { ordinaryMs } from "../../simulation/waits.ts";
import { isReply, leftAt } from "../../trace/clients/requests.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { bands } from "../../trace/faults/bands.ts";
import { lastingList } from "../../trace/outside.ts";
import type { TimeSpan } from "../../trace/search/subject.ts";
import { lateSpansOf } from "../../trace/standstills.ts";
import { diskFaultAt, eventOf } from "../causes/acts.ts";
import { clipped, epsilonMs, type Reason, type Span } from "./spans.ts";

/** A real node that can go on has made its next step after this time. */
export const stepMs = 50;

const additionsIn = lastingList((event) => isLab(event, "node-added"));
const modesIn = lastingList((event) => isLab(event, "hand-mode"));
const standstillsIn = lastingList((event) => isLab(event, "stood-still"));
const latenessIn = lastingList((event) => isLab(event, "ran-late"));

/** Whether the nodes have recorded their delays. Otherwise, time without a reason says nothing about a node. */
export const isTimed = (eventLog: EventLog): boolean =>
  detailOf(additionsIn(eventLog)[0], "node-added").timed === true;

export const isSimulated = (eventLog: EventLog): boolean =>
  additionsIn(eventLog).slice(0, 1).some(showsSimulation);

/** The reason for time that nothing recorded covers. In the simulator, a short one is the `ordinary` cost of a step. */
export const unrecorded =
  (eventLog: EventLog, ordinary: Reason, otherwise: Reason = { kind: "other", node: ordinary.node }) =>
  (ms: number): Reason =>
    ms <= ordinaryMs && isSimulated(eventLog) ? ordinary : otherwise;

export const pausesOf = (eventLog: EventLog, node: string): Span[] =>
  bands(eventLog).flatMap(({ from, to, event, ...band }) =>
    band.kind === "paused" && band.node === node
      ? {
          kind: "pause" as const,
          node,
          from,
          to: to ?? Infinity,
          since: from,
          fault: eventOf(eventLog, event),
        }
      : [],
  );

/** The times in which messages were delivered by hand. */
export const handPeriodsAt = (eventLog: EventLog, node: string, peer?: string): Span[] =>
  modesIn(eventLog).flatMap((fault, index, all) =>
    fieldOf(fault, "on") === true
      ? { kind: "held" as const, node, peer, fault, from: fault.at, to: all[index + 1]?.at ?? Infinity }
      : [],
  );

const standstillsAt = (eventLog: EventLog, node: string): Span[] =>
  standstillsIn(eventLog).map((fault) => {
    const { from = 0, to = 0 } = detailOf(fault, "stood-still");
    return { kind: "stalled-lab", node, fault, from, to };
  });

/** The parts of a time in which a client of this node was held up by the lab. The nodes themselves went on. */
export function labDelaysAt(eventLog: EventLog, node: string, { from, to }: TimeSpan): Span[] {
  const late = latenessIn(eventLog)
    .filter(({ at }) => at >= from)
    .flatMap((fault) => lateSpansOf(fault).map((span): Span => ({ kind: "late-lab", node, fault, ...span })));
  return clipped([...standstillsAt(eventLog, node), ...late], from, to);
}

/** The wait for the disk that an event has recorded: after a send or a reply, and before an arrival. */
export function diskWaitOf(eventLog: EventLog, event: RecordedEvent): Span[] {
  const { disk: ms } = fieldOf(event, "waited") ?? {};
  if (ms === undefined) return [];
  const { node, at } = event;
  const from = event.type === "send" || isReply(event) ? at : at - ms;
  const slowAt = (time: number) => diskFaultAt(eventLog, node, { at: time, id: Infinity }, ["slow"]);
  return [{ kind: "disk", node, from, to: from + ms, fault: slowAt(from) ?? slowAt(from + ms) }];
}

/** When the changes of an event's step were durable, as far as the step's messages tell. */
export const flushedAt = (eventLog: EventLog, { node, at }: RecordedEvent): number =>
  Math.max(
    at,
    ...eventLog
      .lane(node)
      .slice(...eventLog.span(node, at, at))
      .map(leftAt),
  );

/** A flush that overlaps a time is recorded by a step within it, or by the one before or after. */
function diskWaitsAt(eventLog: EventLog, node: string, { from, to }: TimeSpan): Span[] {
  const lane = eventLog.lane(node as NodeId);
  const [start, end] = eventLog.span(node as NodeId, from, to);
  const steps = eventLog.span(node as NodeId, lane[start - 1]?.at ?? from, lane[end]?.at ?? to);
  const waits = lane.slice(...steps).flatMap((event) => diskWaitOf(eventLog, event));
  return joined(waits.sort((a, b) => a.from - b.from));
}

/**
 * The flushes for which an input has waited from `from` until its `arrival`. That event has only the last of them, and on
 * a busy machine not even that: a real node accepts one connection between two flushes that block it. So every flush of
 * a slow disk counts, if the node made no step for as long as one takes.
 */
export function diskWaitsBefore(eventLog: EventLog, arrival: RecordedEvent, from: number): Span[] {
  const [{ node, at: to }, own] = [arrival, diskWaitOf(eventLog, arrival)];
  if (isSimulated(eventLog)) return own;
  const [start, end] = eventLog.span(node, from, to);
  const steps = eventLog.lane(node).slice(Math.max(0, start - 1), end);
  const silences = steps.slice(1).map(({ at }, index) => ({ from: steps[index]!.at, to: at }));
  // Any step of a turn may have recorded its flush.
  const flushes = diskWaitsAt(eventLog, node, { from: (steps[0]?.at ?? from) - stepMs, to });
  const blocking = flushes.flatMap((flush) => {
    const { slow = Infinity } = detailOf(flush.fault, "disk");
    return silences.flatMap((each) =>
      each.to - each.from < slow ? [] : clipped([flush], each.from, each.to),
    );
  });
  return joined([...own, ...blocking].sort((a, b) => a.from - b.from));
}

function joined(sorted: readonly Span[]): Span[] {
  const spans: Span[] = [];
  for (const span of sorted) {
    const last = spans.at(-1);
    if (last === undefined || span.from > last.to - epsilonMs || span.fault !== last.fault) spans.push(span);
    else spans[spans.length - 1] = { ...last, to: Math.max(last.to, span.to) };
  }
  return spans;
}

/**
 * In the order of their priority. `disk`: the flushes, if the caller knows which ones count. A real node that is paused
 * during a flush counts the pause as a part of it, so there the pause comes first.
 */
export function stallsAt(
  eventLog: EventLog,
  node: string,
  time: TimeSpan,
  disk: readonly Span[] = diskWaitsAt(eventLog, node, time),
): Span[] {
  const frozen = [...pausesOf(eventLog, node), ...standstillsAt(eventLog, node)];
  return isSimulated(eventLog) ? [...disk, ...frozen] : [...frozen, ...disk];
}
