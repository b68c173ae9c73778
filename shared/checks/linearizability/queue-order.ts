/**
 * The fast way for a queue into which no value was put twice and that was never found empty.
 *
 * Such a history has an order exactly when every value that was taken out had been put in, was taken out only once, and
 * no two values left in the wrong order. The order of a and b is wrong when a was put in before b, but b was taken out
 * before a, or a was never taken out. Time is O(n log n), whatever the concurrency. Source: Henzinger, Sezgin and
 * Vafeiadis 2013, "Aspect-Oriented Linearizability Proofs" (the violations fresh, repeat and order).
 *
 * A dequeue without an answer may have taken any value that no other dequeue got. First all these values are assumed to
 * leave with the first such dequeue: if there is no order even then, the history is invalid. Then each value is given
 * its own dequeue: if there is an order then, the history is valid. Otherwise this way cannot decide.
 */
import { type Call, type Decision, invalid } from "./search.ts";

interface Element {
  readonly enqueue: number;
  /** Index of the dequeue that got the element. Null when none is known. */
  dequeue: number | null;
  /** `from`: the earliest time at which the element may leave. `until`: the latest time at which it has left. */
  from: number;
  until: number;
}

const never = Number.POSITIVE_INFINITY;

/** `calls` are in the order of invocation. Returns null when this way cannot decide. */
export function decideQueueOrder(calls: readonly Call[]): Decision | null {
  const elements = new Map<string, Element>();
  for (let index = 0; index < calls.length; index++) {
    const { queue } = calls[index]!.action;
    if (queue === undefined) return null;
    if (queue.kind !== "enqueue") continue;
    if (elements.has(queue.value)) return null;
    elements.set(queue.value, { enqueue: index, dequeue: null, from: never, until: never });
  }
  /** Invocation times of the dequeues without an answer, in their order. */
  const anything: number[] = [];
  for (let index = 0; index < calls.length; index++) {
    const { action, invoked, returned } = calls[index]!;
    if (action.queue!.kind === "anything") anything.push(invoked);
    if (action.queue!.kind !== "dequeue") continue;
    const element = elements.get(action.queue!.value);
    if (element === undefined) return invalid(index);
    if (element.dequeue !== null) return invalid(element.enqueue, element.dequeue, index);
    if (returned < calls[element.enqueue]!.invoked) return invalid(element.enqueue, index);
    element.dequeue = index;
    element.from = invoked;
    element.until = returned;
  }
  const all = [...elements.values()];
  const left = all.filter(({ dequeue }) => dequeue === null);
  for (const element of left) element.from = anything[0] ?? never;
  const conflict = conflictAmong(all, calls);
  if (conflict !== null) return conflict;
  left.forEach((element, index) => (element.from = anything[index] ?? never));
  return conflictAmong(all, calls) === null ? { verdict: "valid" } : null;
}

/**
 * Compares each element, in the order in which the enqueues began, with one element that was put in before it: the one
 * that leaves last.
 */
function conflictAmong(elements: readonly Element[], calls: readonly Call[]): Decision | null {
  const byReturn = [...elements].sort((a, b) => calls[a.enqueue]!.returned - calls[b.enqueue]!.returned);
  let returned = 0;
  let last: Element | null = null;
  for (const element of elements) {
    const { invoked } = calls[element.enqueue]!;
    while (returned < byReturn.length && calls[byReturn[returned]!.enqueue]!.returned < invoked) {
      const before = byReturn[returned++]!;
      if (last === null || before.from > last.from) last = before;
    }
    if (last !== null && last.from > element.until) {
      return invalid(last.enqueue, last.dequeue, element.enqueue, element.dequeue);
    }
  }
  return null;
}
