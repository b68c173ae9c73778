/**
 * Margins: new times for the operations of a replay, so that their order does not depend on the machine.
 *
 * In the failed run, two operations may have overlapped by a millisecond, or only because the machine was busy. One may
 * have ended just before a fault, which a slower machine would not manage. Here each such order gets room:
 *
 * - Operations that overlapped begin together, or else take turns.
 * - An operation that began after the end of others waits for their end.
 * - One that began soon after a fault's beginning or end comes right after it, since what the fault has opened may close.
 * - One that ended shortly before a fault's beginning or end comes earlier.
 *
 * These are guesses. The new times count only when a run with them has failed.
 */
import type { TimeMs } from "../../ids.ts";
import type { Replayed } from "../schema/replay.ts";
import type { Seen } from "./operations.ts";
import type { FaultSpan, Overlaps, Span } from "./reduction.ts";

/** An operation that begins within this time after a fault's beginning or end may depend on being that early. */
const soonMs = 1_000;
/** The distance after a fault's beginning, which takes a while to act, and after its end or an instant fault. */
const afterMs = { beginning: 100, end: 20 };
/** The distance from the end of an operation to the next beginning or end of a fault. It allows for a cold start. */
const beforeMs = 500;
/** An operation gets room for so many messages over links that were not delayed when it was seen. */
const messagesAllowed = 4;

export interface Setting {
  /** The faults that are kept. */
  readonly faults: readonly FaultSpan[];
  readonly overlaps: Overlaps;
  /** Nothing may begin before it. */
  readonly from: TimeMs;
  /** The constant delay of the links, and how much of it the operations had not met. Both may be 0. */
  readonly delayMs: TimeMs;
  readonly addedMs: TimeMs;
}

/** The beginning or the end of a fault. */
interface Edge {
  readonly at: TimeMs;
  readonly isBeginning: boolean;
  /** The earliest time for an operation that must follow it. */
  readonly clearAt: TimeMs;
}

/** Operations that begin at the same time. */
interface Group extends Span {
  readonly members: readonly Seen[];
}

const edgesOf = (faults: readonly Span[]): Edge[] =>
  faults
    .flatMap(({ from, to }): Edge[] => {
      if (to === from) return [{ at: from, isBeginning: true, clearAt: from + afterMs.end }];
      const clearAt = from + Math.min(afterMs.beginning, (to - from) / 4);
      return [
        { at: from, isBeginning: true, clearAt },
        { at: to, isBeginning: false, clearAt: to + afterMs.end },
      ];
    })
    .toSorted((a, b) => a.at - b.at);

export const haveOverlapped = (part: readonly Seen[]): boolean =>
  groupsOf(part, "together").length < part.length;

/** Whether a fault has begun during one of these operations, or just after a cited write. */
export const isCloseToFault = (part: readonly Seen[], faults: readonly FaultSpan[]): boolean =>
  faults.some(
    ({ from: at, random }) =>
      random === undefined &&
      part.some((seen) => seen.from < at && at < seen.to + (isCitedWrite(seen) ? afterMs.beginning : 0)),
  );

const isCitedWrite = ({ isCited, isWrite }: Seen): boolean => isCited && isWrite;

/** The operations in the order of their new times. */
export function withMargins(part: readonly Seen[], setting: Setting): Replayed[] {
  const edges = edgesOf(setting.faults);
  // An operation belongs to the time between two edges in which it began, or in which it lost an answer.
  const slots = Map.groupBy(part, ({ from, to, lostTo }) => {
    const loss =
      lostTo &&
      setting.faults.find((fault) => fault.random === "answers" && from < fault.from && fault.from < to);
    return edges.findLastIndex(({ at }) => at <= (loss ? loss.from : from));
  });
  const operations: Replayed[] = [];
  let previous: readonly Seen[] = [];
  for (const [index, members] of [...slots].toSorted(([a], [b]) => a - b)) {
    const groups = groupsOf(members, setting.overlaps);
    const times = timesOf(groups, edges[index], edges[index + 1], setting);
    for (const [place, group] of groups.entries()) {
      // One that a fault has held up may still be under way.
      const ended = previous.filter(({ to }) => place > 0 || to <= group.from);
      for (const seen of group.members) {
        const { after: _after, ...operation } = seen.operation;
        const after = [...ended, ...earlierOfKey(seen, group)]
          .map((each) => each.operation.id)
          .filter((id) => !operation.uses?.includes(id));
        operations.push({ ...operation, at: Math.round(times[place]!), ...(after.length > 0 && { after }) });
      }
      previous = group.members;
    }
  }
  return operations;
}

/** A chain of overlaps is one group. But a read that followed a write of its key is wrong only in that order. */
const earlierOfKey = ({ from, operation: { key } }: Seen, { members }: Group): Seen[] =>
  members.filter((other) => other.from < from && other.to <= from && other.operation.key === key);

function groupsOf(part: readonly Seen[], overlaps: Overlaps): Group[] {
  const groups: Group[] = [];
  // The order of the answers is the best guess of the order in which the operations took effect.
  const inOrder = part.toSorted((a, b) => (overlaps === "in-turn" ? a.to - b.to : a.from - b.from));
  for (const seen of inOrder) {
    const last = groups.at(-1);
    if (overlaps === "together" && last !== undefined && seen.from < last.to)
      groups[groups.length - 1] = {
        ...last,
        to: Math.max(last.to, seen.to),
        members: [...last.members, seen],
      };
    else groups.push({ from: seen.from, to: seen.to, members: [seen] });
  }
  return groups;
}

/** When the groups between two edges begin. The times never fall. */
function timesOf(
  groups: readonly Group[],
  last: Edge | undefined,
  next: Edge | undefined,
  setting: Setting,
): TimeMs[] {
  const earliest = last?.clearAt ?? setting.from;
  const times: TimeMs[] = [];
  let latest = Infinity;
  for (const group of groups.toReversed()) {
    const length = group.to - group.from + messagesAllowed * setting.addedMs;
    const isSoon = last !== undefined && group.from - last.at <= soonMs;
    const close = next && times.length === 0 ? timeCloseTo(next, group, setting) : undefined;
    if (next !== undefined && times.length === 0) latest = next.at - beforeMs;
    latest = Math.max(earliest, close ?? Math.min(isSoon ? earliest : group.from, latest - length));
    times.unshift(latest);
  }
  return times;
}

/** Undefined unless the failure may need the group close to this fault. The delay then gives the room. */
function timeCloseTo(
  { at, isBeginning }: Edge,
  group: Group,
  { delayMs, addedMs }: Setting,
): TimeMs | undefined {
  if (!isBeginning) return undefined;
  // The fault shall come when the first request has arrived, and its answer has not.
  if (group.to > at) return addedMs > 0 ? Math.min(group.from, at - 1.5 * delayMs) : group.from;
  // The fault shall come when the write is acknowledged, and its copies are on their way.
  if (at - group.to < afterMs.beginning && group.members.some(isCitedWrite))
    return delayMs > 0 ? at - delayMs / 2 - (group.to - group.from) : group.from;
  return undefined;
}
