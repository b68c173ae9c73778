/**
 * The keys that await cleanup: this node holds them, does not own them, and no client has asked for its copy.
 *
 * The list follows the store change by change. When the ring changes, all keys are gone through again, in slices.
 */
import { absentKey, isDeleted, type KeyState } from "../../../../clock/dotted.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import type { Ring } from "../../ring/ring.ts";
import type { PartOptions } from "../part.ts";
import { nameOf } from "../rebalance/placements.ts";

const keysPerStep = 1_000;

/** Keys with the same owners. */
export interface UnownedRange {
  readonly owners: readonly NodeId[];
  readonly keys: Map<Key, KeyState>;
}

export interface UnownedTotals {
  readonly keys: number;
  /** The memory of those that have a value, and of those that are deleted. */
  readonly liveBytes: number;
  readonly tombstoneBytes: number;
}

const nothingUnowned: UnownedTotals = { keys: 0, liveBytes: 0, tombstoneBytes: 0 };

export interface UnownedKeysOptions extends PartOptions {
  readonly keyBytes?: ((key: Key, state: KeyState) => number) | undefined;
}

export class UnownedKeys {
  readonly #options: UnownedKeysOptions;
  /** Null when no key can await cleanup. */
  #ring: Ring | null = null;
  #ranges = new Map<string, UnownedRange>();
  #totals = { ...nothingUnowned };
  readonly #extra = new Set<Key>();
  /** The keys that have not been placed on this ring yet. */
  #search: Iterator<readonly [Key, KeyState]> | null = null;

  constructor(options: UnownedKeysOptions) {
    this.#options = options;
    options.store.watch((key, state) => this.#place(key, state));
  }

  get isSearching(): boolean {
    return this.#search !== null;
  }

  get totals(): UnownedTotals {
    return this.#totals;
  }

  /** The number of keys that would await cleanup if no client had asked for their copy. */
  get extraCopies(): number {
    return this.#extra.size;
  }

  get ranges(): readonly UnownedRange[] {
    return [...this.#ranges.values()];
  }

  /** `ring` is null while it is not certain who will own what. */
  follow(ring: Ring | null): void {
    const { config, store } = this.#options;
    const next = ring !== null && ring.nodes.length > config.n ? ring : null;
    if (next?.name === this.#ring?.name) return;
    this.#ring = next;
    this.#ranges = new Map();
    this.#totals = { ...nothingUnowned };
    this.#extra.clear();
    this.#search = next === null ? null : store.all.entries();
    this.scan();
  }

  /** Places the next slice of keys. */
  scan(): void {
    for (let seen = 0; this.#search !== null && seen < keysPerStep; seen++) {
      const { done, value } = this.#search.next();
      if (done) this.#search = null;
      else this.#place(value[0], value[1]);
    }
  }

  #place(key: Key, state: KeyState): void {
    if (this.#ring === null) return;
    const { node, config, store } = this.#options;
    const owners = this.#ring.owners(key, config.n);
    if (owners.includes(node)) return;
    const name = rangeName(owners);
    if (!this.#ranges.has(name)) this.#ranges.set(name, { owners: owners.toSorted(), keys: new Map() });
    const { keys } = this.#ranges.get(name)!;
    const before = keys.get(key);
    if (before !== undefined) this.#count(key, before, -1);
    const isExtra = state !== absentKey && store.extraReplicas(key) !== undefined;
    if (isExtra) this.#extra.add(key);
    else this.#extra.delete(key);
    if (state === absentKey || isExtra) keys.delete(key);
    else {
      keys.set(key, state);
      this.#count(key, state, 1);
    }
  }

  #count(key: Key, state: KeyState, sign: 1 | -1): void {
    const bytes = this.#options.keyBytes?.(key, state) ?? 0;
    this.#totals.keys += sign;
    this.#totals[isDeleted(state) ? "tombstoneBytes" : "liveBytes"] += sign * bytes;
  }
}

/** A ring has one list object for all keys with the same owners. */
const rangeName = memoise(nameOf);
