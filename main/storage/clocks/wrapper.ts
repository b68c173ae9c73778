/**
 * The common part of all wrappers around stores: each call gets something around it, and everything else is passed on.
 *
 * A store may answer at once or later, and a wrapper must do the same. If a save that is done when the call returns
 * became one that is done some time later, a caller that relies on it would let data out too early.
 */
import type { NodeId } from "../../../shared/ids.ts";
import type { VectorClockStore } from "./vector-clock-store.ts";

export const storeOperations = ["save", "load", "has", "delete"] as const;
export type StoreOperation = (typeof storeOperations)[number];

interface StoreCall {
  readonly operation: StoreOperation;
  readonly node: NodeId;
}

type Answer<Result> = Result | Promise<Result>;

export type Around = <Result>(call: StoreCall, action: () => Answer<Result>) => Answer<Result>;

export function around(store: VectorClockStore, wrap: Around): VectorClockStore {
  return {
    save: (node, clock) => wrap<void>({ operation: "save", node }, () => store.save(node, clock)),
    load: (node) => wrap({ operation: "load", node }, () => store.load(node)),
    has: (node) => wrap({ operation: "has", node }, () => store.has(node)),
    delete: (node) => wrap<void>({ operation: "delete", node }, () => store.delete(node)),
    close: () => store.close(),
  };
}

/** Runs the action, and calls `ended` when it is over: with null, or with what was thrown. */
export function observe<Result>(
  action: () => Answer<Result>,
  ended: (failure: { readonly error: unknown } | null) => void,
): Answer<Result> {
  let answer: Answer<Result>;
  try {
    answer = action();
  } catch (error) {
    ended({ error });
    throw error;
  }
  if (answer instanceof Promise) return observeLater(answer, ended);
  ended(null);
  return answer;
}

async function observeLater<Result>(
  answer: Promise<Result>,
  ended: (failure: { readonly error: unknown } | null) => void,
): Promise<Result> {
  const result = await answer.catch((error: unknown) => {
    ended({ error });
    throw error;
  });
  ended(null);
  return result;
}
