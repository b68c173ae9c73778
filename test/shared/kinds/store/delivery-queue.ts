/**
 * Virtual time for the small test clusters, with everything that is under way. Deliveries of the same moment happen in
 * the order in which they were queued, and before the timers of that moment.
 */
import type { TimeMs } from "../../../../shared/ids.ts";

/** The timers of all nodes of a cluster. */
interface Timers {
  deadlines(): readonly (TimeMs | null)[];
  /** Ticks each node that is due. */
  tick(): void;
}

export class DeliveryQueue<Item> {
  now: TimeMs;
  /** Ordered by time. */
  #queue: { readonly at: TimeMs; readonly item: Item }[] = [];
  readonly #deliver: (item: Item) => void;
  readonly #timers: Timers | undefined;
  #ticksNow = 0;

  constructor(now: TimeMs, deliver: (item: Item) => void, timers?: Timers) {
    this.now = now;
    this.#deliver = deliver;
    this.#timers = timers;
  }

  add(delay: TimeMs, item: Item): void {
    const at = this.now + delay;
    this.#queue.splice(this.#queue.findLastIndex((other) => other.at <= at) + 1, 0, { at, item });
  }

  has(isWanted: (item: Item) => boolean): boolean {
    return this.#queue.some(({ item }) => isWanted(item));
  }

  remove(isLost: (item: Item) => boolean): void {
    this.#queue = this.#queue.filter(({ item }) => !isLost(item));
  }

  /** Makes the next delivery, or fires the next timers. False when nothing happens up to `end`. */
  step(end: TimeMs): boolean {
    if (!this.#goToNext(end)) return false;
    if (!this.#deliverNext()) this.#tick();
    return true;
  }

  /** Makes all deliveries of the next moment, and then fires its timers once. */
  round(end: TimeMs): boolean {
    if (!this.#goToNext(end)) return false;
    while (this.#deliverNext());
    this.#tick();
    return true;
  }

  run(ms: TimeMs): void {
    const end = this.now + ms;
    while (this.step(end));
    this.now = end;
  }

  #goToNext(end: TimeMs): boolean {
    const deadlines = (this.#timers?.deadlines() ?? []).map((at) => at ?? Infinity);
    const next = Math.min(this.#queue[0]?.at ?? Infinity, ...deadlines);
    if (next > end || next === Infinity) return false;
    if (next > this.now) [this.now, this.#ticksNow] = [next, 0];
    return true;
  }

  #deliverNext(): boolean {
    if ((this.#queue[0]?.at ?? Infinity) > this.now) return false;
    this.#deliver(this.#queue.shift()!.item);
    return true;
  }

  #tick(): void {
    if (++this.#ticksNow > 10_000) throw new Error(`A node is due for ever at ${this.now}.`);
    this.#timers?.tick();
  }
}
