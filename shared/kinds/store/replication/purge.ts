/**
 * Tombstone purge (garbage collection): removes data for good when all members agree. That is old tombstones, and clock
 * entries of nodes that left.
 *
 * A delete writes a tombstone. Without it, a replica that missed the delete would give the old value back to the
 * others, and the deleted key would return. So a tombstone may be purged only when no copy is older than it. The
 * rule: a key that has only tombstones is purged when every member has confirmed that it holds exactly this state,
 * unchanged for the tombstone's lifetime, or nothing, and that it keeps no hint for the key. Members are all nodes that
 * have not left, because former owners have copies too. A node that is dead, suspected or cut off cannot confirm, and
 * meanwhile nothing is purged. A node that was evicted is not a member and is not asked. If it
 * comes back with its old disk, it quarantines its data when something was purged without it (see
 * rebalance/missed-purges).
 *
 * A node flushes its log before it agrees, also with sync "off". Otherwise a power cut could take its tombstone, and
 * leave the value that the others have forgotten.
 *
 * Nothing is purged either while so few nodes run that decommissioned ones could restart without meeting them.
 *
 * A tombstone also keeps the idempotency records of the requests that wrote the key. A retry is promised to be
 * recognised for a day, so a tombstone with such records stays that long, even if its lifetime is shorter.
 *
 * There are two phases. The first owner of a key asks all members. When all have agreed, it tells them to purge the
 * key, and each does so if its state is still the agreed one. A write in between changes the state, and then its node
 * keeps the key with the tombstone. If the second message is lost, a tombstone stays on some node, and that node asks
 * the others itself a lifetime later. Nothing else depends on messages: they may be lost, duplicated or late.
 *
 * A late message could still bring the value back: a copy of an older state (a write, a repair, a hint, a handed over
 * key) that a member sent before it had the tombstone, and that arrives after the key was purged. Every member held
 * its state unchanged for the lifetime, so such a message is older than that. So the lifetime is the longest time that
 * a message may be on its way. This is the only assumption about time here. All times come from the timers of each node
 * and never from the wall clock, so a wrong stamp has no effect. A request under way holds older states until its
 * time-out, and a hint until the end of its lifetime. Both must be shorter than the lifetime of tombstones, and other
 * configurations are refused.
 *
 * After that, the key begins again without a history. Dots stay unique, because they count the events of a node and not
 * the writes of the key. So the next dot of a node is larger than all earlier ones, including the purged ones. A
 * context may then contain only that dot. It means that all earlier writes of the node were seen, and that is true,
 * because they were deleted.
 *
 * If a member does not agree because it holds another state, it gets the state of the asking node, because writes do
 * not update copies on former owners. It agrees when it has held that state for the lifetime.
 *
 * Clock entries of nodes that left are removed from contexts by the same agreement (see purge/departed).
 *
 * Source: the solution of Riak's kv679 and Cassandra's gc_grace_seconds, with an agreement instead of a guess; for the
 * two phases Golding 1992, "Weak-consistency group communication and membership" (a log is purged of what all have
 * acknowledged).
 */
import { merge } from "../../../clock/vector-clock.ts";
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import { internal } from "../../../node/outbox.ts";
import { digestText } from "../merkle/digest.ts";
import type { KeyDigest } from "./anti-entropy/messages.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { PartOptions, ReplicationPart } from "./part.ts";
import { Candidates, type PurgeKind } from "./purge/candidates.ts";
import { sendCatchUp, mergeCatchUp } from "./purge/catch-up.ts";
import { departedIn, withoutDeparted } from "./purge/departed.ts";
import type { MissedPurges } from "./rebalance/missed-purges.ts";
import type { PurgeHistory } from "./rebalance/purge-history.ts";
import type { PurgeMessage, ReplicationMessage } from "./messages.ts";

/** Most keys in one agreement. */
const batchKeysMax = 100;
const keysPerStep = 1_000;
/** Pause between two batches. It limits the work to 2,000 keys per second, beside the node's other work. */
const batchGap: TimeMs = 50;
/** Shortest pause between two rounds. The usual one is a tenth of the lifetime. */
const roundGapMin: TimeMs = 2_000;

const messages = {
  reap: { ask: "REAP_ASK", answer: "REAP_ANSWER", go: "REAP" },
  prune: { ask: "PRUNE_ASK", answer: "PRUNE_ANSWER", go: "PRUNE" },
} as const;

interface Batch {
  readonly number: number;
  readonly purgeKind: PurgeKind;
  readonly members: readonly NodeId[];
  /** The keys on which all members have agreed so far. */
  items: readonly KeyDigest[];
  readonly waitingFor: Set<NodeId>;
  /** The number of each answer among the votes of its member (rebalance/purge-history). */
  readonly votes: Record<string, number>;
  readonly deadline: TimeMs;
}

export interface PurgeOptions extends PartOptions {
  /** Whether this node keeps a hint for the key, for any owner, or holds a row of it back. */
  readonly hasHint: (key: Key) => boolean;
  readonly missed: MissedPurges;
  readonly purges: PurgeHistory;
  readonly now: TimeMs;
  /** How long earlier lives have held the tombstone of a key. When absent, 0. */
  readonly ageOf?: (key: Key) => TimeMs;
}

export class TombstonePurge implements ReplicationPart {
  readonly kinds = [
    "REAP_ASK",
    "REAP_ANSWER",
    "REAP",
    "PRUNE_ASK",
    "PRUNE_ANSWER",
    "PRUNE",
    "CATCH_UP",
  ] as const;
  readonly #options: PurgeOptions;
  readonly #lifetime: TimeMs;
  readonly #candidates: Candidates;
  /** The candidates that the present round has not checked yet; null between rounds. */
  #round: Iterator<Key> | null = null;
  #batch: Batch | null = null;
  #batches = 0;
  /** The earliest time for the next batch or round. */
  #nextAt: TimeMs = 0;

  constructor(options: PurgeOptions) {
    const { store, view, config, now } = options;
    this.#options = options;
    this.#lifetime = config.tombstoneLifetime;
    this.#candidates = new Candidates(store.all, view.ring.nodes, this.#lifetime, now, options.ageOf);
    store.watch((key, state, at) => this.#candidates.changed(key, state, at));
  }

  get deadline(): TimeMs {
    if (this.#candidates.isSearching) return 0;
    if (this.#batch !== null) return this.#batch.deadline;
    if (this.#round !== null) return this.#nextAt;
    return Math.max(this.#nextAt, this.#candidates.next + this.#margin());
  }

  get hasCandidates(): boolean {
    return this.#candidates.next < Infinity;
  }

  /** True when the key, or an entry of its context, will be purged once it is old enough. */
  isCandidate(key: Key): boolean {
    return this.#candidates.due(key) !== null;
  }

  /** Must be called when the view's ring has changed, because a node that left may have clock entries. */
  ringChanged(): void {
    const { view, store } = this.#options;
    this.#candidates.membersChanged(view.ring.nodes, store.all);
  }

  receive(fx: ReplicationEffects, from: NodeId, message: ReplicationMessage): void {
    switch (message.kind) {
      case "REAP_ASK":
      case "PRUNE_ASK": {
        const { batch, members, items } = message;
        const agreed = this.#agreed(fx, members, items);
        if (agreed.length > 0) fx.requireFlush();
        const vote = agreed.length > 0 && { vote: this.#options.purges.vote(fx) };
        const differing = items.filter(([key, digest]) => this.#isOther(key, digest)).map(([key]) => key);
        fx.send(
          from,
          {
            kind: messages[purgeKindOf(message.kind)].answer,
            batch,
            agreed,
            differing,
            ...vote,
            ...this.#options.purges.wireFields,
          },
          internal,
        );
        break;
      }
      case "REAP_ANSWER":
      case "PRUNE_ANSWER":
        this.#options.purges.learn(fx, message.purges);
        this.#catchUp(fx, from, message.batch, message.differing);
        this.#answered(fx, from, message.batch, message.agreed, message.vote);
        break;
      case "CATCH_UP":
        mergeCatchUp(fx, this.#options, from, message.items);
        break;
      case "REAP":
      case "PRUNE":
        if (message.purges === undefined) this.#options.purges.addUnlisted(fx);
        else this.#options.purges.learn(fx, message.purges);
        this.#carryOut(fx, purgeKindOf(message.kind), message.members, message.items);
        break;
      default:
        throw new Error(`${message.kind} is not a message of the tombstone purge`);
    }
  }

  tick(fx: ReplicationEffects): void {
    this.#candidates.scan(keysPerStep, fx.now);
    if (this.#batch !== null && this.#batch.deadline <= fx.now) {
      fx.rare.reached("an agreement to forget given up");
      this.#endRound(fx);
    }
    if (this.#batch !== null || fx.now < this.#nextAt) return;
    if (this.#round !== null) this.#scan(fx);
    else if (this.#candidates.next + this.#margin() <= fx.now) this.#beginRound(fx);
  }

  /** The time by which this node asks later than it would agree, because the other members got the state a little later. */
  #margin(): TimeMs {
    return this.#options.config.requestTimeout;
  }

  #beginRound(fx: ReplicationEffects): void {
    if (!this.#mayPurge()) {
      fx.rare.reached("forgetting waits for a member");
      this.#endRound(fx);
      return;
    }
    this.#round = this.#candidates.dueBy(fx.now - this.#margin());
    this.#scan(fx);
  }

  #endRound(fx: ReplicationEffects): void {
    this.#batch = null;
    this.#round = null;
    this.#nextAt = fx.now + Math.max(roundGapMin, this.#lifetime / 10);
  }

  /** Checks the next candidates, and asks the members about those for which this node is responsible. */
  #scan(fx: ReplicationEffects): void {
    const items: KeyDigest[] = [];
    let purgeKind: PurgeKind | null = null;
    this.#nextAt = fx.now + batchGap;
    const keysMax = fx.rare.buggify("one key forgotten at a time") ? 1 : batchKeysMax;
    for (let seen = 0; seen < keysPerStep && items.length < keysMax; seen++) {
      const { done, value: key } = this.#round!.next();
      if (done) {
        this.#round = null;
        break;
      }
      const state = this.#options.store.get(key);
      const wanted = this.#candidates.purgeKind(state);
      if (wanted === null || !this.#isMine(fx.now, key) || this.#options.hasHint(key)) continue;
      purgeKind ??= wanted;
      // A batch contains one kind of task. Other candidates are checked again in the next round.
      if (wanted === purgeKind) items.push([key, digestText(key, state)]);
    }
    if (purgeKind !== null) this.#ask(fx, purgeKind, items);
    else if (this.#round === null) this.#endRound(fx);
  }

  /** The first owner asks. If it does not hold the key, a node that does asks a lifetime later. */
  #isMine(now: TimeMs, key: Key): boolean {
    const { view, node } = this.#options;
    if (view.placement(key, 1).owners[0] === node) return true;
    return this.#candidates.due(key)! + this.#lifetime + 2 * this.#margin() <= now;
  }

  #ask(fx: ReplicationEffects, purgeKind: PurgeKind, items: readonly KeyDigest[]): void {
    const { node, config, view } = this.#options;
    const members = view.ring.nodes;
    const number = ++this.#batches;
    const waitingFor = new Set(members.filter((member) => member !== node));
    const deadline = fx.now + config.requestTimeout;
    this.#batch = { number, purgeKind, members, items, waitingFor, votes: {}, deadline };
    for (const member of waitingFor) {
      fx.send(member, { kind: messages[purgeKind].ask, batch: number, members, items }, internal);
    }
    this.#settle(fx);
  }

  #answered(fx: ReplicationEffects, from: NodeId, number: number, agreed: readonly Key[], vote = 0): void {
    const batch = this.#batch;
    if (batch?.number !== number || !batch.waitingFor.delete(from)) return;
    if (vote > 0) batch.votes[from] = vote;
    const both = new Set(agreed);
    batch.items = batch.items.filter(([key]) => both.has(key));
    this.#settle(fx);
  }

  #settle(fx: ReplicationEffects): void {
    const { purgeKind, members, items, waitingFor, votes } = this.#batch!;
    if (waitingFor.size > 0 && items.length > 0) return;
    this.#batch = null;
    if (this.#round === null) this.#endRound(fx);
    if (items.length === 0) return fx.rare.reached("nothing agreed to be forgotten");
    // If a member has joined, left or become silent since the question, it was not asked or may have learned something
    // new. So nothing is purged.
    if (!this.#areMembers(members) || !this.#mayPurge()) return;
    const { node, store, purges: history } = this.#options;
    const contexts = items.map(([key]) => merge(store.get(key).context, store.purged(key)));
    const purges = history.after(contexts, { ...votes, [node]: history.vote(fx) });
    history.learn(fx, purges);
    fx.requireFlush();
    const go = { kind: messages[purgeKind].go, members, items, purges };
    for (const member of members) if (member !== this.#options.node) fx.send(member, go, internal);
    this.#carryOut(fx, purgeKind, members, items);
  }

  /** The keys that this node does not hold, or holds in exactly this state for long enough. */
  #agreed(fx: ReplicationEffects, members: readonly NodeId[], items: readonly KeyDigest[]): Key[] {
    if (!this.#areMembers(members) || this.#options.view.mayVote?.(members) === false) return [];
    return items
      .filter(([key, digest]) => {
        if (this.#options.hasHint(key)) return false;
        return !this.#options.store.all.has(key) || this.#isDue(fx, key, digest);
      })
      .map(([key]) => key);
  }

  #carryOut(
    fx: ReplicationEffects,
    purgeKind: PurgeKind,
    members: readonly NodeId[],
    items: readonly KeyDigest[],
  ): void {
    if (!this.#areMembers(members)) return;
    const keys = items.filter(([key, digest]) => this.#isDue(fx, key, digest)).map(([key]) => key);
    if (items.length > keys.length) fx.rare.reached("a key changed before it was forgotten");
    if (keys.length === 0) return;
    this.#options.missed.recordPurge(fx);
    if (purgeKind === "reap") this.#reap(fx, keys);
    else this.#prune(fx, keys);
    this.#options.purges.save(fx);
  }

  #reap(fx: ReplicationEffects, keys: readonly Key[]): void {
    const { store, hasHint } = this.#options;
    const reaped = keys.filter(
      (key) => this.#candidates.purgeKind(store.get(key)) === "reap" && !hasHint(key),
    );
    if (reaped.length > 0) store.reap(fx, reaped);
  }

  #prune(fx: ReplicationEffects, keys: readonly Key[]): void {
    const { node, config, view, store } = this.#options;
    const members = new Set<string>(view.ring.nodes);
    const departed = new Set(keys.flatMap((key) => departedIn(store.get(key), members)));
    if (departed.size === 0) return;
    fx.local("pruned", internal, { nodes: [...departed].sort(), keys });
    for (const key of keys) {
      const state = withoutDeparted(store.get(key), members);
      const replicas = view.placement(key, config.n).owners;
      store.replace(fx, key, state, internal, { op: "prune", origin: node, replicas });
    }
  }

  /** `from` has answered that it holds other states of these keys, so it gets this node's states. */
  #catchUp(fx: ReplicationEffects, from: NodeId, number: number, differing: readonly Key[]): void {
    const batch = this.#batch;
    if (batch?.number !== number || !batch.waitingFor.has(from)) return;
    const others = new Set(differing);
    const keys = batch.items.map(([key]) => key).filter((key) => others.has(key));
    sendCatchUp(fx, this.#options.store, from, keys);
  }

  /** True when this node has held exactly this state for long enough. */
  #isDue({ now }: ReplicationEffects, key: Key, digest: string): boolean {
    const due = this.#candidates.due(key);
    return due !== null && due <= now && digestText(key, this.#options.store.get(key)) === digest;
  }

  #isOther(key: Key, digest: string): boolean {
    const { store } = this.#options;
    return store.all.has(key) && digestText(key, store.get(key)) !== digest;
  }

  #areMembers(members: readonly NodeId[]): boolean {
    const { nodes } = this.#options.view.ring;
    return nodes.length === members.length && nodes.every((node, i) => node === members[i]);
  }

  #mayPurge(): boolean {
    const { node, view, missed, config } = this.#options;
    const areAllAlive = view.ring.nodes.every((member) => member === node || view.status(member) === "alive");
    if (view.mayVote?.(view.ring.nodes) === false) return false;
    return areAllAlive && missed.wouldReachDecommissioned(config);
  }
}

const purgeKindOf = (kind: PurgeMessage["kind"]): PurgeKind => (kind.startsWith("REAP") ? "reap" : "prune");
