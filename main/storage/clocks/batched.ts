/**
 * Combines saves that arrive while the store is busy into one write, without telling any caller too early.
 *
 * Each clock replaces the one before it, so of all clocks that arrive while the store is busy, only the newest has to
 * be written. The promise of a save resolves when the store beneath has kept that clock or a newer one of the same
 * node, and only then may the caller let anything out. `load` and `has` answer with the clock that was saved last,
 * whether it is kept yet or not.
 *
 * After a failed save the store accepts nothing more: all waiting callers get the error, and so does every later one.
 * Going on would put clocks into the cache that may never be kept.
 */
import { setImmediate } from "node:timers/promises";
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import type { NodeId } from "../../../shared/ids.ts";
import { assertNode, assertStorable, closedError, type VectorClockStore } from "./vector-clock-store.ts";

interface Batch {
  /** Null means that the clock is to be deleted. */
  readonly changes: Map<NodeId, VectorClock | null>;
  readonly kept: PromiseWithResolvers<void>;
}

class BatchedClockStore implements VectorClockStore {
  readonly #store: VectorClockStore;
  readonly #cache = new Map<NodeId, VectorClock | null>();
  /** Collects changes until the store is free to write them. */
  #next: Batch | null = null;
  #writing: Promise<void> | null = null;
  #failure: { readonly error: unknown } | null = null;
  #closed: Promise<void> | null = null;

  constructor(store: VectorClockStore) {
    this.#store = store;
  }

  save(node: NodeId, clock: VectorClock): Promise<void> {
    assertStorable(node, clock);
    return this.#change(node, { ...clock });
  }

  async load(node: NodeId): Promise<VectorClock | null> {
    this.#assertUsable();
    assertNode(node);
    const cached = this.#cache.get(node);
    if (cached !== undefined) return cached;
    const found = await this.#store.load(node);
    // Something newer may have been saved meanwhile.
    const newer = this.#cache.get(node);
    if (newer !== undefined) return newer;
    this.#cache.set(node, found);
    return found;
  }

  async has(node: NodeId): Promise<boolean> {
    this.#assertUsable();
    assertNode(node);
    const found = this.#cache.has(node) || (await this.#store.has(node));
    return this.#cache.has(node) ? this.#cache.get(node) !== null : found;
  }

  delete(node: NodeId): Promise<void> {
    assertNode(node);
    return this.#change(node, null);
  }

  /** Writes everything that was saved before it closes. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    await this.#writing;
    await this.#store.close();
  }

  #change(node: NodeId, clock: VectorClock | null): Promise<void> {
    this.#assertUsable();
    this.#cache.set(node, clock);
    this.#next ??= { changes: new Map(), kept: Promise.withResolvers() };
    const { changes, kept } = this.#next;
    changes.set(node, clock);
    this.#writing ??= this.#write();
    return kept.promise;
  }

  async #write(): Promise<void> {
    // Waits one turn of the event loop, so that everything saved in it goes together.
    await setImmediate();
    while (this.#next !== null) {
      const batch = this.#next;
      this.#next = null;
      try {
        for (const [node, clock] of batch.changes)
          await (clock === null ? this.#store.delete(node) : this.#store.save(node, clock));
      } catch (error) {
        this.#fail(error, batch);
        break;
      }
      batch.kept.resolve();
      // Callers that were just told may have more to save: it goes with what has arrived in the meantime.
      await setImmediate();
    }
    this.#writing = null;
  }

  #fail(error: unknown, batch: Batch): void {
    this.#failure = { error };
    batch.kept.reject(error);
    this.#next?.kept.reject(error);
    this.#next = null;
  }

  #assertUsable(): void {
    if (this.#closed !== null) throw closedError();
    if (this.#failure !== null) throw this.#failure.error;
  }
}

export const batched = (store: VectorClockStore) => new BatchedClockStore(store);
