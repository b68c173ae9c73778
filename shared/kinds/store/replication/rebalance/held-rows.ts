/**
 * Held rows: the intact keys and hints of a damaged log, which the recovery mode `rebuild` holds back during the resync.
 *
 * They cannot be used at once, because a lost record may have deleted one. They cannot be dropped either, because one
 * may be the last copy. So they wait in a table of their own, while the node takes writes and is resynced as if it were
 * empty. Most are then replaced by the same or a newer state. ./start decides about the rest.
 *
 * Unlike in a quarantine (./quarantine), a new write of a key leaves its held row on the disk.
 */
import type { Key, TimeMs } from "../../../../ids.ts";
import { internal } from "../../../../node/outbox.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { HintedHandoff } from "../hinted-handoff.ts";
import type { PartOptions } from "../part.ts";
import type { HeldRow } from "../types.ts";

/** Most keys that are reviewed in one step, so that a large disk does not block the node. */
const keysPerStep = 1_000;

export type Fate = "keep" | "drop" | "wait";

interface HeldOptions extends Pick<PartOptions, "node" | "store"> {
  readonly hints: HintedHandoff;
  readonly restored: readonly HeldRow[];
}

export class HeldRows {
  /** The lowest of all rows with which this life began. */
  readonly lastPurge: number;
  readonly #options: Omit<HeldOptions, "restored">;
  readonly #rows: Map<Key, readonly HeldRow[]>;
  /** Keys with held rows that were stored since the last tick. */
  readonly #stored = new Set<Key>();
  /** The keys that the present review has not reached; null between reviews. */
  #review: Iterator<Key> | null = null;

  constructor({ restored, ...options }: HeldOptions) {
    this.#options = options;
    this.lastPurge = restored.reduce((lowest, { lastPurge }) => Math.min(lowest, lastPurge), Infinity);
    this.#rows = Map.groupBy(restored, ({ key }) => key);
    if (!this.isEmpty) options.store.watch((key) => void (this.has(key) && this.#stored.add(key)));
  }

  get deadline(): TimeMs {
    return this.isReviewing ? 0 : Infinity;
  }

  get isEmpty(): boolean {
    return this.#rows.size === 0;
  }

  /** The number of keys with held rows. */
  get size(): number {
    return this.#rows.size;
  }

  get isReviewing(): boolean {
    return this.#review !== null && !this.isEmpty;
  }

  has(key: Key): boolean {
    return this.#rows.has(key);
  }

  /** The next ticks ask for the fate of every row. */
  review(): void {
    this.#review = this.#rows.keys();
  }

  tick(fx: ReplicationEffects, fateOf: (row: HeldRow) => Fate): void {
    // Otherwise the node would need memory for two copies of its data.
    for (const key of this.#stored) this.#decide(fx, key, () => "wait");
    this.#stored.clear();
    for (let seen = 0; seen < keysPerStep && this.#review !== null; seen++) {
      const { done, value: key } = this.#review.next();
      if (done) this.#review = null;
      else this.#decide(fx, key, fateOf);
    }
  }

  #decide(fx: ReplicationEffects, key: Key, fateOf: (row: HeldRow) => Fate): void {
    const waiting: HeldRow[] = [];
    for (const row of this.#rows.get(key) ?? []) {
      const fate = this.#isObsolete(row, fx.now) ? "drop" : fateOf(row);
      if (fate === "keep") this.#takeBack(fx, row);
      if (fate === "wait") waiting.push(row);
      else fx.record({ kind: "released", id: row.id });
    }
    if (waiting.length === 0) this.#rows.delete(key);
    else this.#rows.set(key, waiting);
  }

  #isObsolete({ key, state, hint }: HeldRow, now: TimeMs): boolean {
    if (hint !== undefined) return hint.expires <= now;
    const { store } = this.#options;
    return store.behaviour(key).merge(store.get(key), state) === store.get(key);
  }

  #takeBack(fx: ReplicationEffects, { key, state, hint }: HeldRow): void {
    const { node, store, hints } = this.#options;
    if (hint === undefined) store.storeAgain(fx, key, state, node);
    else hints.keep(fx, hint.target, key, state, internal);
  }
}
