/**
 * Finds operations that were recorded as failed although their effect was seen.
 *
 * The most common mistake of a recorder is to call a time-out a failure. The history is then rightly invalid, but the
 * cause is an operation that cannot be in the counter-example, because it is recorded as never having happened.
 *
 * Where values repeat, almost any failure would explain a wrong answer if it could take effect at any later time. So
 * that is allowed only for an answer that no other operation can explain. Otherwise the failure must explain all answers
 * up to the violation by taking effect before it returned.
 */
import { shortError } from "../describe.ts";
import { type Model, placeOf } from "../models/model.ts";
import type { Operation } from "../types.ts";
import type { Budget } from "./budget.ts";
import { decideKept, endOf, pacedShownBy } from "./counter-example.ts";
import type { Problem } from "./decide.ts";
import { nameOf } from "./explain.ts";

const triedMax = 20;
const namedMax = 3;
const states = 2000;

interface SeenFailures {
  readonly failures: readonly Operation[];
  /** The summary of the verdict. */
  readonly summary: string;
  /** A sentence for each failure, and what its client was told. */
  readonly why: readonly string[];
}

/**
 * Null when there is no such operation. `shown` are the operations of the counter-example, and `failed` are the failed
 * operations on the same object.
 */
export function failuresSeen(
  model: Model,
  whole: Problem,
  shown: readonly Operation[],
  failed: readonly Operation[],
  budget: Budget,
): SeenFailures | null {
  const answered = shown.filter(({ outcome }) => outcome === "ok");
  const end = endOf(answered);
  const suspects = suspectsAmong(
    model,
    failed.filter(({ invoked }) => invoked < end),
    answered,
    budget,
  );
  if (suspects.length === 0) return null;
  const alone = answered.find((each) => decideKept(model, whole, [each], budget, { states }) === "invalid");
  const kept = alone ? [alone] : whole.operations.filter(({ returned }) => returned <= end);
  const explains = (failure: Operation) => {
    const added: Operation = {
      ...failure,
      outcome: "unknown",
      returned: alone ? Infinity : failure.returned,
    };
    return decideKept(model, whole, kept, budget, { states, added }) === "valid";
  };
  const but = alone ? "and yet its effect is seen" : "but its effect would explain these answers";
  const failures = suspects.filter(explains).slice(-namedMax);
  const last = failures.at(-1);
  if (last === undefined) return null;
  const why = failures.flatMap((failure) => [
    `The ${nameOf(failure)} (${placeOf(failure)}) was recorded as failed, ${but}: if it only got no answer in time, record it as info.`,
    ...(failure.reason === undefined ? [] : [failure.reason]),
  ]);
  const error = last.error === undefined ? "" : ` with error ${shortError(last.error)}`;
  const effect =
    alone && failures.length === 1
      ? "and yet its effect is seen"
      : "but later answers are as if it had taken effect";
  return { failures, why, summary: `Not linearizable: the ${nameOf(last)} failed${error}, ${effect}.` };
}

const lastOf = (some: readonly Operation[]) =>
  [...new Set(some)].sort((a, b) => a.invoked - b.invoked).slice(-triedMax);

/** The last failures that could have changed the object, and the last ones whose value is in an answer. */
function suspectsAmong(
  model: Model,
  failed: readonly Operation[],
  answered: readonly Operation[],
  { pace }: Budget,
): readonly Operation[] {
  const writes = failed.filter(({ f }) => f !== "read" && f !== "get" && f !== "contains");
  const seen = answered.flatMap((reader) => {
    const shownOf = pacedShownBy(model, reader, pace);
    return writes.filter((failure) => shownOf(failure) !== null);
  });
  return [...new Set([...lastOf(seen), ...lastOf(writes)])].sort((a, b) => a.invoked - b.invoked);
}
