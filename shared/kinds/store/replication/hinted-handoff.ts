/**
 * Hinted handoff: this node keeps writes for owners that could not be reached, and sends them when the owners are back.
 *
 * A hint is as durable as data: it is on disk before it is acknowledged, and it is removed only when its owner has
 * acknowledged that the write is on its disk. A hint that arrives twice is harmless, because the owner merges it. Hints
 * for the same owner and key are merged into one, so a long absence needs only as much room as the keys that were
 * written.
 *
 * Hints are sent slowly and one batch at a time, because otherwise all nodes together would overload an owner that has
 * just come back. A hint has a lifetime: a node may never return, and no tombstone could ever be purged while an old
 * hint may bring back the deleted value. Anti-entropy repairs what an expired hint leaves. When an owner leaves for
 * good, the present owners of the key get its hints. When the node that keeps a hint leaves, it passes the hint to a
 * node that stays. So a leave never loses a copy that counted under a sloppy quorum.
 *
 * A hint is not an acknowledgement. The coordinator decides whether it counts (see pending).
 *
 * Source: DeCandia et al. 2007, "Dynamo", §4.6.
 */
import { formatDot, type KeyState } from "../../../clock/dotted.ts";
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import { internal } from "../../../node/outbox.ts";
import type { About } from "../../../node/types.ts";
import { fitting, nextBatchNumber } from "./batch.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { KeyStore } from "./key-store.ts";
import type { Message, ReplicationMessage } from "./messages.ts";
import type { PartOptions, ReplicationPart } from "./part.ts";
import { isReachable } from "./reach.ts";
import type { ClusterView, Hint, ReplicationConfig } from "./types.ts";

const batchKeysMax = 100;
const keysPerStep = 1_000;

/** The hints for one owner. */
interface Queue {
  readonly target: NodeId;
  /** The oldest first. */
  readonly hints: Map<Key, Hint>;
  /** The batch that is being sent; null when there is none. */
  batch: Batch | null;
  /** The earliest time for the next batch, to limit the rate. */
  sendAt: TimeMs;
}

interface Batch {
  readonly number: number;
  readonly to: NodeId;
  readonly hints: readonly Hint[];
  readonly retryAt: TimeMs;
}

export interface HintProgress {
  readonly target: NodeId;
  readonly keys: number;
  /** The time at which the oldest of the hints was stored. */
  readonly oldest: TimeMs;
}

export interface HintedHandoffOptions extends PartOptions {
  readonly restored: readonly Hint[];
}

export class HintedHandoff implements ReplicationPart {
  readonly kinds = ["HINTS", "HINTS_ACK"] as const;
  readonly #node: NodeId;
  readonly #config: ReplicationConfig;
  readonly #view: ClusterView;
  readonly #store: KeyStore;
  readonly #queues = new Map<NodeId, Queue>();
  #lastBatch = 0;
  #isLeaving = false;

  constructor({ node, config, view, store, restored }: HintedHandoffOptions) {
    this.#node = node;
    this.#config = config;
    this.#view = view;
    this.#store = store;
    for (const hint of restored.toSorted((a, b) => a.expires - b.expires)) {
      this.#queueOf(hint.target).hints.set(hint.key, hint);
    }
  }

  get deadline(): TimeMs {
    let earliest = Infinity;
    if (this.#queues.size === 0) return earliest;
    for (const queue of this.#queues.values()) earliest = Math.min(earliest, this.#dueAt(queue));
    return earliest;
  }

  /** True when this node has no hints that another node could take. */
  get isDone(): boolean {
    return ![...this.#queues.keys()].some((target) => this.#recipient(target) !== null);
  }

  /** The hints by owner. */
  progress(): HintProgress[] {
    return [...this.#queues].map(([target, { hints }]) => {
      const [first] = hints.values();
      return { target, keys: hints.size, oldest: first!.expires - this.#config.hintLifetime };
    });
  }

  all(): Hint[] {
    return [...this.#queues.values()].flatMap(({ hints }) => [...hints.values()]);
  }

  /** All hints for this key, for any owner. */
  of(key: Key): readonly Hint[] {
    const kept = [...this.#queues.values()].map(({ hints }) => hints.get(key));
    return kept.filter((hint) => hint !== undefined);
  }

  /** True while there is a hint for this key. Then the key must not be purged. */
  has(key: Key): boolean {
    for (const { hints } of this.#queues.values()) if (hints.has(key)) return true;
    return false;
  }

  /** Merges `state` and all hints for this key. A fallback answers reads with the result. */
  mergedWith(key: Key, state: KeyState): KeyState {
    let merged = state;
    for (const { hints } of this.#queues.values()) {
      const hint = hints.get(key);
      if (hint) merged = this.#store.merge(key, merged, hint.state);
    }
    return merged;
  }

  /** This node is leaving, so from now on it passes hints to other nodes even when their owners cannot be reached. */
  leave(): void {
    this.#isLeaving = true;
  }

  /**
   * Keeps `state` for `target`. The hint is durable before anything else of this step leaves. `target` has just failed
   * to answer, so it is not tried again at once, even if membership has not noticed yet.
   */
  keep(fx: ReplicationEffects, target: NodeId, key: Key, state: KeyState, about: About): void {
    this.#keep(fx, target, key, state, about);
    const queue = this.#queueOf(target);
    if (queue.hints.size === 1) queue.sendAt = fx.now + this.#config.requestTimeout;
  }

  #keep(fx: ReplicationEffects, target: NodeId, key: Key, state: KeyState, about: About): void {
    const { hints } = this.#queueOf(target);
    const known = hints.get(key);
    const merged = known ? this.#store.merge(key, known.state, state) : state;
    if (merged === known?.state) return fx.rare.reached("a hint kept already");
    const hint = { target, key, state: merged, expires: fx.now + this.#config.hintLifetime };
    hints.delete(key); // to become the youngest
    hints.set(key, hint);
    fx.record({ kind: "hint", hint });
    const dots = merged.versions.map(({ dot }) => formatDot(dot));
    const op = merged.versions.every(({ value }) => value === null) ? "delete" : "put";
    fx.local("hint-kept", { ...about, op, key }, { target, dots });
  }

  /** Drops all hints, because they may be out of date. */
  dropAll(fx: ReplicationEffects): void {
    if (this.#queues.size > 0) fx.record({ kind: "hints-outdated" });
    for (const [target, queue] of this.#queues) {
      const keys = [...queue.hints.keys()];
      for (const key of keys) this.#remove(fx, target, queue, key);
      fx.local("hints-dropped", internal, { target, keys, reason: "outdated" });
    }
    this.#queues.clear();
  }

  receive(fx: ReplicationEffects, from: NodeId, message: ReplicationMessage): void {
    if (message.kind === "HINTS") this.#accept(fx, from, message);
    else if (message.kind === "HINTS_ACK") this.#delivered(fx, from, message.batch);
  }

  tick(fx: ReplicationEffects): void {
    let slice = keysPerStep;
    for (const [target, queue] of this.#queues) {
      slice -= this.#expire(fx, target, queue, slice);
      if (this.#hasLeft(target)) slice -= this.#release(fx, target, queue, slice);
      else this.#deliver(fx, target, queue);
      if (queue.hints.size === 0) this.#queues.delete(target);
    }
  }

  #queueOf(target: NodeId): Queue {
    let queue = this.#queues.get(target);
    if (!queue) this.#queues.set(target, (queue = { target, hints: new Map(), batch: null, sendAt: 0 }));
    return queue;
  }

  #dueAt({ target, hints, batch, sendAt }: Queue): TimeMs {
    if (this.#hasLeft(target)) return 0;
    const expires = firstExpiry(hints);
    if (batch) return Math.min(batch.retryAt, expires);
    return this.#recipient(target) === null ? expires : Math.min(sendAt, expires);
  }

  /** The node that gets the hints for `target`; null while there is none. */
  #recipient(target: NodeId): NodeId | null {
    const isAlive = this.#isAlive(target);
    if ((!isAlive && !this.#isLeaving) || this.#view.isJoining?.()) return null;
    if (isAlive) return target;
    const others = this.#view.ring.nodes.filter((node) => node !== this.#node && this.#isAlive(node));
    return others.find((node) => !this.#view.isLeaving?.(node)) ?? null;
  }

  #isAlive(node: NodeId): boolean {
    return isReachable(this.#view, this.#node, node);
  }

  #hasLeft(target: NodeId): boolean {
    const status = this.#view.status(target);
    return status === "left" || (status === undefined && !this.#view.ring.nodes.includes(target));
  }

  #deliver(fx: ReplicationEffects, target: NodeId, queue: Queue): void {
    if (queue.batch && queue.batch.retryAt > fx.now) return;
    const to = this.#recipient(target);
    const unfinished = to === queue.batch?.to ? queue.batch : null;
    queue.batch = null;
    if (to === null || queue.sendAt > fx.now || queue.hints.size === 0) return;
    // A batch that is sent again keeps its number, so that a late acknowledgement also completes it.
    const again = unfinished?.hints.filter((hint) => queue.hints.get(hint.key) === hint) ?? [];
    if (again.length > 0) fx.rare.reached("hints sent again");
    const hints = again.length > 0 ? again : this.#nextBatch(fx, queue);
    const number =
      again.length > 0 ? unfinished!.number : (this.#lastBatch = nextBatchNumber(this.#lastBatch, fx));
    queue.sendAt = fx.now + (hints.length * 1_000) / this.#config.hintsPerSecond;
    const retryAt = Math.max(queue.sendAt, fx.now + this.#config.requestTimeout);
    queue.batch = { number, to, hints, retryAt };
    const items = hints.map(({ key, state }) => [key, state] as const);
    const message = { kind: "HINTS", batch: number, items } as const;
    fx.send(to, to === target ? message : { ...message, target }, internal);
  }

  #nextBatch(fx: ReplicationEffects, { hints }: Queue): Hint[] {
    const isSmall = fx.rare.buggify("hints in batches of one key");
    const keysMax = isSmall ? 1 : Math.min(batchKeysMax, Math.max(1, this.#config.hintsPerSecond));
    return fitting(hints.values(), (hint) => hint.state, keysMax);
  }

  /**
   * If a hint has been merged with another write since it was sent, that write is not delivered yet, so the hint stays.
   */
  #delivered(fx: ReplicationEffects, from: NodeId, number: number): void {
    for (const [target, queue] of this.#queues) {
      const { batch, hints } = queue;
      if (batch?.number !== number || batch.to !== from) continue;
      queue.batch = null;
      const delivered = batch.hints.filter((hint) => hints.get(hint.key) === hint);
      for (const { key } of delivered) this.#remove(fx, target, queue, key);
      const keys = delivered.map(({ key }) => key);
      if (from === target) fx.local("hints-delivered", internal, { target, keys });
      else fx.local("hints-passed", internal, { target, keys, to: from });
      this.#deliver(fx, target, queue);
      if (hints.size === 0) this.#queues.delete(target);
      return;
    }
    fx.rare.reached("a late acknowledgement of hints");
  }

  #remove(fx: ReplicationEffects, target: NodeId, { hints }: Queue, key: Key): void {
    hints.delete(key);
    fx.record({ kind: "hint-done", target, key });
  }

  /** Drops expired hints. Returns how many were dropped. */
  #expire(fx: ReplicationEffects, target: NodeId, queue: Queue, atMost: number): number {
    const keys: Key[] = [];
    for (const { key, expires } of queue.hints.values()) {
      if (expires > fx.now || keys.length >= atMost) break;
      keys.push(key);
    }
    if (keys.length === 0) return 0;
    fx.rare.reached("hints expired");
    for (const key of keys) this.#remove(fx, target, queue, key);
    fx.local("hints-dropped", internal, { target, keys, reason: "expired" });
    return keys.length;
  }

  /** `target` will not come back, so the present owners of the keys get its hints. Returns the number of keys. */
  #release(fx: ReplicationEffects, target: NodeId, queue: Queue, atMost: number): number {
    const released = [...queue.hints.values().take(atMost)];
    if (released.length === 0) return 0;
    fx.rare.reached("hints of a node that left");
    const keys = released.map(({ key }) => key);
    fx.local("hints-dropped", internal, { target, keys, reason: "left" });
    for (const { key, state } of released) {
      const { owners, pending } = this.#view.placement(key, this.#config.n);
      // Nodes that have left may still have a place on the ring until they are moved out. No hints are kept for them.
      const successors = [...owners, ...pending].filter((node) => !this.#hasLeft(node));
      for (const successor of successors)
        if (successor !== this.#node) this.#keep(fx, successor, key, state, internal);
      if (successors.length === 0 || successors.includes(this.#node)) this.#merge(fx, key, state);
      this.#remove(fx, target, queue, key);
    }
    return released.length;
  }

  #accept(fx: ReplicationEffects, from: NodeId, { batch, items, target }: Message<"HINTS">): void {
    const isOwn = target === undefined || target === this.#node;
    // Two nodes that pass each other the same hint would both acknowledge it, and both drop it.
    if (!isOwn && this.#isLeaving) return;
    for (const [key, state] of items) {
      if (isOwn) this.#merge(fx, key, state);
      else this.#keep(fx, target, key, state, internal);
    }
    fx.send(from, { kind: "HINTS_ACK", batch }, internal);
  }

  #merge(fx: ReplicationEffects, key: Key, theirs: KeyState): void {
    const known = this.#store.get(key);
    const state = this.#store.merge(key, known, theirs);
    fx.lab?.merged(key, known, theirs, state);
    if (state === known) return fx.rare.reached("a hint that was known already");
    const { owners: replicas, epoch: term } = this.#view.placement(key, this.#config.n);
    const origin = state.versions.at(-1)?.dot.node ?? this.#node;
    this.#store.replace(fx, key, state, { op: "internal", key }, { op: "hint", origin, replicas, term });
  }
}

/** When the oldest hint expires; 0 when there is none. */
function firstExpiry(hints: Queue["hints"]): TimeMs {
  for (const { expires } of hints.values()) return expires;
  return 0;
}
