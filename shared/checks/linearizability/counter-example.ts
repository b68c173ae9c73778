/**
 * Finds the smallest part of a history that cannot be explained.
 *
 * Removing operations from a history can break it in a trivial way: without the write, the read that saw it has no
 * explanation. So an operation is not removed but forgotten: it may or may not have taken effect between its invocation
 * and its return, and its answer is not known. If the rest is still impossible, it is impossible whatever the forgotten
 * operations did. They keep their times, because otherwise every earlier write of a value would be needed to show that
 * a read of it is wrong.
 *
 * Forgetting more only allows more, so the property is monotone. QuickXplain then finds a set from which nothing more
 * can be forgotten, in about k log(n/k) checks for k operations of n. The operations whose effect is visible in the
 * answers of that set are added to it.
 *
 * Source: Junker 2004, "QuickXplain: Preferred Explanations and Relaxations for Over-Constrained Problems".
 */
import { lowerBound } from "../../trace/event-log.ts";
import { type Model, type Pace, workOn } from "../models/model.ts";
import type { Operation } from "../types.ts";
import { isList } from "../value.ts";
import { type Budget, inTime } from "./budget.ts";
import type { Decision } from "./call.ts";
import { decide, decideParts, type Problem, problemOf, type Violation } from "./decide.ts";
import { operationsMax } from "./order.ts";

/** The search states for one question. An operation whose question needs more counts as "cannot be forgotten". */
const statesPerCheck = 20_000;
/** The same limit for questions about the whole object, when the violation was found on a part of it. */
const statesPerCheckOfWhole = 2000;

/** If an answer shows more operations than this, they are not added to the example. */
const sourcesMax = 3;

export interface Example {
  readonly operations: readonly Operation[];
  /** The whole object, or the part of it in which these operations were found. */
  readonly part: Problem;
  /** The first of them whose return no order gets past, as far as that is known. */
  readonly guilty: Operation;
  /** False when some answers show more operations than this example holds, because they would have been too many. */
  readonly isWhole: boolean;
}

export interface Smallest {
  /** Null when no short example was found. */
  readonly example: Example | null;
  /** What ran out, so that perhaps more operations could be forgotten. */
  readonly shortage: "states" | "time" | null;
}

/** The last return among the answered operations. */
export const endOf = (operations: readonly Operation[]): number =>
  operations.reduce(
    (last, { outcome, returned }) => (outcome === "ok" ? Math.max(last, returned) : last),
    Number.NEGATIVE_INFINITY,
  );

/**
 * Decides the problem with all but the `kept` operations forgotten. `added` is a further optional operation. What began
 * after the kept ones had ended, and what changed nothing, cannot help and is left out.
 */
export function decideKept(
  model: Model,
  { calls, operations }: Problem,
  kept: readonly Operation[],
  budget: Budget,
  { states = statesPerCheck, added }: { readonly states?: number; readonly added?: Operation } = {},
): Decision["verdict"] {
  if (budget.left === 0) return "unknown";
  const ids = new Set(kept.map(({ id }) => id));
  const end = endOf(kept);
  const mixed: Operation[] = [];
  for (const { operation, action } of calls) {
    budget.pace(1);
    if (operation.invoked > end) break;
    if (ids.has(operation.id)) mixed.push(operation);
    else if (!action.isRead) mixed.push({ ...operation, outcome: "unknown", output: null });
  }
  if (added !== undefined)
    mixed.splice(
      lowerBound(mixed, ({ invoked }) => invoked < added.invoked),
      0,
      added,
    );
  // Without this, only the time would limit the number of questions that need no search.
  budget.spend(operations.length >>> 2);
  return decide(problemOf(model, mixed, budget.pace), budget, states).verdict;
}

/** `model.shownBy`, which may have to go through a long answer for each writer. */
export function pacedShownBy(
  model: Model,
  reader: Operation,
  pace: Pace,
): (writer: Operation) => string | null {
  const { output } = reader;
  pace(isList(output) ? output.length : 1);
  const shownOf = model.shownBy(reader);
  return (writer) => {
    pace(typeof output === "string" ? workOn(output) : 1);
    return shownOf(writer);
  };
}

/**
 * The fewest operations that are invalid whatever the other operations of the object (`whole`) did. Forgetting any of
 * them makes the rest possible, or removes the source of another operation's answer.
 */
export function smallestInvalid(model: Model, whole: Problem, found: Violation, budget: Budget): Smallest {
  const shrinking = new Shrinking(model, whole, budget);
  const isLate = inTime(() => shrinking.run(found)) === "late";
  const { best, isWhole, isMinimal, part } = shrinking;
  const ids = new Set(best?.map(({ id }) => id));
  const operations = whole.operations.filter(({ id }) => ids.has(id));
  return {
    example: best && { operations, part, guilty: shrinking.guilty ?? lastJudged(model, best), isWhole },
    shortage: isLate ? "time" : isMinimal ? null : "states",
  };
}

/** The operations whose answers can be wrong. A plain write is possible in every state. */
export function judgedAmong(model: Model, operations: readonly Operation[]): readonly Operation[] {
  const { actions } = model.compile(operations, () => {}, true);
  return operations.filter(({ f, outcome }, index) => {
    if (outcome !== "ok") return false;
    const action = actions[index]!;
    return model.isOpaque || action.isRead || action.needs !== undefined || f === "dequeue";
  });
}

/** The last to return of the operations whose answers can be wrong, or else of all answered ones. */
export function lastJudged(model: Model, operations: readonly Operation[]): Operation {
  const judged = judgedAmong(model, operations);
  const candidates = judged.length > 0 ? judged : operations.filter(({ outcome }) => outcome === "ok");
  return candidates.toSorted((a, b) => a.returned - b.returned).at(-1)!;
}

class Shrinking {
  /** The best short example so far. */
  best: readonly Operation[] | null = null;
  isWhole = false;
  isMinimal = true;
  guilty: Operation | null = null;
  readonly #model: Model;
  readonly #whole: Problem;
  readonly #budget: Budget;
  /** The whole object, or the part of it that has the violation. */
  #problem: Problem;
  #necessaryCount = 0;

  constructor(model: Model, whole: Problem, budget: Budget) {
    this.#model = model;
    this.#whole = this.#problem = whole;
    this.#budget = budget;
  }

  run(found: Violation): void {
    const violation = this.#narrowed(found);
    this.#problem = violation;
    const suspects = this.#suspects(violation.witness.map((index) => violation.calls[index]!.operation));
    const core = suspects && this.#necessary([], false, suspects);
    if (core === null || core.length > operationsMax) return;
    this.best = core;
    const { sources, isWhole } = this.#sourcesOf(core);
    const fits = core.length + sources.length <= operationsMax;
    this.best = fits ? [...core, ...sources] : core;
    this.isWhole = isWhole && fits;
    if (sources.length > 0 || this.#isOfPart) this.#dropSuperfluous();
    this.guilty = this.#firstWrong(this.best);
  }

  get part(): Problem {
    return this.#problem;
  }

  /** A source may return after the answer that it explains, so the last return need not be the wrong one. */
  #firstWrong(kept: readonly Operation[]): Operation {
    const last = lastJudged(this.#model, kept);
    const earlier = kept.filter(({ returned }) => returned < last.returned);
    const isEnough =
      earlier.length > 0 && decideKept(this.#model, this.#problem, earlier, this.#budget) === "invalid";
    return isEnough ? this.#firstWrong(earlier) : last;
  }

  get #isOfPart(): boolean {
    return this.#problem.operations !== this.#whole.operations;
  }

  /** A violation in a part is quicker to shrink, and easier to understand. */
  #narrowed(found: Violation): Violation {
    if (found.operations !== this.#whole.operations || this.#model.parts === undefined) return found;
    const { parts } = this.#model.parts(found.operations, this.#budget.pace);
    const ofPart = decideParts(this.#model, parts, this.#budget, statesPerCheck);
    return typeof ofPart === "object" ? ofPart : found;
  }

  #isInvalid(kept: readonly Operation[]): boolean {
    const verdict = decideKept(this.#model, this.#problem, kept, this.#budget);
    if (verdict === "unknown") this.isMinimal = false;
    const isBetter = kept.length <= (this.best?.length ?? operationsMax);
    if (verdict === "invalid" && isBetter) this.best = kept;
    return verdict === "invalid";
  }

  /** Operations that are invalid together. Most causes lie near the end of the witness, so its end is tried first. */
  #suspects(witness: readonly Operation[]): readonly Operation[] | null {
    const byReturn = witness
      .filter(({ outcome }) => outcome === "ok")
      .sort((a, b) => a.returned - b.returned);
    for (let count = 16; ; count *= 8) {
      const last = byReturn.slice(-count).sort((a, b) => a.invoked - b.invoked);
      if (this.#isInvalid(last)) return last;
      if (count >= byReturn.length) break;
    }
    const all = this.#problem.operations.filter(({ outcome }) => outcome === "ok");
    return all.length > byReturn.length && this.#isInvalid(all) ? all : null;
  }

  /**
   * The operations of `among` that must be kept besides `background`. Without them `background` is not enough. `isNew`:
   * `background` has grown, so it must be checked again. It stops shrinking once the result is sure to be too long.
   */
  #necessary(
    background: readonly Operation[],
    isNew: boolean,
    among: readonly Operation[],
  ): readonly Operation[] {
    if (this.#necessaryCount > operationsMax) return among;
    if (isNew && this.#isInvalid(background)) return [];
    if (among.length === 1) {
      this.#necessaryCount++;
      return among;
    }
    const first = among.slice(0, among.length >>> 1);
    const second = among.slice(among.length >>> 1);
    const ofSecond = this.#necessary([...background, ...first], first.length > 0, second);
    const ofFirst = this.#necessary([...background, ...ofSecond], ofSecond.length > 0, first);
    return [...ofFirst, ...ofSecond];
  }

  /**
   * The other operations whose effect is visible in the answers of `core`, if they are few. The proof does not need
   * them, but readers do not understand that a value vanished if they have not seen it being written. If several
   * operations wrote the same value, the one that returns last is used.
   */
  #sourcesOf(core: readonly Operation[]): {
    readonly sources: readonly Operation[];
    readonly isWhole: boolean;
  } {
    const readers = [...core];
    const shown = new Set(core);
    const end = endOf(core);
    let isWhole = true;
    for (const reader of readers) {
      const shownOf = pacedShownBy(this.#model, reader, this.#budget.pace);
      const byValue = new Map<string, Operation>();
      for (const writer of this.#problem.operations) {
        if (writer.invoked > Math.min(reader.returned, end) || byValue.size > sourcesMax) break;
        const value = writer === reader ? null : shownOf(writer);
        if (value === null) continue;
        const known = byValue.get(value);
        if (
          known === undefined ||
          core.includes(writer) ||
          (!core.includes(known) && writer.returned >= known.returned)
        )
          byValue.set(value, writer);
      }
      isWhole &&= byValue.size <= sourcesMax;
      for (const source of byValue.size <= sourcesMax ? byValue.values() : []) {
        // A compare-and-set without an answer is a source only after the write of the value that it expects.
        if (!shown.has(source) && source.outcome !== "ok" && core.includes(reader)) readers.push(source);
        shown.add(source);
      }
    }
    return { sources: [...shown].slice(core.length), isWhole };
  }

  /**
   * Drops operations that are not needed any more now that the sources are included. Without them, their own sources
   * may not be needed either. Fewer may also be enough in the whole object, because a part of it shows less.
   */
  #dropSuperfluous(): void {
    const isEnough = (fewer: readonly Operation[]) =>
      this.#isInvalid(fewer) ||
      (this.#isOfPart &&
        decideKept(this.#model, this.#whole, fewer, this.#budget, { states: statesPerCheckOfWhole }) ===
          "invalid");
    for (let at = 0; at < this.best!.length; at++) {
      const dropped = this.best![at]!;
      const fewer = this.best!.toSpliced(at, 1);
      if (
        fewer.some((reader) => pacedShownBy(this.#model, reader, this.#budget.pace)(dropped) !== null) ||
        !isEnough(fewer)
      )
        continue;
      this.best = fewer;
      at = -1;
    }
  }
}
