/**
 * Writes that all members agreed to purge (see replication/purge), because clients may still refer to them.
 *
 * A client may have a context or a session from before the agreement, with writes that no replica knows any more.
 * Without this memory, nobody could distinguish them from writes that have not arrived yet, and the client would have
 * to wait for ever. Purged writes are not missing: every member had them, and they were overwritten or deleted.
 *
 * The stamp of the purged state is kept too. With last-write-wins, a member that did not hear of the agreement still
 * holds the tombstone, and the next write of the key must have a higher stamp.
 *
 * The newest keys are kept on the disk. A session that refers to an older one must begin again.
 */
import type { Stamp } from "../../../clock/hybrid.ts";
import { descends, emptyClock, merge, type VectorClock } from "../../../clock/vector-clock.ts";
import type { Key } from "../../../ids.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { PurgedKey } from "./types.ts";

const keysMax = 10_000;

export class PurgedTombstones {
  /** The sum of all counters, in 32 bits. A purge changes it. */
  checksum = 0;
  /** In the order in which the keys were purged. */
  readonly #keys: Map<Key, PurgedKey>;

  constructor(restored: Iterable<readonly [Key, PurgedKey]>) {
    this.#keys = new Map(restored);
    for (const { context } of this.#keys.values()) this.#count(context, 1);
  }

  /** Whether `writes` covers all purged writes that are remembered. */
  areWithin(writes: VectorClock): boolean {
    return this.#keys.values().every(({ context }) => descends(writes, context));
  }

  stamps(): Iterable<Stamp> {
    return this.#keys.values();
  }

  /** Adds the writes of `key` that `context` covers. `latest`: the latest stamp of the purged state. */
  add(fx: Pick<ReplicationEffects, "record">, key: Key, context: VectorClock, { at, tick }: Stamp): void {
    const row = { context: merge(this.of(key), context), at, tick };
    this.#count(this.of(key), -1);
    this.#count(row.context, 1);
    this.#keys.delete(key);
    this.#keys.set(key, row);
    fx.record({ kind: "forgotten", key, row });
    if (this.#keys.size <= keysMax) return;
    for (const oldest of this.#keys.keys()) {
      this.#count(this.of(oldest), -1);
      this.#keys.delete(oldest);
      fx.record({ kind: "forgotten", key: oldest, row: null });
      return;
    }
  }

  of(key: Key): VectorClock {
    return this.#keys.get(key)?.context ?? emptyClock;
  }

  #count(context: VectorClock, sign: 1 | -1): void {
    for (const counter of Object.values(context)) this.checksum = (this.checksum + sign * (counter | 0)) | 0;
  }
}
