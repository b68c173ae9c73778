/** Which operations of a failed run are worth repeating without the others. */
import type { Operation } from "../../checks/types.ts";
import type { TimeMs } from "../../ids.ts";
import type { RunRecord } from "../run.types.ts";
import type { Replayed } from "../schema/replay.ts";
import { distance, type Span } from "./reduction.ts";

/** An operation of the load, from its call to its return. */
export interface Seen extends Span {
  readonly operation: Replayed;
  readonly isCited: boolean;
  /** Whether a cited operation has its key. That may be a final read. */
  readonly hasCitedKey: boolean;
}

/** A proof can show so many operations whole. */
export const fewOperations = 8;
/** A longer list is of no more use to a reader than the load that drew it. */
const replayedMax = 200;

/** The load of a run that began at `offset` of the whole scenario's time. */
export function seenIn(
  { sent = [], calls }: Pick<RunRecord, "sent" | "calls">,
  cited: readonly Pick<Operation, "invoked" | "key">[],
  offset: TimeMs,
): Seen[] {
  return sent.map(({ operation, call }) => {
    const at = operation.at + offset;
    return {
      operation: { ...operation, at },
      from: at,
      to: (calls[call]?.returnedAt ?? operation.at) + offset,
      isCited: cited.some(({ invoked }) => invoked === calls[call]?.invoked),
      hasCitedKey: cited.some(({ key }) => key === (operation.key?.toString() ?? null)),
    };
  });
}

/** Parts of the load, the most promising first. Each has the operations that its members need. */
export function partsOf(all: readonly Seen[]): Replayed[][] {
  const cited = all.filter(({ isCited }) => isCited);
  // A long proof counts up to its contradiction, so the cause is near its end.
  const focus = cited.length < fewOperations ? cited : cited.slice(-2);
  const gapOf = (seen: Seen) =>
    focus.includes(seen) ? -1 : Math.min(Number.MAX_VALUE, ...focus.map((each) => distance(each, seen)));
  const end = cited.length > 0 ? Math.max(...cited.map(({ to }) => to)) : Infinity;
  // What began after the cited operations is seldom their cause.
  const near = all.toSorted((a, b) => Number(a.from > end) - Number(b.from > end) || gapOf(a) - gapOf(b));
  const ofKey = near.filter(({ hasCitedKey, isCited }) => hasCitedKey || isCited);
  const untilEnd = (some: Seen[]) => some.filter(({ from }) => from <= end);
  const likely =
    all.length > fewOperations
      ? [
          ofKey.slice(0, fewOperations),
          untilEnd(ofKey),
          all.toSorted((a, b) => gapOf(a) - gapOf(b)).slice(0, fewOperations),
          all.toSorted((a, b) => gapOf(a) - gapOf(b)).slice(0, 3 * fewOperations),
          untilEnd(near),
        ]
      : [cited, near.filter((each) => gapOf(each) <= 0)];
  const quarter = Math.ceil(all.length / 4);
  const allButSome = [0, 1, 2, 3].map((part) => near.toReversed().toSpliced(part * quarter, quarter));
  return [...likely, near.slice(0, Math.ceil(all.length / 2)), ...allButSome]
    .filter(({ length }) => length > 0 && length <= replayedMax)
    .map((part) => withNeeded(part, all))
    .filter(({ length }) => length < all.length && length <= replayedMax);
}

/** In the order of the load. */
function withNeeded(part: readonly Seen[], all: readonly Seen[]): Replayed[] {
  const operations = all.map(({ operation }) => operation);
  const kept = new Set(part.map(({ operation }) => operation.id));
  // A client of logs polls the keys of its latest "assign".
  const polling = new Set<number>();
  for (const { id, client, f, uses = [] } of operations.toReversed()) {
    if (f === "assign" && polling.delete(client)) kept.add(id);
    if (!kept.has(id)) continue;
    if (f === "poll") polling.add(client);
    for (const used of uses) kept.add(used);
  }
  return operations.filter(({ id }) => kept.has(id));
}
