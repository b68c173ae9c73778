/**
 * Cleanup: drops the keys that this node no longer owns, so that adding a node makes room.
 *
 * A run goes through these keys in batches. Each batch is offered to all its owners, which ask for what they lack and
 * then confirm it (./cleanup/confirm). A key is dropped only if all of this is true:
 *
 * 1. No node joins, leaves or is rebuilt. A future owner holds keys that it does not own yet (CASSANDRA-16418).
 * 2. Every owner has confirmed. So N durable copies remain, and every quorum has the key's versions.
 * 3. They knew the same records of the ring as this node, and it has learned no other since. Records only grow, so two
 *    nodes never drop a key because of each other's copy.
 * 4. No handover has arrived since the offer. It may come before the news of its move, and its sender relies on this copy.
 * 5. The key has not changed since the offer.
 * 6. No client has asked for this copy (./cleanup/extra-copies).
 *
 * The step that drops a key also limits the node's name (./cleanup/actor-names). Nothing else is durable: after a
 * restart, the next run offers what is left.
 *
 * The messages are those of anti-entropy with the field `cleanup`.
 *
 * Source: Cassandra's `nodetool cleanup`, which asks nobody; Riak's handoff, which deletes after the receiver's answer.
 */
import type { KeyState } from "../../../clock/dotted.ts";
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { digestText } from "../merkle/digest.ts";
import { hashOfHashes } from "../merkle/tree.ts";
import type { AntiEntropyMessage } from "./anti-entropy/messages.ts";
import { batchKeysMax } from "./anti-entropy/repair.ts";
import { sendSized, type Unsized } from "./anti-entropy/wire.ts";
import { takeBatch } from "./batch.ts";
import type { ActorNames } from "./cleanup/actor-names.ts";
import { confirm, type ConfirmOptions } from "./cleanup/confirm.ts";
import {
  UnownedKeys,
  type UnownedKeysOptions,
  type UnownedRange,
  type UnownedTotals,
} from "./cleanup/unowned-keys.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { Message, ReplicationMessage } from "./messages.ts";
import { isReachable } from "./reach.ts";
import type { Placements } from "./rebalance/placements.ts";
import type { Records, TopologyRecord } from "./rebalance/records.ts";

/** The pause after an automatic run, in request timeouts. The first run on a ring waits for one. */
const pauseTimeouts = 5;

export interface CleanupOptions extends ConfirmOptions, UnownedKeysOptions {
  readonly records: Records;
  readonly placements: Placements;
  readonly names: ActorNames;
  /** Start time of this life. It makes the names of batches unique over restarts. */
  readonly life: number;
}

/** Why an owner has not confirmed. */
export type CleanupObstacle = "dead" | "no_answer" | "other_ring" | "not_durable";

export interface CleanupProgress {
  /** While the ring moves, no key awaits cleanup. While the node counts, `unowned` is not complete. */
  readonly status: "idle" | "ring_moving" | "counting" | "running";
  readonly unowned: UnownedTotals;
  /** The keys that it does not own but keeps, because they were written with more than N replicas. */
  readonly extraCopies: number;
  /** The keys that this life has dropped. */
  readonly dropped: number;
  /** Of the latest run on this ring. */
  readonly obstacles: ReadonlyMap<NodeId, CleanupObstacle>;
}

interface Batch {
  readonly exchange: string;
  readonly owners: readonly NodeId[];
  /** The keys with the states that were offered. */
  readonly items: Map<Key, KeyState>;
  /** The owners that have not confirmed yet, each with the step that it must answer. */
  readonly awaited: Map<NodeId, number>;
  deadline: TimeMs;
}

export class Cleanup {
  readonly #options: CleanupOptions;
  readonly #unowned: UnownedKeys;
  /** The ranges that the present run has still to clean up; null between runs. */
  #run: UnownedRange[] | null = null;
  #batch: Batch | null = null;
  #batches = 0;
  #dropped = 0;
  #isRequested = false;
  /** The earliest time for an automatic run. */
  #nextAt: TimeMs = 0;
  readonly #obstacles = new Map<NodeId, CleanupObstacle>();

  constructor(options: CleanupOptions) {
    this.#options = options;
    this.#unowned = new UnownedKeys(options);
  }

  get deadline(): TimeMs {
    if (this.#batch !== null) return this.#batch.deadline;
    if (this.#isRequested || this.#unowned.isSearching) return 0;
    return this.#options.config.autoCleanup && this.#unowned.totals.keys > 0 ? this.#nextAt : Infinity;
  }

  get progress(): CleanupProgress {
    return {
      status: this.#status,
      unowned: this.#unowned.totals,
      extraCopies: this.#unowned.extraCopies,
      dropped: this.#dropped,
      obstacles: this.#obstacles,
    };
  }

  /** Asks for a run, unless one is under way. */
  request(): void {
    this.#isRequested = this.#run === null;
  }

  /** Ends the run. What the owners have confirmed of the present batch does not count any more. */
  cancel(now: TimeMs, timeouts = pauseTimeouts): void {
    this.#isRequested = false;
    this.#run = this.#batch = null;
    this.#nextAt = now + timeouts * this.#options.config.requestTimeout;
  }

  /** Must be called in each step that changes a record of the ring, and in the first one. */
  ringChanged(now: TimeMs): void {
    this.cancel(now, 1);
    this.#obstacles.clear();
    this.#unowned.follow(this.#isAtRest ? this.#options.placements.ring : null);
  }

  /** Whether a message of anti-entropy belongs to a cleanup. */
  handles(message: AntiEntropyMessage): boolean {
    if (message.kind === "DECLINE") return message.exchange === this.#batch?.exchange;
    return message.cleanup !== undefined;
  }

  receive(fx: ReplicationEffects, from: NodeId, message: ReplicationMessage): void {
    if (message.kind === "OFFER" || message.kind === "REPAIR")
      sendSized(
        fx,
        from,
        confirm(fx, this.#options, from, message, fingerprintOf(this.#options.records.all)),
      );
    else if (message.kind === "WANTED" || message.kind === "REPAIRED" || message.kind === "DECLINE")
      this.#answered(fx, from, message);
  }

  tick(fx: ReplicationEffects): void {
    if (this.deadline > fx.now) return;
    if (this.#batch !== null) return this.#giveUp(fx, [...this.#batch.awaited.keys()], "no_answer");
    if (this.#unowned.isSearching) return this.#unowned.scan();
    this.#isRequested = false;
    this.#obstacles.clear();
    this.#run = [...this.#unowned.ranges];
    this.#next(fx);
  }

  get #status(): CleanupProgress["status"] {
    if (!this.#isAtRest) return "ring_moving";
    if (this.#unowned.isSearching) return "counting";
    return this.#isRequested || this.#run !== null ? "running" : "idle";
  }

  get #isAtRest(): boolean {
    const { node, records } = this.#options;
    return records.get(node)?.phase === "serving" && records.unfinished.length === 0;
  }

  /** Offers the next batch, or ends the run. An owner that has failed is not asked again in this run. */
  #next(fx: ReplicationEffects): void {
    const { node, view } = this.#options;
    for (const run = this.#run!; run.length > 0; run.pop()) {
      const range = run.at(-1)!;
      if (range.keys.size === 0) continue;
      for (const owner of range.owners)
        if (!isReachable(view, node, owner)) this.#obstacles.set(owner, "dead");
      if (!range.owners.some((owner) => this.#obstacles.has(owner))) return this.#offer(fx, range);
    }
    this.cancel(fx.now);
  }

  #offer(fx: ReplicationEffects, { owners, keys: unowned }: UnownedRange): void {
    const { node, life, store, config, records } = this.#options;
    const keysMax = fx.rare.buggify("cleanup in batches of one key") ? 1 : batchKeysMax;
    const items = takeBatch(unowned.keys(), store, keysMax);
    const exchange = `${node}.${life.toString(36)}.c${++this.#batches}`;
    const awaited = new Map(owners.map((owner) => [owner, 1]));
    this.#batch = {
      exchange,
      owners,
      items: new Map(items),
      awaited,
      deadline: fx.now + config.requestTimeout,
    };
    const keys = items.map(([key, { context }]) => [key, context] as const);
    const digests = items.map(([key, state]) => digestText(key, state));
    const cleanup = fingerprintOf(records.all);
    for (const owner of owners)
      this.#ask(fx, owner, { kind: "OFFER", exchange, step: 1, cleanup, keys, digests });
  }

  #ask(fx: ReplicationEffects, owner: NodeId, question: Unsized): void {
    const { durability } = this.#options;
    sendSized(fx, owner, durability === "synced" ? question : { ...question, durability });
  }

  #answered(fx: ReplicationEffects, from: NodeId, answer: Message<"WANTED" | "REPAIRED" | "DECLINE">): void {
    const batch = this.#batch;
    const { exchange, step, cleanup } = answer;
    if (batch?.exchange !== exchange || batch.awaited.get(from) !== step) return;
    if (answer.kind === "DECLINE")
      return this.#giveUp(fx, [from], answer.reason === "ring" ? "other_ring" : "not_durable");
    if (answer.kind === "WANTED") this.#keepExtraCopies(fx, batch, answer);
    const wanted = new Set(answer.kind === "WANTED" ? answer.keys : []);
    const items = [...batch.items].filter(([key]) => wanted.has(key));
    if (items.length > 0) {
      fx.rare.reached("a key sent to its owner before a cleanup");
      batch.awaited.set(from, 2);
      batch.deadline = fx.now + this.#options.config.requestTimeout;
      this.#ask(fx, from, { kind: "REPAIR", exchange, step: 2, cleanup: cleanup!, items });
      return;
    }
    batch.awaited.delete(from);
    if (batch.awaited.size > 0) return;
    this.#drop(fx, batch);
    this.#next(fx);
  }

  /** A copy that came as a hint does not say that a client has asked for it, but an owner knows. */
  #keepExtraCopies(fx: ReplicationEffects, { items }: Batch, { extra = [] }: Message<"WANTED">): void {
    const { store } = this.#options;
    for (const [key, replicas] of extra)
      if (items.delete(key) && store.all.has(key)) store.logAgain(fx, key, replicas);
  }

  #giveUp(fx: ReplicationEffects, owners: readonly NodeId[], obstacle: CleanupObstacle): void {
    fx.rare.reached("a cleanup that an owner did not confirm");
    for (const owner of owners) this.#obstacles.set(owner, obstacle);
    this.#next(fx);
  }

  #drop(fx: ReplicationEffects, { items, owners }: Batch): void {
    const { node, store, names, records, placements, config } = this.#options;
    const keys = [...items.keys()].filter((key) => store.get(key) === items.get(key));
    if (keys.length === 0) return;
    fx.rare.reached("keys cleaned up");
    const { nodes, virtualNodes, zones } = placements.ring;
    const ownership = { nodes, virtualNodes, ...(zones && { zones }), n: config.n };
    for (const key of keys) names.dropped(fx, key, store.get(key), ownership);
    store.cleanUp(fx, keys, { term: records.epoch, origin: node, replicas: owners });
    this.#dropped += keys.length;
  }
}

/** Equal on nodes with the same records. They have the same N and virtual nodes, or they would refuse each other. */
const fingerprintOf = memoise((records: readonly TopologyRecord[]) =>
  hashOfHashes(
    records.map(({ node, phase, version, zone }) => `${node} ${phase} ${version};${zone ? `${zone};` : ""}`),
  ),
);
