/**
 * Alternatives: the other answers of a counter-example that may be the wrong one.
 *
 * The blame falls on the first answer that no order gets past. But an earlier answer may have been wrong and still
 * possible, and then a right answer reveals it. So an answer is cleared only if a contradiction remains without it.
 */
import type { Model } from "../models/model.ts";
import type { History, Operation } from "../types.ts";
import { type Budget, inTime } from "./budget.ts";
import type { Decision } from "./call.ts";
import { decideKept, endOf, judgedAmong } from "./counter-example.ts";
import type { Problem } from "./decide.ts";

/** The search states for one answer. If it needs more, it is not cleared. */
const states = 2000;

/** Maximum number of refusals that are tried. */
const refusalsMax = 10;

/** An answer that says that nothing was changed, to a request for a change. */
const isRefusal = ({ f, outcome, output }: Operation): boolean =>
  outcome === "ok" && ((f === "cas" && output === false) || (f === "dequeue" && output === null));

/** Decides the `kept` operations without the answer of `doubted`, which may then have taken effect. */
function decideWithout(
  doubted: Operation,
  kept: History,
  model: Model,
  whole: Problem,
  budget: Budget,
): Decision["verdict"] | "late" {
  const isOther = ({ id }: Operation) => id !== doubted.id;
  const others = { ...whole, calls: whole.calls.filter(({ operation }) => isOther(operation)) };
  const added: Operation = { ...doubted, outcome: "unknown", output: null };
  return inTime(() => decideKept(model, others, kept.filter(isOther), budget, { states, added }));
}

/** Refusals outside the counter-example whose effect would explain all answers up to its end. */
export function findFalseRefusals(
  model: Model,
  whole: Problem,
  shown: History,
  budget: Budget,
): readonly Operation[] {
  const end = endOf(shown);
  const kept = whole.operations.filter(({ returned }) => returned <= end);
  return whole.operations
    .filter((operation) => isRefusal(operation) && operation.invoked < end && !shown.includes(operation))
    .slice(-refusalsMax)
    .filter((refusal) => decideWithout(refusal, kept, model, whole, budget) === "valid");
}

/**
 * Whether another answer to a user's write would explain the `kept` operations. The write keeps its effect: that an
 * acknowledged write is lost does not make its answer wrong.
 */
function fitsWithOtherAnswer(
  write: Operation,
  kept: History,
  model: Model,
  whole: Problem,
  budget: Budget,
): boolean {
  const unanswered = (each: Operation): Operation =>
    each.id === write.id ? { ...each, outcome: "unknown" } : each;
  const lenient: Model = {
    ...model,
    compile: (operations, ...rest) => model.compile(operations.map(unanswered), ...rest),
  };
  return inTime(() => decideKept(lenient, whole, kept, budget, { states })) === "valid";
}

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
  const isCleared = (doubted: Operation): boolean => {
    const isRead = whole.calls.some(({ operation, action }) => operation.id === doubted.id && action.isRead);
    // A stale node repeats its answer, so further reads do not clear a read.
    const kept = whole.calls
      .filter(({ operation, action }) => !(isRead && action.isRead) || shownIds.has(operation.id))
      .map(({ operation }) => operation)
      .filter(({ returned }) => returned <= end);
    if (doubted.access === "write") return !fitsWithOtherAnswer(doubted, kept, model, whole, budget);
    return decideWithout(doubted, kept, model, whole, budget) === "invalid";
  };
  return judgedAmong(model, shown).filter((operation) => operation.id !== blamedId && !isCleared(operation));
}
