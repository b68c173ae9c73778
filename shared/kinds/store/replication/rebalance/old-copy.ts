/**
 * Detects that this node runs on an old copy of its data directory, as from a volume snapshot.
 *
 * Nothing in such a directory shows its age. But two of its numbers only grow, and are durable before a peer hears them:
 * the node's votes for purges (./purge-history), and the index of its log. So a peer that knows a higher one has proof,
 * and no crash or power cut can look like that. With too few votes, the node has missed a purge, and continues like a
 * restored node. With too short a log, it only lacks writes: it takes a new actor name and resyncs (./start).
 *
 * An ordinary restart must not wait for this check. So until a peer has answered, each message to it has these numbers
 * as a claim, and the peer drops the message if it knows better. A read that needs a peer's reply thus starts at once.
 * Writes, and reads with R = 1, would take effect before any peer has seen the claim. They wait for the first answer,
 * unless no peer can be reached.
 *
 * A peer keeps the log indexes of the others in memory. After its own restart, its keys still show their last writes.
 */
import { type Dot, isNameOf } from "../../../../clock/dotted.ts";
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { KeyStore } from "../key-store.ts";
import type { DiskFields, Message, ReplicationMessage } from "../messages.ts";
import type { PartOptions } from "../part.ts";
import type { PurgeHistory } from "./purge-history.ts";

interface OldCopyOptions extends Pick<PartOptions, "node" | "config" | "store"> {
  readonly purges: PurgeHistory;
  /** False for a node that has begun this life without keys or a place on the ring. */
  readonly mayBeOld: boolean;
  /** The node's log index and event counter at its start. Null when the start has found a loss by itself. */
  readonly extent: { readonly index: number; readonly counter: number } | null;
  /** The other members that are alive or suspected. */
  readonly audience: () => readonly NodeId[];
  readonly now: TimeMs;
}

/** `lastPurge` is the number of the last purge that the keys reflect. It is absent when no missed purge is known. */
export interface Rollback {
  readonly lastPurge?: number;
}

type LastWrites = ReadonlyMap<NodeId, readonly [Key, Dot]>;

export class OldCopy {
  /** When requests stop waiting for a peer's answer; Infinity when they do not wait. */
  deadline: TimeMs;
  readonly #options: OldCopyOptions;
  readonly #lastPurgeAtStart: number;
  #extent: OldCopyOptions["extent"];
  /** The peers that have told this life what they know. */
  readonly #answered = new Set<NodeId>();
  readonly #unreachable = new Set<NodeId>();
  /** The log index that each peer has reported last. */
  readonly #indexes = new Map<NodeId, number>();
  /** By actor name, among the keys with which this life began. */
  readonly #lastWrites: LastWrites;
  /** True while the purge numbers must decide, because the directory is from a release that counted no votes. */
  #lacksVotes: boolean;

  constructor(options: OldCopyOptions) {
    const { mayBeOld, extent, purges, config, store, now } = options;
    this.#options = options;
    this.#lastPurgeAtStart = purges.last;
    this.#extent = mayBeOld ? extent : null;
    this.#lacksVotes = mayBeOld && extent !== null && purges.votes === 0;
    this.#lastWrites = lastWritesIn(store);
    this.deadline = mayBeOld ? now + config.requestTimeout / 2 : Infinity;
  }

  /** True while no peer has checked this node's directory, and one may soon. */
  get isWaiting(): boolean {
    return this.deadline !== Infinity;
  }

  /** A vote raises the number that the peers check, so they must all have checked it before. */
  mayVote(members: readonly NodeId[]): boolean {
    return members.every((member) => member === this.#options.node || !this.#isUncheckedBy(member));
  }

  /** What a message to `to` says about the directories of both nodes. `index` is the present log index. */
  fieldsFor(to: NodeId, kind: ReplicationMessage["kind"], index: number): DiskFields | undefined {
    const isUnchecked = this.#isUncheckedBy(to);
    if (kind === "TOPOLOGY" || kind === "TOPOLOGY_ACK") {
      const [seen, writes] = [this.#indexes.get(to), this.#lastWritesOf(to)];
      // The peer must first answer with the index of the last life.
      const isOpen = isUnchecked && this.#extent !== null;
      return { ...(!isOpen && { index }), ...(seen && { seen }), ...(writes.length > 0 && { writes }) };
    }
    if (!isUnchecked) return kind === "REPLICATE" || kind === "REPLICATE_ACK" ? { index } : undefined;
    return {
      claim: { votes: this.#options.purges.votes, ...(this.#extent && { index: this.#extent.index }) },
    };
  }

  /** False when the message comes from an old copy of its sender's directory, and must be dropped. */
  admits(from: NodeId, { claim, index }: DiskFields): boolean {
    if (index !== undefined) this.#indexes.set(from, index);
    if (claim === undefined) return true;
    const isShort = (claim.index ?? Infinity) < (this.#indexes.get(from) ?? 0);
    return !isShort && claim.votes >= this.#options.purges.votesOf(from);
  }

  /** Must be called when the purge history of this message has been learned. Returns what it proves, if that is new. */
  check(
    fx: ReplicationEffects,
    from: NodeId,
    message: Message<"TOPOLOGY" | "TOPOLOGY_ACK">,
  ): Rollback | null {
    const { node, purges, mayBeOld } = this.#options;
    const lacksWrites = this.#isUncheckedBy(from) && this.#lacksWrites(message);
    const hasMissedPurge = purges.votesOf(node) > purges.votes;
    this.#answered.add(from);
    if (hasMissedPurge) purges.catchUpOnVotes(fx, node);
    if (!mayBeOld || !(hasMissedPurge || lacksWrites)) return null;
    this.#extent = null;
    if (!hasMissedPurge) return this.purgeWithoutVote() ?? {};
    this.#lacksVotes = false;
    // Two purges that run at the same time may get the same number.
    return { lastPurge: Math.min(this.#lastPurgeAtStart, purges.last - 1) };
  }

  /** For a node that is known to have gone back: whether it has missed a purge of a release that counted no votes. */
  purgeWithoutVote(): Rollback | null {
    const lastPurge = this.#lastPurgeAtStart;
    if (!this.#lacksVotes || this.#options.purges.last <= lastPurge) return null;
    this.#lacksVotes = false;
    return { lastPurge };
  }

  /** A peer has answered, and this node has all its records. */
  confirmed(): void {
    this.deadline = Infinity;
  }

  unreachable(peer: NodeId): void {
    if (this.isWaiting) this.#unreachable.add(peer);
  }

  tick(now: TimeMs): void {
    if (now >= this.deadline || this.#options.audience().every((peer) => this.#unreachable.has(peer)))
      this.deadline = Infinity;
  }

  #isUncheckedBy(peer: NodeId): boolean {
    return this.#options.mayBeOld && !this.#answered.has(peer);
  }

  #lacksWrites({ seen = 0, writes = [] }: DiskFields): boolean {
    if (this.#extent === null) return false;
    const { index, counter } = this.#extent;
    // A later write is of this life if the node has it.
    const isLost = ([key, dot]: readonly [Key, Dot]): boolean =>
      dot.counter > counter && dot.counter > (this.#options.store.get(key).context[dot.node] ?? 0);
    return seen > index || writes.some(isLost);
  }

  /** Empty once the peer has reported its index, which says more. */
  #lastWritesOf(peer: NodeId): (readonly [Key, Dot])[] {
    if (this.#indexes.has(peer)) return [];
    return [...this.#lastWrites.values()].filter(([, dot]) => isNameOf(dot.node, (node) => node === peer));
  }
}

function lastWritesIn(store: KeyStore): LastWrites {
  const last = new Map<NodeId, readonly [Key, Dot]>();
  for (const [key, { versions }] of store.all)
    for (const { dot } of versions)
      if (dot.counter > (last.get(dot.node)?.[1].counter ?? 0)) last.set(dot.node, [key, dot]);
  return last;
}
