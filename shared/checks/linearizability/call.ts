/** The operations on one object as the ways of deciding see them, and what those answer. */
import type { Action, CompiledObject } from "../models/model.ts";
import type { Operation } from "../types.ts";

/** An operation that took effect between the two times. If it is optional, it may also never have. */
export interface Call {
  readonly operation: Operation;
  readonly action: Action;
  readonly invoked: number;
  readonly returned: number;
  readonly isOptional: boolean;
}

/** The end of one of the longest orders that a search has found. */
export interface DeadEnd {
  /** The last few calls of the order, and the state after them. */
  readonly last: readonly number[];
  readonly state: string;
  /** The call whose return no order gets past. */
  readonly stuck: number;
}

/** `witness`: indices of calls that are invalid even without all others. It is not the smallest such set. */
export interface Invalid {
  readonly verdict: "invalid";
  readonly witness: readonly number[];
  readonly deadEnd?: DeadEnd;
}

export type Decision = { readonly verdict: "valid" | "unknown" } | Invalid;

export const invalid = (...calls: readonly (number | null)[]): Invalid => ({
  verdict: "invalid",
  witness: [...new Set(calls)].filter((index) => index !== null).sort((a, b) => a - b),
});

/** `operations` are in the order of invocation, without failed ones. `actions` were compiled from them. */
export function callsOf(operations: readonly Operation[], { actions }: CompiledObject): readonly Call[] {
  const calls: Call[] = [];
  for (let index = 0; index < operations.length; index++) {
    const action = actions[index];
    if (!action) continue;
    const operation = operations[index]!;
    const { invoked, returned, outcome } = operation;
    calls.push({ operation, action, invoked, returned, isOptional: outcome !== "ok" });
  }
  return calls;
}

/** The indices of the calls that have ended, in the order of their returns. */
export function inOrderOfReturn(calls: readonly Call[]): readonly number[] {
  const indices: number[] = [];
  // Few calls overtake each other, and a sort that moves each one back is fastest then.
  let moves = 0;
  for (let index = 0; index < calls.length; index++) {
    const { returned } = calls[index]!;
    if (returned === Number.POSITIVE_INFINITY) continue;
    let at = indices.length;
    for (; moves < 16 * calls.length && at > 0 && calls[indices[at - 1]!]!.returned > returned; at--, moves++)
      indices[at] = indices[at - 1]!;
    indices[at] = index;
  }
  return moves < 16 * calls.length
    ? indices
    : indices.sort((a, b) => calls[a]!.returned - calls[b]!.returned);
}

/** Goes through the invocations and returns in the order in which they happened, up to the first finding. */
export function sweep<Finding>(
  calls: readonly Call[],
  onInvocation: (call: Call, index: number) => void,
  onReturn: (call: Call, index: number) => Finding | null,
): Finding | null {
  let begun = 0;
  for (const index of inOrderOfReturn(calls)) {
    const call = calls[index]!;
    for (; begun < calls.length && calls[begun]!.invoked <= call.returned; begun++)
      onInvocation(calls[begun]!, begun);
    const found = onReturn(call, index);
    if (found !== null) return found;
  }
  return null;
}
