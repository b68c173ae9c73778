/**
 * Alternatives: the other answers of a counter-example that may be the wrong one.
 *
 * The blame falls on the first answer that no order gets past. But an earlier answer may have been wrong and still
 * possible, and then a right answer reveals it. So an answer is cleared only if a contradiction remains without it.
 */
import type { Model } from "../models/model.ts";
import type { History, Operation } from "../types.ts";
import { type Budget, inTime } from "./budget.ts";
import { decideKept, endOf, judgedAmong } from "./counter-example.ts";
import type { Problem } from "./decide.ts";

/** The search states for one answer. If it needs more, it is not cleared. */
const states = 2000;

/** `shown` are the operations of the counter-example. */
export function findAlternatives(
  model: Model,
  whole: Problem,
  shown: History,
  blamedId: number,
  budget: Budget,
): readonly Operation[] {
  const end = endOf(shown);
  const shownIds = new Set(shown.map(({ id }) => id));
  const isCleared = ({ id }: Operation): boolean => {
    const isRead = whole.calls.some(({ operation, action }) => operation.id === id && action.isRead);
    // A stale node repeats its answer, so further reads do not clear a read.
    const kept = whole.calls
      .filter(({ operation, action }) => !(isRead && action.isRead) || shownIds.has(operation.id))
      .map(({ operation }) => operation)
      .filter((other) => other.id !== id && other.returned <= end);
    return inTime(() => decideKept(model, whole, kept, budget, { states })) === "invalid";
  };
  return judgedAmong(model, shown).filter(
    (operation) => operation.id !== blamedId && operation.access !== "write" && !isCleared(operation),
  );
}
