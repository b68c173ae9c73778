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
import type { Pace } from "../models/model.ts";
import { type Call, type Decision, invalid } from "./call.ts";

interface Element {
  /** Index of the enqueue, and its times. Null for an element that is in the queue at first. */
  readonly enqueue: number | null;
  readonly invoked: number;
  readonly returned: number;
  /** Index of the dequeue that got the element. Null when none is known. */
  dequeue: number | null;
  /** `from`: the earliest time at which the element may leave. `until`: the latest time at which it has left. */
  from: number;
  until: number;
}

const never = Number.POSITIVE_INFINITY;

/** The elements by their values. Null when this way does not apply. */
function elementsOf(
  calls: readonly Call[],
  queued: readonly string[],
  pace: Pace,
): Map<string, Element> | null {
  const elements = new Map<string, Element>();
  const isNew = (value: string, enqueue: number | null, invoked: number, returned: number) =>
    !elements.has(value) &&
    elements.set(value, { enqueue, invoked, returned, dequeue: null, from: never, until: never });
  const start = (calls[0]?.invoked ?? 0) - queued.length;
  if (!queued.every((value, at) => isNew(value, null, start + at, start + at))) return null;
  for (let index = 0; index < calls.length; index++) {
    pace(1);
    const { action, invoked, returned } = calls[index]!;
    if (action.queue === undefined) return null;
    if (action.queue.kind === "enqueue" && !isNew(action.queue.value, index, invoked, returned)) return null;
  }
  return elements;
}

/**
 * `calls` are in the order of invocation, and `queued` are in the queue before them. Returns null when this way cannot
 * decide.
 */
export function decideQueueOrder(
  calls: readonly Call[],
  queued: readonly string[],
  pace: Pace,
): Decision | null {
  const elements = elementsOf(calls, queued, pace);
  if (elements === null) return null;
  /** The dequeues without an answer, in their order. */
  const anything: Call[] = [];
  for (let index = 0; index < calls.length; index++) {
    pace(1);
    const { action, invoked, returned } = calls[index]!;
    if (action.queue!.kind === "anything") anything.push(calls[index]!);
    if (action.queue!.kind !== "dequeue") continue;
    const element = elements.get(action.queue!.value);
    if (element === undefined) return invalid(index);
    if (element.dequeue !== null) return invalid(element.enqueue, element.dequeue, index);
    if (returned < element.invoked) return invalid(element.enqueue, index);
    element.dequeue = index;
    element.from = invoked;
    element.until = returned;
  }
  const all = [...elements.values()];
  const left = all.filter(({ dequeue }) => dequeue === null);
  for (const element of left) element.from = anything[0]?.invoked ?? never;
  const conflict = conflictAmong(all);
  if (conflict !== null) return conflict;
  // A dequeue that is known to have ended cannot wait for its value.
  if (anything.some(({ returned }) => returned !== never)) return null;
  left.forEach((element, index) => (element.from = anything[index]?.invoked ?? never));
  return conflictAmong(all) === null ? { verdict: "valid" } : null;
}

/**
 * Compares each element, in the order in which the enqueues began, with one element that was put in before it: the one
 * that leaves last.
 */
function conflictAmong(elements: readonly Element[]): Decision | null {
  const byReturn = [...elements].sort((a, b) => a.returned - b.returned);
  let returned = 0;
  let last: Element | null = null;
  for (const element of elements) {
    while (returned < byReturn.length && byReturn[returned]!.returned < element.invoked) {
      const before = byReturn[returned++]!;
      if (last === null || before.from > last.from) last = before;
    }
    if (last !== null && last.from > element.until) {
      return invalid(last.enqueue, last.dequeue, element.enqueue, element.dequeue);
    }
  }
  return null;
}
