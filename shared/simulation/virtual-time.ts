/**
 * Virtual time. The time jumps from one scheduled event to the next.
 *
 * Time is counted in whole microseconds from a fixed epoch, so it is exact on every machine. Events at the same
 * microsecond happen in the order in which they were scheduled.
 *
 * Most waiting events are time-outs, which are scheduled in the order of their times. They wait in a queue, and only the
 * others in a heap, so that the heap stays small.
 */
import type { TimeMs } from "../ids.ts";

/** 1 January 2000, 00:00 UTC. */
export const epochMs: TimeMs = 946_684_800_000;
const epochUs = epochMs * 1_000;

/** A scheduled event. */
interface Timed {
  readonly at: number;
  readonly order: number;
  readonly action: () => void;
  /** The event behind it in the queue. */
  next: Timed | null;
}

const isBefore = (a: Timed, b: Timed) => a.at < b.at || (a.at === b.at && a.order < b.order);

export class VirtualTime {
  /** Microseconds since the epoch. */
  us = 0;
  /** The same time as nodes see it: milliseconds since 1970, with fractions. */
  now: TimeMs = epochMs;
  readonly #heap: Timed[] = [];
  #head: Timed | null = null;
  #tail: Timed | null = null;
  #order = 0;

  /** The time of the next event; Infinity when there is none. */
  get nextUs(): number {
    return this.#first()?.at ?? Infinity;
  }

  /** If `us` is in the past, the event is scheduled for now. */
  at(us: number, action: () => void): void {
    const timed: Timed = { at: Math.max(us, this.us), order: (this.#order += 1), action, next: null };
    if (this.#head === null) this.#head = this.#tail = timed;
    else if (timed.at >= this.#tail!.at) this.#tail = this.#tail!.next = timed;
    else this.#push(timed);
  }

  after(us: number, action: () => void): void {
    this.at(this.us + us, action);
  }

  /** Jumps to the next event and runs it. Returns false when there is none up to and including `limitUs`. */
  next(limitUs: number): boolean {
    const first = this.#first();
    if (first === null || first.at > limitUs) return false;
    if (first === this.#head) this.#head = first.next;
    else this.#pop();
    if (first.at !== this.us) this.#goTo(first.at);
    first.action();
    return true;
  }

  /** Sets the time to `us`. No event may be due before that. */
  rest(us: number): void {
    if (us > this.nextUs) throw new RangeError(`something is due at ${this.nextUs} µs, before ${us} µs`);
    if (us > this.us) this.#goTo(us);
  }

  /** The queue is never empty before the heap, because its tail is the latest of all events. */
  #first(): Timed | null {
    const heap = this.#heap;
    return heap.length > 0 && isBefore(heap[0]!, this.#head!) ? heap[0]! : this.#head;
  }

  #goTo(us: number): void {
    this.us = us;
    this.now = (epochUs + us) / 1_000;
  }

  #push(timed: Timed): void {
    const heap = this.#heap;
    let place = heap.length;
    heap.push(timed);
    while (place > 0) {
      const parent = (place - 1) >> 1;
      const other = heap[parent]!;
      if (!isBefore(timed, other)) break;
      heap[place] = other;
      place = parent;
    }
    heap[place] = timed;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop()!;
    const size = heap.length;
    if (size === 0) return;
    let place = 0;
    for (;;) {
      let child = 2 * place + 1;
      if (child >= size) break;
      if (child + 1 < size && isBefore(heap[child + 1]!, heap[child]!)) child += 1;
      const other = heap[child]!;
      if (!isBefore(other, last)) break;
      heap[place] = other;
      place = child;
    }
    heap[place] = last;
  }
}

/** The first microsecond at or after `ms`. */
export function usOf(ms: TimeMs): number {
  let us = Math.ceil(ms * 1_000) - epochUs;
  while ((epochUs + us - 1) / 1_000 >= ms) us -= 1;
  while ((epochUs + us) / 1_000 < ms) us += 1;
  return us;
}
