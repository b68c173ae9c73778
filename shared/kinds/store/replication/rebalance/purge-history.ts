/**
 * The purge history: a summary of all purges, which tells a node that has gone back in time what it has missed.
 *
 * Every member takes part in a purge, and answers with its history. The purge gets a number above all of theirs. So a
 * copy of a folder from before the agreement has a lower number than the cluster. The history also travels with the
 * ring's records, so it outlives the nodes that purged. For nodes that were not members, see ./missed-purges.
 *
 * A node that crashed after its answer has a lower number too, but its tombstones are safe. To tell the two apart, each
 * node numbers its votes, and the history has the votes that have led to purges (./old-copy).
 *
 * It names no keys. But a write that is later than all purged writes of its actor cannot have been purged.
 */
import type { KeyState } from "../../../../clock/dotted.ts";
import { descends, emptyClock, merge, type VectorClock } from "../../../../clock/vector-clock.ts";
import type { NodeId } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { KeyStore } from "../key-store.ts";
import type { Purges, StoredPurges, UnsourcedMove } from "../types.ts";
import { allClosed, mergeUnsourced } from "./unsourced-moves.ts";

const noPurges: Purges = { last: 0, lastUnlisted: 0, writes: emptyClock };

export class PurgeHistory {
  readonly #purged: KeyStore["purgedKeys"];
  #known: Purges;
  #checksum: number | undefined;
  #votes: number;

  constructor(purged: KeyStore["purgedKeys"], { checksum, ownVotes = 0, ...known }: StoredPurges = noPurges) {
    this.#purged = purged;
    this.#known = known;
    this.#checksum = checksum;
    this.#votes = ownVotes;
  }

  get known(): Purges {
    return this.#known;
  }

  /** True when keys on this disk were purged without this history: by 0.8.0 or earlier, also after a rollback. */
  get isBehindDisk(): boolean {
    if (this.#checksum === undefined) return !this.#purged.areWithin(this.#known.writes);
    return this.#checksum !== this.#purged.checksum;
  }

  get last(): number {
    return this.#known.last;
  }

  /** How often this node has voted for a purge, as far as its disk knows. */
  get votes(): number {
    return this.#votes;
  }

  /** The number of the last vote of `node` that has led to a purge. */
  votesOf(node: NodeId): number {
    return this.#known.votes?.[node] ?? 0;
  }

  /** Returns the number of a new vote. The log must be flushed before that leaves. */
  vote(fx: ReplicationEffects): number {
    this.#votes += 1;
    this.save(fx);
    return this.#votes;
  }

  /** `node`, which is this one, continues after the votes that its disk has lost. */
  catchUpOnVotes(fx: ReplicationEffects, node: NodeId): void {
    this.#votes = this.votesOf(node);
    this.save(fx);
  }

  /** See ./unsourced-moves. */
  get unsourced(): readonly UnsourcedMove[] {
    return this.#known.unsourced?.open ?? none;
  }

  get wireFields(): { readonly purges?: Purges } {
    return this.last === 0 && this.unsourced.length === 0 ? {} : { purges: this.#known };
  }

  /** The history after a purge of keys with these contexts, for which the members have given these votes. */
  after(contexts: readonly VectorClock[], votes: VectorClock): Purges {
    const writes = contexts.reduce((all, context) => merge(all, context), this.#known.writes);
    const { unsourced } = this.#known;
    return {
      ...this.#known,
      last: this.last + 1,
      writes,
      votes: merge(this.#known.votes ?? emptyClock, votes),
      ...(unsourced && { unsourced: allClosed(unsourced) }),
    };
  }

  /** Counts a purge of 0.8.0 or earlier, which has no number and does not list its writes. */
  addUnlisted(fx: ReplicationEffects): void {
    this.learn(fx, { ...noPurges, last: this.last + 1, lastUnlisted: this.last + 1 });
  }

  addUnsourced(fx: ReplicationEffects, move: UnsourcedMove): void {
    this.learn(fx, { ...noPurges, unsourced: { open: [move], closed: emptyClock } });
  }

  learn(fx: ReplicationEffects, received: unknown): void {
    if (!isPurges(received)) return;
    const { last, lastUnlisted, writes } = this.#known;
    const [known, told] = [this.#known.votes ?? emptyClock, received.votes ?? emptyClock];
    const hasMore = !descends(writes, received.writes) || !descends(known, told);
    const unsourced = mergeUnsourced(this.#known.unsourced, received.unsourced);
    const isKnown = !hasMore && received.last <= last && received.lastUnlisted <= lastUnlisted;
    if (isKnown && unsourced === this.#known.unsourced) return;
    this.#known = {
      last: Math.max(last, received.last),
      lastUnlisted: Math.max(lastUnlisted, received.lastUnlisted),
      writes: merge(writes, received.writes),
      ...((this.#known.votes ?? received.votes) && { votes: merge(known, told) }),
      ...(unsourced && { unsourced }),
    };
    this.save(fx);
  }

  /** Must also be called after this node has purged keys. */
  save(fx: ReplicationEffects): void {
    this.#checksum = this.#purged.checksum;
    const own = { checksum: this.#checksum, ...(this.#votes > 0 && { ownVotes: this.#votes }) };
    fx.record({ kind: "purges", purges: { ...this.#known, ...own } });
  }

  /** False when the purges after the one numbered `since` cannot have been about this key. */
  mayCover({ versions }: KeyState, since: number): boolean {
    const { lastUnlisted, writes } = this.#known;
    return lastUnlisted > since || versions.every(({ dot }) => dot.counter <= (writes[dot.node] ?? 0));
  }
}

function isPurges(received: unknown): received is Purges {
  const { last, lastUnlisted, writes, votes } = (received ?? {}) as Partial<Purges>;
  if (typeof writes !== "object" || writes === null) return false;
  const counts = [last, lastUnlisted, ...Object.values(writes), ...Object.values(votes ?? {})];
  return counts.every((count) => Number.isSafeInteger(count));
}
