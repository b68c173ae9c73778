/**
 * Backpressure on clients: complete bodies that wait for room in the heap (./in-flight), first come, first served.
 *
 * They are not parsed yet, so they lie outside the heap. That turns a peak, such as a snapshot under load, into latency
 * instead of refusals. Room also appears without any response, for example when a replica catches up, so it is polled.
 */
const pollMs = 10;
const waitMsMax = 10_000;

interface Waiting {
  readonly length: number;
  readonly until: number;
  readonly resolve: (fits: boolean) => void;
}

/** The most that a request takes once it is parsed: two bytes for each character, and the waste in their page. */
export const parsedBytesMax = (length: number): number => 4_096 + 3 * length;

export class WaitingBodies {
  readonly bytesMax: number;
  readonly #freeBytes: () => number;
  readonly #queue: Waiting[] = [];
  #bytes = 0;

  constructor(bytesMax: number, freeBytes: () => number) {
    this.bytesMax = bytesMax;
    this.#freeBytes = freeBytes;
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0;
  }

  /** Resolves with true when the body fits, and with false after too long. Returns undefined when the queue is full. */
  add(length: number): Promise<boolean> | undefined {
    if (this.#bytes + length > this.bytesMax) return undefined;
    if (this.isEmpty) setTimeout(this.#poll, pollMs);
    this.#bytes += length;
    return new Promise((resolve) =>
      this.#queue.push({ length, until: performance.now() + waitMsMax, resolve }),
    );
  }

  readonly #poll = (): void => {
    const now = performance.now();
    let freeBytes = this.#freeBytes();
    let count = 0;
    for (const { length, until, resolve } of this.#queue) {
      freeBytes -= parsedBytesMax(length);
      if (freeBytes < 0 && now < until) break;
      this.#bytes -= length;
      count += 1;
      resolve(freeBytes >= 0);
    }
    this.#queue.splice(0, count);
    if (!this.isEmpty) setTimeout(this.#poll, pollMs);
  };
}
