/**
 * Anti-entropy: in the end, any two replicas that can communicate have the same data, whatever they missed.
 *
 * Quorums, hints and read repair bring a write to most replicas at once and to the others soon, unless something is
 * lost for good: a hint expired, a disk was replaced, or a key is never read. So each node regularly compares its data
 * with one other node, in turn, and the two exchange the differences. They use Merkle trees over the key ranges that
 * both own. After all faults have ended, this alone makes the replicas equal, when each node has had its turn.
 *
 * The trees are in ./anti-entropy/ranges and shared/kinds/store/merkle. A comparison is in ./anti-entropy/exchange, its other side
 * in ./anti-entropy/answer, and keys that a node holds but does not own are in ./anti-entropy/strays. This module
 * decides when a node compares, and with which other node.
 *
 * While the trees are behind the data, nothing is asked or answered. Messages wait for the few steps that it takes to
 * update the trees, one slice of keys at a time.
 *
 * Source: DeCandia et al. 2007, "Dynamo", §4.7; Demers et al. 1987, "Epidemic Algorithms for Replicated Database
 * Maintenance", §1.3 (compare checksums first, lists of recent updates after).
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { Random } from "../../../random.ts";
import { internal } from "../../../node/outbox.ts";
import { answer, type Question } from "./anti-entropy/answer.ts";
import { MerkleExchange } from "./anti-entropy/exchange.ts";
import type { AntiEntropyMessage } from "./anti-entropy/messages.ts";
import { KeyRanges } from "./anti-entropy/ranges.ts";
import { accept, newerStates } from "./anti-entropy/repair.ts";
import { lacking, Strays } from "./anti-entropy/strays.ts";
import { sendSized } from "./anti-entropy/wire.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { ReplicationMessage } from "./messages.ts";
import type { PartOptions, ReplicationPart } from "./part.ts";

/** Number of keys whose digests are compared with the data at each turn of this node. */
const verifiedKeys = 500;
/** Most changes that may wait to be added to the trees while no comparison is running. */
const backlogMax = 10_000;
/**
 * Most messages that may wait for the trees, and most comparisons that may wait for their turn. Further ones are
 * dropped.
 */
const waitingMax = 100;

export interface AntiEntropyOptions extends PartOptions {
  /** Start time of this life. It makes the names of exchanges unique over restarts. */
  readonly life: number;
  readonly random: Random;
  readonly now: TimeMs;
}

/** Messages that can only be handled when the trees are up to date. */
const needTrees: ReadonlySet<string> = new Set(["COMPARE", "COMPARED", "COMPARE_KEYS", "COMPARED_KEYS"]);

interface Wanted {
  readonly peer: NodeId;
  readonly reason: "interval" | "command";
  readonly id: string;
}

export class AntiEntropy implements ReplicationPart {
  /** Comparisons are less frequent than the settings say by this factor. */
  rarity = 1;
  /** True while the periodic comparisons are left out. */
  skipsTurns = false;
  readonly kinds = [
    "COMPARE",
    "COMPARED",
    "COMPARE_KEYS",
    "COMPARED_KEYS",
    "REPAIR",
    "REPAIRED",
    "DECLINE",
    "OFFER",
    "WANTED",
  ] as const;
  readonly #options: AntiEntropyOptions;
  readonly #strays: Strays;
  readonly #ranges: KeyRanges;
  #exchange: MerkleExchange | null = null;
  /** Comparisons that wait for their turn. */
  readonly #wanted: Wanted[] = [];
  /** Messages that wait for the trees. */
  readonly #inbox: { readonly from: NodeId; readonly message: AntiEntropyMessage }[] = [];
  #exchanges = 0;
  /** The node with which this one compared last. */
  #lastPeer: NodeId | null = null;
  #nextAt: TimeMs;

  constructor(options: AntiEntropyOptions) {
    this.#options = options;
    this.#strays = new Strays(options, () => this.#nextId());
    this.#ranges = new KeyRanges(options, (key) => this.#strays.add(key));
    this.#nextAt = options.now + this.#wait() * options.random();
  }

  get deadline(): TimeMs {
    if (this.#isBehind() || (this.#wanted.length > 0 && !this.#exchange)) return 0;
    return Math.min(
      this.#exchange?.deadline ?? Infinity,
      this.#strays.deadline,
      this.#isPeriodic() ? this.#nextAt : Infinity,
    );
  }

  /** The trees; null while they are behind the data. */
  get upToDateRanges(): KeyRanges | null {
    const { forest } = this.#ranges;
    if (!forest.isUpToDate) forest.takeIn();
    return forest.isUpToDate && this.#ranges.isOnRing ? this.#ranges : null;
  }

  /**
   * Compares the data with `peer`, or with the next node in turn, as soon as the present comparison has ended. `id`
   * names it in the trace. Does nothing when there is no other node.
   */
  compare(fx: ReplicationEffects, id: string, peer: NodeId | null): void {
    this.#followRing(fx);
    if (!this.#options.view.isJoining?.()) this.#strays.turn(fx);
    const chosen = peer ?? this.#nextPeer();
    const isMember = chosen !== null && this.#options.view.ring.nodes.includes(chosen);
    if (!isMember || chosen === this.#options.node || this.#wanted.length >= waitingMax) return;
    this.#wanted.push({ peer: chosen, reason: "command", id });
    this.#advance(fx);
  }

  receive(fx: ReplicationEffects, from: NodeId, message: ReplicationMessage): void {
    if (this.#options.view.status(from) === undefined) return fx.rare.reached("a comparison with a stranger");
    this.#followRing(fx);
    // The replica passes only messages of this part's kinds.
    const own = message as AntiEntropyMessage;
    if (!needTrees.has(own.kind)) this.#handle(fx, from, own);
    else if (this.#inbox.length < waitingMax) this.#inbox.push({ from, message: own });
    this.#advance(fx);
    if (this.#inbox.length > 0) fx.rare.reached("a comparison waits for the trees");
  }

  tick(fx: ReplicationEffects): void {
    this.#followRing(fx);
    if (this.#isPeriodic()) {
      const isEarly = this.#exchange === null && fx.rare.buggify("a comparison out of turn");
      if (this.#nextAt <= fx.now || isEarly) this.#turn(fx);
    }
    this.#advance(fx);
    this.#strays.tick(fx);
  }

  /** Gives up all comparisons, because this node's keys may be outdated. */
  abandon(fx: ReplicationEffects): void {
    this.#inbox.length = 0;
    this.#strays.clear();
    if (this.#exchange?.isOver === false) this.#exchange.giveUp(fx);
    this.#exchange = null;
  }

  #isPeriodic(): boolean {
    const { config, view } = this.#options;
    return config.antiEntropyInterval > 0 && view.ring.nodes.length > 1;
  }

  /**
   * A random time between three and five quarters of the interval, so that nodes do not all compare at the same time.
   */
  #wait(): TimeMs {
    return this.rarity * this.#options.config.antiEntropyInterval * (0.75 + this.#options.random() / 2);
  }

  /** True when the trees are needed but not up to date, or when too many changes wait. */
  #isBehind(): boolean {
    const { forest } = this.#ranges;
    if (forest.isUpToDate) return false;
    const isAwaited = this.#inbox.length > 0 || (this.#wanted.length > 0 && !this.#exchange);
    return isAwaited || forest.isBuilding || forest.backlog > backlogMax;
  }

  #turn(fx: ReplicationEffects): void {
    this.#nextAt = fx.now + this.#wait();
    if (this.skipsTurns) return;
    this.#verify(fx);
    if (this.#options.view.isJoining?.()) return;
    this.#strays.turn(fx);
    if (this.#options.store.all.size === 0 || this.#exchange || this.#wanted.length > 0) return;
    const peer = this.#nextPeer();
    if (peer !== null) this.#wanted.push({ peer, reason: "interval", id: this.#nextId() });
  }

  /**
   * Compares the trees with the data, one slice per turn. If they differ, the trees have an error and are built again.
   */
  #verify(fx: ReplicationEffects): void {
    const { forest } = this.#ranges;
    if (forest.isBuilding) return;
    const keys = forest.verify(verifiedKeys);
    if (keys.length === 0) return;
    fx.local("tree-mismatch", internal, { keys });
    forest.rebuild();
  }

  #followRing(fx: ReplicationEffects): void {
    if (!this.#ranges.followRing()) return;
    this.#strays.clear();
    if (!this.#exchange) return;
    fx.rare.reached("the ring moved during a comparison");
    this.#exchange.giveUp(fx);
    this.#exchange = null;
  }

  /** Continues everything that waited for the trees, for its turn or for a time. */
  #advance(fx: ReplicationEffects): void {
    const { forest } = this.#ranges;
    if (this.#exchange?.isOver) this.#exchange = null;
    const isDue = (this.#exchange?.deadline ?? Infinity) <= fx.now;
    if (this.#isBehind() || (isDue && !forest.isUpToDate)) forest.takeIn();
    if (!forest.isUpToDate) return;
    while (this.#inbox.length > 0) {
      const { from, message } = this.#inbox.shift()!;
      this.#handle(fx, from, message);
    }
    this.#exchange?.tick(fx);
    if (this.#exchange?.isOver) this.#exchange = null;
    while (!this.#exchange && this.#wanted.length > 0) this.#begin(fx, this.#wanted.shift()!);
  }

  #begin(fx: ReplicationEffects, { peer, reason, id }: Wanted): void {
    if (reason === "interval" && this.#ranges.sharedWith(peer).length === 0) return;
    this.#exchange = new MerkleExchange({ id, peer, reason, ranges: this.#ranges, data: this.#options });
    this.#exchange.start(fx);
  }

  #handle(fx: ReplicationEffects, from: NodeId, message: AntiEntropyMessage): void {
    const { exchange, step } = message;
    switch (message.kind) {
      case "COMPARE":
      case "COMPARE_KEYS":
        this.#answer(fx, from, message);
        break;
      case "REPAIR": {
        accept(fx, this.#options, from, message.items);
        const newer = newerStates(this.#options.store, message.items);
        sendSized(fx, from, { kind: "REPAIRED", exchange, step, ...newer });
        break;
      }
      case "OFFER":
        sendSized(fx, from, { kind: "WANTED", exchange, step, keys: lacking(this.#options, message.keys) });
        break;
      default:
        if (this.#exchange?.id === exchange && this.#exchange.peer === from)
          this.#exchange.receive(fx, message);
        else this.#strays.receive(fx, from, message);
    }
  }

  #answer(fx: ReplicationEffects, from: NodeId, question: Question): void {
    sendSized(fx, from, answer(this.#ranges, from, question));
    if (fx.rare.buggify("a comparison answered twice"))
      sendSized(fx, from, answer(this.#ranges, from, question));
  }

  /** The next node by name that can answer and may own some of the same keys. */
  #nextPeer(): NodeId | null {
    const { node, view } = this.#options;
    const others = this.#ranges.nodes.filter((other) => other !== node && view.status(other) === "alive");
    const last = this.#lastPeer;
    const next = others.find((other) => last !== null && other > last) ?? others[0] ?? null;
    this.#lastPeer = next;
    return next;
  }

  #nextId(): string {
    const { node, life } = this.#options;
    this.#exchanges += 1;
    return `${node}.${life.toString(36)}.e${this.#exchanges}`;
  }
}
