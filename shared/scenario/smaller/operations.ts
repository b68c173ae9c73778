/** Which operations of a failed run are worth repeating without the others. */
import { isWrite } from "../../checks/evidence/touches.ts";
import type { History, Operation } from "../../checks/types.ts";
import type { Callers } from "../../faults/row.ts";
import type { TimeMs } from "../../ids.ts";
import { isSameJson } from "../../text/canonical.ts";
import { missedAnswersIn } from "../../trace/faults/hits.ts";
import type { RunRecord } from "../run.types.ts";
import type { Replayed } from "../schema/replay.ts";
import { distance, type Span } from "./reduction.ts";

/** An operation of the load, from its call to its return. */
export interface Seen extends Span {
  readonly operation: Replayed;
  readonly isCited: boolean;
  /** Whether a cited operation has its key. That may be a final read. */
  readonly hasCitedKey: boolean;
  readonly node: string;
  readonly isWrite: boolean;
  /** Who has missed an answer at its node meanwhile, because the lab lost it. */
  readonly lostTo?: Callers | undefined;
  /** The requests that its node has most likely sent for it, and whose answers were lost. */
  readonly lostRequests?: readonly (string | null)[] | undefined;
}

/** A proof can show so many operations whole. */
export const fewOperations = 8;
/** A longer list is of no more use to a reader than the load that drew it. */
const replayedMax = 200;

/** The load of a run that began at `offset` of the whole scenario's time. */
export function seenIn(
  { sent = [], calls, events, span }: Pick<RunRecord, "sent" | "calls" | "events" | "span">,
  history: History,
  cited: readonly Pick<Operation, "invoked" | "key">[],
  offset: TimeMs,
): Seen[] {
  const writes = new Set(history.filter(isWrite).map(({ invoked }) => invoked));
  const losses = missedAnswersIn(events).map((loss) => ({ ...loss, at: loss.at - (span?.from ?? 0) }));
  // The lab cannot see for which operation a node sends a request. The newest write in flight is the best guess.
  const lossesByCall = Map.groupBy(
    losses.filter(({ ofClient }) => !ofClient),
    ({ caller, at }) =>
      calls.findLastIndex(
        ({ call, invoked, invokedAt, returnedAt }) =>
          invokedAt <= at && at <= (returnedAt ?? Infinity) && call.node === caller && writes.has(invoked),
      ),
  );
  return sent.flatMap(({ operation, call }) => {
    if (calls[call] === undefined) return [];
    const { invoked, invokedAt, returnedAt, outcome, call: request } = calls[call];
    const end = returnedAt ?? operation.at;
    const lost = losses.filter(({ caller, at }) => caller === request.node && invokedAt <= at && at <= end);
    // Other operations may be under way at the node. One that was answered has more likely not lost its own answer.
    const loss = lost.find(({ ofClient }) => ofClient === (outcome === "unknown")) ?? lost[0];
    return {
      operation: { ...operation, at: operation.at + offset },
      from: operation.at + offset,
      to: end + offset,
      isCited: cited.some((each) => each.invoked === invoked),
      hasCitedKey: cited.some(({ key }) => key === (operation.key?.toString() ?? null)),
      node: request.node,
      isWrite: writes.has(invoked),
      ...(loss && { lostTo: loss.ofClient ? ("clients" as const) : ("nodes" as const) }),
      ...(lossesByCall.has(call) && {
        lostRequests: lossesByCall.get(call)!.map((each) => each.request),
      }),
    };
  });
}

/** The operations at which the failure has most likely happened. */
export function focusOf(all: readonly Seen[]): Seen[] {
  const cited = all.filter(({ isCited }) => isCited);
  // Where only final reads disagree, the last write of their key has gone wrong.
  if (cited.length === 0) return all.filter((each) => each.hasCitedKey && each.isWrite).slice(-1);
  // A long proof counts up to its contradiction, so the cause is near its end.
  return cited.length < fewOperations ? cited : cited.slice(-2);
}

const hasWrite = (part: readonly Seen[]): boolean => part.some(({ isWrite }) => isWrite);

/** Parts of the load, the most promising first. Each has the operations that its members need. */
export function partsOf(all: readonly Seen[], faults: readonly Span[]): Seen[][] {
  const cited = all.filter(({ isCited }) => isCited);
  const focus = focusOf(all);
  const gapOf = (seen: Seen) =>
    focus.includes(seen) ? -1 : Math.min(Number.MAX_VALUE, ...focus.map((each) => distance(each, seen)));
  const end = cited.length > 0 ? Math.max(...cited.map(({ to }) => to)) : Infinity;
  // What began after the cited operations is seldom their cause.
  const near = all.toSorted((a, b) => Number(a.from > end) - Number(b.from > end) || gapOf(a) - gapOf(b));
  const ofKey = near.filter(({ hasCitedKey, isCited }) => hasCitedKey || isCited);
  const untilEnd = (some: Seen[]) => some.filter(({ from }) => from <= end);
  const nearest = all.toSorted((a, b) => gapOf(a) - gapOf(b));
  const overlapping = near.filter((each) => gapOf(each) <= 0);
  const [healedHere = [], healedAnywhere = []] = withWritesAfterEnd(all, focus, faults);
  const lost = ofKey.filter(({ lostTo, isWrite }) => isWrite && lostTo !== undefined).slice(0, 1);
  const likely =
    all.length > fewOperations
      ? [
          lost,
          ofKey.length > focus.length ? ofKey.slice(0, fewOperations) : [],
          healedAnywhere,
          nearest.slice(0, fewOperations),
          untilEnd(ofKey),
          nearest.slice(0, 3 * fewOperations),
          untilEnd(near),
        ]
      : [lost, racingPair(focus, overlapping), cited, healedHere, withEarlierRead(ofKey, focus), overlapping];
  const quarter = Math.ceil(all.length / 4);
  const allButSome = [0, 1, 2, 3].map((part) => near.toReversed().toSpliced(part * quarter, quarter));
  const parts = [...likely, near.slice(0, Math.ceil(all.length / 2)), ...allButSome]
    .filter(({ length }) => length > 0 && length <= replayedMax)
    .map((part) => withNeeded(part, all))
    .filter(({ length }) => length < all.length && length <= replayedMax)
    // Reads alone have nothing to lose, so a mended system could not pass them.
    .filter((part) => hasWrite(part) || !hasWrite(all));
  return [...new Map(parts.map((part) => [part.map(({ operation }) => operation.id).join(), part])).values()];
}

/**
 * What a fault has kept from a node may be lost only by the next write, so that no proof cites that write. Returns the
 * focus with the first write after its fault's end: at its own nodes, and at each node.
 */
function withWritesAfterEnd(all: readonly Seen[], focus: readonly Seen[], faults: readonly Span[]): Seen[][] {
  const met = faults.findLast(
    (fault) => fault.to > fault.from && focus.some((each) => distance(each, fault) === 0),
  );
  if (met === undefined) return [];
  const later = all.filter(({ from, isWrite }) => isWrite && from >= met.to);
  const firsts = [...Map.groupBy(later, ({ node }) => node).values()].map((writes) => writes[0]!);
  const here = firsts.filter(({ node }) => focus.some((each) => each.node === node));
  return [here, firsts].map((writes) => (writes.length > 0 ? [...focus, ...writes] : []));
}

/** The last write of the focus, and the write that it has most likely raced with: one of the same key, value or node. */
function racingPair(focus: readonly Seen[], overlapping: readonly Seen[]): Seen[] {
  const write = focus.findLast(({ isWrite }) => isWrite);
  if (write === undefined) return [];
  const { key, value } = write.operation;
  const likeness = ({ operation, node, isCited }: Seen) =>
    4 * Number(isCited) +
    2 * Number(operation.key === key || (value !== undefined && isSameJson(operation.value, value))) +
    Number(node === write.node);
  const [other] = overlapping
    .filter((each) => each !== write && each.isWrite && distance(each, write) === 0)
    .toSorted((a, b) => likeness(b) - likeness(a));
  return other === undefined ? [] : [write, other];
}

/** A node that answers with an old value has mostly read it before. Returns the focus, and each node's first read. */
function withEarlierRead(ofKey: readonly Seen[], focus: readonly Seen[]): Seen[] {
  const reads = ofKey.filter((each) => !each.isWrite && focus.some(({ from }) => each.to <= from));
  const firsts = [
    ...Map.groupBy(
      reads.toSorted((a, b) => a.from - b.from),
      ({ node }) => node,
    ).values(),
  ];
  return firsts.length === 0 ? [] : [...focus, ...firsts.map((some) => some[0]!)];
}

/** In the order of the load. */
export function withNeeded(part: readonly Seen[], all: readonly Seen[]): Seen[] {
  const kept = new Set(part.map(({ operation }) => operation.id));
  // A client of logs polls the keys of its latest "assign".
  const polling = new Set<number>();
  for (const { id, client, f, uses = [] } of all.map(({ operation }) => operation).toReversed()) {
    if (f === "assign" && polling.delete(client)) kept.add(id);
    if (!kept.has(id)) continue;
    if (f === "poll") polling.add(client);
    for (const used of uses) kept.add(used);
  }
  return all.filter(({ operation }) => kept.has(operation.id));
}
