/** Decides the operations on one object in the fastest way that works for them. */
import type { CompiledObject, Model, Pace } from "../models/model.ts";
import type { Operation } from "../types.ts";
import type { Budget } from "./budget.ts";
import { type Call, callsOf, type Decision, type Invalid } from "./call.ts";
import { decideQueueOrder } from "./queue-order.ts";
import { search } from "./search.ts";
import { decideAppendChains } from "./append-chains.ts";
import { decideUniqueWrites } from "./unique-writes.ts";

/** Operations on one object, or on a part of it, and what the model made of them. */
export interface Problem {
  /** In the order of invocation, without failed ones. */
  readonly operations: readonly Operation[];
  readonly compiled: CompiledObject;
  readonly calls: readonly Call[];
}

/** A problem that has no order. */
export type Violation = Problem & Invalid;

export function problemOf(model: Model, operations: readonly Operation[], pace: Pace): Problem {
  pace(1 + operations.length);
  const compiled = model.compile(operations, pace);
  return { operations, compiled, calls: callsOf(operations, compiled) };
}

/** A search may visit `states` beyond the few for each call that it needs even when it never goes back. */
export function decide({ calls, compiled }: Problem, budget: Budget, states: number): Decision {
  return (
    decideWithoutSearch(calls, compiled, budget.pace) ??
    search(calls, compiled, budget, states + 4 * calls.length)
  );
}

function decideWithoutSearch(
  calls: readonly Call[],
  { initial, queued }: CompiledObject,
  pace: Pace,
): Decision | null {
  const action = calls[0]?.action;
  if (action === undefined) return { verdict: "valid" };
  if (action.register !== undefined) return decideUniqueWrites(calls, initial, pace);
  if (action.text !== undefined) return decideAppendChains(calls, initial, pace);
  return queued === undefined ? null : decideQueueOrder(calls, queued, pace);
}

/** The first part of the object that has no order. Otherwise "unknown" if some part could not be decided. */
export function decideParts(
  model: Model,
  parts: Iterable<readonly Operation[]>,
  budget: Budget,
  states: number,
): Violation | "valid" | "unknown" {
  let verdict: "valid" | "unknown" = "valid";
  for (const part of parts) {
    const problem = problemOf(model, part, budget.pace);
    const decision = decide(problem, budget, states);
    if (decision.verdict === "invalid") return { ...problem, ...decision };
    if (decision.verdict === "unknown") verdict = "unknown";
  }
  return verdict;
}
