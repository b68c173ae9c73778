/**
 * The keys that may be purged, with the time from which each may go: keys that have only tombstones, and keys whose
 * context names nodes that left.
 *
 * A key may go when it has not changed for the tombstones' lifetime. A deleted key whose state has idempotency records
 * stays for a day at least: a retry would otherwise be carried out again, because nothing else remembers its token.
 *
 * The list follows the store change by change. All keys are gone through only at the start and, in slices, when a node
 * has left. A tombstone begins with the age that it had reached in earlier lives (./ages).
 */
import { type KeyState, idempotencyWindow, isDeleted } from "../../../../clock/dotted.ts";
import type { Key, TimeMs } from "../../../../ids.ts";
import { hasDeparted } from "./departed.ts";

export type PurgeKind = "reap" | "prune";

export class Candidates {
  readonly #lifetime: TimeMs;
  /** Each in the order of its times, because a changed key moves to the end. */
  readonly #due = new Map<Key, TimeMs>();
  /** Deleted keys with idempotency records. */
  readonly #dueNamed = new Map<Key, TimeMs>();
  /** Calculated when it is first read after a change. */
  #next: TimeMs | undefined;
  #members: ReadonlySet<string>;
  /** The keys that have not been checked since the members changed. */
  #search: Iterator<readonly [Key, KeyState]> | null = null;

  /** `lifetime`: that of tombstones. */
  constructor(
    keys: Iterable<readonly [Key, KeyState]>,
    members: readonly string[],
    lifetime: TimeMs,
    now: TimeMs,
    ageOf: (key: Key) => TimeMs = () => 0,
  ) {
    this.#lifetime = lifetime;
    this.#members = new Set(members);
    const found: { key: Key; state: KeyState; age: TimeMs }[] = [];
    for (const [key, state] of keys) {
      const purgeKind = this.purgeKind(state);
      if (purgeKind !== null) found.push({ key, state, age: purgeKind === "reap" ? ageOf(key) : 0 });
    }
    for (const { key, state, age } of found.sort((a, b) => b.age - a.age))
      this.changed(key, state, now - age);
  }

  get isSearching(): boolean {
    return this.#search !== null;
  }

  /** The time from which the first candidate may go; Infinity when there are no candidates. */
  get next(): TimeMs {
    return (this.#next ??= Math.min(firstOf(this.#due), firstOf(this.#dueNamed)));
  }

  /** The time from which `key` may go; null when it does not have to be purged. */
  due(key: Key): TimeMs | null {
    return this.#due.get(key) ?? this.#dueNamed.get(key) ?? null;
  }

  /** The task for a key in this state. */
  purgeKind(state: KeyState): PurgeKind | null {
    if (isDeleted(state)) return "reap";
    return hasDeparted(state, this.#members) ? "prune" : null;
  }

  changed(key: Key, state: KeyState, at: TimeMs): void {
    this.#next = undefined;
    if (this.#due.size > 0) this.#due.delete(key);
    if (this.#dueNamed.size > 0) this.#dueNamed.delete(key);
    const purgeKind = this.purgeKind(state);
    if (purgeKind === null) return;
    const isNamed = purgeKind === "reap" && state.marks !== undefined;
    if (isNamed) this.#dueNamed.set(key, at + Math.max(this.#lifetime, idempotencyWindow));
    else this.#due.set(key, at + this.#lifetime);
  }

  /** Must be called when the members have changed. If a node has left, `scan` then checks all of `keys`. */
  membersChanged(members: readonly string[], keys: ReadonlyMap<Key, KeyState>): void {
    const before = this.#members;
    this.#members = new Set(members);
    if ([...before].some((node) => !this.#members.has(node)) && keys.size > 0) this.#search = keys.entries();
  }

  scan(keysAtMost: number, now: TimeMs): void {
    for (let seen = 0; this.#search !== null && seen < keysAtMost; seen++) {
      const { done, value } = this.#search.next();
      if (done) this.#search = null;
      else if (this.due(value[0]) === null) this.changed(value[0], value[1], now);
    }
  }

  /** The keys that may go at the time `latest`, those that have waited longest first. */
  *dueBy(latest: TimeMs): Generator<Key> {
    for (const queue of [this.#due, this.#dueNamed]) {
      for (const [key, due] of queue) {
        if (due > latest) break;
        yield key;
      }
    }
  }
}

function firstOf(queue: ReadonlyMap<Key, TimeMs>): TimeMs {
  for (const due of queue.values()) return due;
  return Infinity;
}
