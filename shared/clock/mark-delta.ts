/**
 * The difference between two lists of a key's marks. A write adds one mark to as many as 2,000, so the log and the
 * connections between nodes carry the difference in place of the list.
 *
 * A delta names marks by their dots, and not by their places. So it removes no wrong mark from a list that has missed
 * earlier deltas, as in a salvaged log.
 */
import { lowerBound } from "../lists.ts";
import { byAge, type Dot, type IdempotencyRecord, sameDot } from "./dotted.ts";

export type Marks = readonly IdempotencyRecord[];

export interface MarkDelta {
  readonly removed: readonly Dot[];
  /** Oldest first. A mark that the list has already is ignored. */
  readonly added: Marks;
}

/** So many marks take about one page of a disk. They are always written and sent whole. */
export const wholeMarksMax = 32;

/**
 * The delta from which {@link applyMarkDelta} makes exactly `after`. Null when there is none, or when it would save less
 * than half. `isRepeated` chooses marks that the delta must list even if they are not new.
 */
export function markDelta(before: Marks, after: Marks, isRepeated?: (dot: Dot) => boolean): MarkDelta | null {
  const removed: Dot[] = [];
  const added: IdempotencyRecord[] = [];
  /** `after`, with the objects of `before` where they are equal. */
  const expected: IdempotencyRecord[] = [];
  let next = 0;
  for (const mark of after) {
    let kept: IdempotencyRecord | undefined;
    for (; kept === undefined && next < before.length; next++) {
      const old = before[next]!;
      if (sameMark(old, mark)) kept = old;
      else if (byAge(old, mark) <= 0) removed.push(old.dot);
      else break;
    }
    expected.push(kept ?? mark);
    if (kept === undefined || isRepeated?.(mark.dot)) added.push(mark);
  }
  for (const { dot } of before.slice(next)) removed.push(dot);
  if (2 * (removed.length + added.length) > after.length) return null;
  // A list that is out of order, or has a dot twice, may not come out the same.
  const made = applyMarkDelta(before, { removed, added });
  const isExact = made.length === after.length && made.every((mark, index) => mark === expected[index]);
  return isExact ? { removed, added } : null;
}

export function applyMarkDelta(before: Marks, { removed, added }: MarkDelta): Marks {
  const marks = before.slice();
  for (const gone of removed) {
    const index = marks.findIndex(({ dot }) => sameDot(dot, gone));
    if (index >= 0) marks.splice(index, 1);
  }
  for (const mark of added) {
    const index = lowerBound(marks, (other) => byAge(other, mark) < 0);
    if (index === marks.length || !sameDot(marks[index]!.dot, mark.dot)) marks.splice(index, 0, mark);
  }
  return marks;
}

const sameMark = (a: IdempotencyRecord, b: IdempotencyRecord): boolean =>
  a === b ||
  (sameDot(a.dot, b.dot) &&
    a.at === b.at &&
    a.tick === b.tick &&
    a.added === b.added &&
    a.digest === b.digest &&
    a.token === b.token);
