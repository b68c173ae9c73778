/**
 * Finds operations that were recorded as failed although their effect was seen.
 *
 * The most common mistake of a recorder is to call a time-out a failure. The history is then rightly invalid, but the
 * cause is an operation that cannot be in the counter-example, because it is recorded as never having happened. So each
 * failed operation is tried: would it explain the answers if it had taken effect?
 */
import { type Model, placeOf } from "../models/model.ts";
import type { Operation } from "../types.ts";
import { Budget } from "./budget.ts";
import { decide } from "./decide.ts";
import { nameOf } from "./explain.ts";

const triedMax = 1000;
const namedMax = 3;
const statesPerTry = 2000;

/**
 * One sentence for each such operation. `kept` are the operations that cannot be explained, and `failed` are the failed
 * operations on the same object.
 */
export function failuresSeen(
  model: Model,
  kept: readonly Operation[],
  failed: readonly Operation[],
): readonly string[] {
  const end = Math.max(...kept.map(({ returned }) => returned));
  const budget = new Budget({ states: triedMax * statesPerTry, isTimeUp: () => false });
  const explains = (failure: Operation) => {
    const happened: Operation = { ...failure, outcome: "unknown", returned: Number.POSITIVE_INFINITY };
    const operations = [...kept, happened].sort((a, b) => a.invoked - b.invoked);
    return decide(operations, model.compile(operations), budget.part(statesPerTry)).verdict === "valid";
  };
  return failed
    .filter(({ invoked }) => invoked < end)
    .slice(-triedMax)
    .filter(explains)
    .slice(-namedMax)
    .map(
      (failure) =>
        `The ${nameOf(failure)} (${placeOf(failure)}) was recorded as failed, and yet its effect is seen: if it only got no answer in time, record it as info.`,
    );
}
