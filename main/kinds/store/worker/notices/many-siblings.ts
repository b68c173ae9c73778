/**
 * Warns of a key with many siblings. Each write of it stores and sends them all, and only a client can replace them.
 *
 * Such a key is usually written all the time, and a client that makes one makes many. So there is at most one line a
 * minute, and one an hour for each key.
 */
import type { KeyState } from "../../../../../shared/clock/dotted.ts";
import type { Mutation } from "../../../../../shared/node/tables/types.ts";
import type { Notice } from "../../../../terminal/notices.ts";

const quietSiblingsMax = 100;
const pauseMs = 60_000;
const repeatMs = 3_600_000;

export class ManySiblings {
  readonly #notice: Notice;
  readonly #now: () => number;
  readonly #warnedAt = new Map<string, number>();
  #quietUntil = -Infinity;

  constructor(notice: Notice, now: () => number) {
    this.#notice = notice;
    this.#now = now;
  }

  observe(mutations: readonly Mutation[]): void {
    for (const { module, table, key, row } of mutations) {
      if (module !== "kv" || table !== "keys" || row === undefined) continue;
      const { versions } = row as unknown as KeyState;
      if (versions.length > quietSiblingsMax) this.#warn(key, versions.length);
    }
  }

  #warn(key: string, siblings: number): void {
    const now = this.#now();
    if (now < this.#quietUntil) return;
    for (const [other, at] of this.#warnedAt) if (now - at >= repeatMs) this.#warnedAt.delete(other);
    if (this.#warnedAt.has(key)) return;
    this.#warnedAt.set(key, now);
    this.#quietUntil = now + pauseMs;
    this.#notice(
      `The key ${JSON.stringify(key)} has ${siblings} siblings, and each write of it stores and sends them all. To replace them, read the key and write it with the context that you get. Look for a client that sends an empty or old context.`,
    );
  }
}
