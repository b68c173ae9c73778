/**
 * Alternatives: the other answers of a counter-example that may be the wrong one.
 *
 * The blame falls on the first answer that no order gets past. But an earlier answer may have been wrong and still
 * possible, and then a right answer reveals it. So an answer is cleared only if a contradiction remains without it.
 */
import type { Action, Model } from "../models/model.ts";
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

/** Maximum number of other answers to one write that are tried. */
const answersMax = 8;

/**
 * Another answer to a user's write, as JSON, which would explain all answers up to the end of `shown`. The write keeps
 * its effect: that an acknowledged write is lost does not make its answer wrong.
 */
export function findOtherAnswer(
  write: Operation,
  model: Model,
  whole: Problem,
  shown: History,
  budget: Budget,
): string | undefined {
  const end = endOf(shown);
  const kept = whole.operations.filter(({ returned }) => returned <= end);
  const unanswered = model.compile([{ ...write, outcome: "unknown" }], () => {}).actions[0]!;
  const fits = (isAllowed: (answer: string | undefined) => boolean): boolean => {
    const answering: Action = {
      ...unanswered,
      effect: `another answer to ${unanswered.effect}`,
      apply: (state) => (isAllowed(unanswered.expected?.(state)) ? unanswered.apply(state) : null),
    };
    const compile: Model["compile"] = (operations, ...rest) => {
      const { actions, ...compiled } = model.compile(operations, ...rest);
      const changed = actions.map((action, index) =>
        operations[index]!.id === write.id ? answering : action,
      );
      return { ...compiled, actions: changed };
    };
    return inTime(() => decideKept({ ...model, compile }, whole, kept, budget, { states })) === "valid";
  };
  const possible = new Set<string | undefined>();
  const allowAny = (answer: string | undefined) => {
    possible.add(answer);
    return true;
  };
  if (!fits(allowAny)) return undefined;
  // The search has ended with the answer that fits, or soon after it.
  return [...possible].slice(-answersMax).findLast((answer) => fits((other) => other === answer));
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
    if (doubted.access === "write")
      return findOtherAnswer(doubted, model, whole, shown, budget) === undefined;
    const isRead = whole.calls.some(({ operation, action }) => operation.id === doubted.id && action.isRead);
    // A stale node repeats its answer, so further reads do not clear a read.
    const kept = whole.calls
      .filter(({ operation, action }) => !(isRead && action.isRead) || shownIds.has(operation.id))
      .map(({ operation }) => operation)
      .filter(({ returned }) => returned <= end);
    return decideWithout(doubted, kept, model, whole, budget) === "invalid";
  };
  return judgedAmong(model, shown).filter((operation) => operation.id !== blamedId && !isCleared(operation));
}
