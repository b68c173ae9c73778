/**
 * Quarantine: isolates the data of a node that was outside of its cluster while deletions were purged, until it is
 * known whether the data is still needed.
 *
 * A deletion is purged when its tombstone is old enough and all members agree (see replication/purge). A node that was
 * evicted, or that left, is not asked. If nothing was purged without it (./missed-purges), its data is merged when it
 * comes back, because it may hold an acknowledged write that the others lack, for example when a whole cluster was
 * stopped node by node. Otherwise it may hold keys that all others have deleted and purged, and a merge would bring
 * them back. So it joins as if it held nothing: the data on its disk is quarantined, and is neither read nor sent. When
 * the node has entered a cluster and got its keys from the owners, the data is dropped. A key is taken back if none of its
 * other owners is left to send it, and so is all data if there is no cluster any more and the node bootstraps one.
 *
 * No row is moved for that: one durable mark says up to which log entry the rows are quarantined, and later rows
 * count. So no crash brings the data back, however much of it has already been dropped.
 *
 * Hints that the node kept for others are dropped at once: they are second copies, and late ones could also bring back
 * deleted keys. A real host first copies keys and hints into `set-aside/`.
 */
import type { KeyState } from "../../../../clock/dotted.ts";
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { HintedHandoff } from "../hinted-handoff.ts";
import type { KeyStore } from "../key-store.ts";
import { internal } from "../../../../node/outbox.ts";

/** Most keys that are dropped in one step, so that a large disk does not block the node. */
const keysPerStep = 1_000;

interface QuarantineOptions {
  readonly node: NodeId;
  readonly store: KeyStore;
  readonly hints: HintedHandoff;
  /** The keys that an earlier life had quarantined; null when there are none. */
  readonly restored: Iterable<readonly [Key, KeyState]> | null;
}

export class Quarantine {
  readonly #node: NodeId;
  readonly #store: KeyStore;
  readonly #hints: HintedHandoff;
  readonly #keys: Map<Key, KeyState>;
  /** True when the mark is on the disk. */
  #isMarked: boolean;
  #isDropping = false;
  /** 0 while keys remain to be dropped. It is a field because every step reads it. */
  deadline: TimeMs = Infinity;

  constructor({ node, store, hints, restored }: QuarantineOptions) {
    this.#node = node;
    this.#store = store;
    this.#hints = hints;
    this.#keys = new Map(restored ?? []);
    this.#isMarked = restored !== null;
  }

  /** True while quarantined data may still be taken back. */
  get hasData(): boolean {
    return this.#isMarked && !this.#isDropping;
  }

  /** The number of keys that may still be taken back. */
  get size(): number {
    return this.hasData ? this.#keys.size : 0;
  }

  /** Quarantines the old keys of the node, by default all, in addition to those that were quarantined before. */
  take(fx: ReplicationEffects, isOld: (key: Key, state: KeyState) => boolean = () => true): void {
    this.#hints.dropAll(fx);
    const kept = new Map(this.#store.all.entries().filter(([key, state]) => !isOld(key, state)));
    if (kept.size > 0 && kept.size === this.#store.all.size) return;
    const taken = this.#store.takeAll(fx.now);
    for (const [key, state] of taken) if (!kept.has(key)) this.#keys.set(key, state);
    this.#setDropping(false);
    if (this.#keys.size === 0) return;
    this.#isMarked = true;
    fx.record({ kind: "quarantine", upTo: fx.logIndex });
    fx.rare.reached("what a node held was set aside");
    this.#trace(fx, "set aside");
    // The mark covers all rows so far, so the others are logged again.
    for (const [key, state] of kept) this.#store.storeAgain(fx, key, state, this.#node);
  }

  /** Takes back the keys that no other node can supply. Returns whether there were any. */
  restoreLastCopies(fx: ReplicationEffects, isLastCopy: (key: Key) => boolean): boolean {
    const last = [...this.#keys].filter(([key]) => isLastCopy(key));
    if (last.length === this.#keys.size) this.restore(fx);
    else {
      for (const [key, state] of last) {
        this.#keys.delete(key);
        this.#store.storeAgain(fx, key, state, this.#node);
      }
    }
    return last.length > 0;
  }

  /** Takes the data back, because no other node has any. */
  restore(fx: ReplicationEffects): void {
    if (!this.#isMarked) return;
    this.#store.takeBack(fx, this.#keys);
    this.#clear(fx);
  }

  /** Begins to drop the data, because the other nodes have brought the current one. */
  drop(fx: ReplicationEffects): void {
    if (!this.#isMarked || this.#isDropping) return;
    this.#setDropping(true);
    this.#trace(fx, "dropped");
  }

  tick(fx: ReplicationEffects): void {
    if (!this.#isDropping) return;
    for (const key of this.#keys.keys().take(keysPerStep)) {
      this.#keys.delete(key);
      // If the key was written again, the new row has already replaced the old one on the disk.
      if (!this.#store.all.has(key)) fx.record({ kind: "dropped", key });
    }
    if (this.#keys.size === 0) this.#clear(fx);
  }

  #clear(fx: ReplicationEffects): void {
    this.#keys.clear();
    this.#setDropping(false);
    this.#isMarked = false;
    fx.record({ kind: "quarantine", upTo: null });
  }

  #setDropping(isDropping: boolean): void {
    this.#isDropping = isDropping;
    this.deadline = isDropping ? 0 : Infinity;
  }

  #trace(fx: ReplicationEffects, became: string): void {
    fx.local("old-data", internal, { keys: this.#keys.size, became });
  }
}
