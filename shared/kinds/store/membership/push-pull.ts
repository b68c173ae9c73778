/**
 * Push-pull (a full state exchange): two nodes send each other everything they believe about members.
 *
 * Rumours carry changes, and end after a while. Whole views repair what rumours missed: the past of a newcomer, a
 * rumour that was lost with all its copies, or the other half of a cluster that was cut in two. There are three cases.
 * A starting node asks its seeds, and members known from an earlier life, until one of them answers. Rarely, each node
 * exchanges views with a random member. And rarely with a dead one: after a partition both halves have declared each
 * other dead, nobody else would ever try again, and they would stay two clusters for good.
 *
 * Source: memberlist's push-pull and Serf's reconnect; Das, Gupta, Motivala 2002 leave joining open.
 */
import type { RarePaths } from "../../../buggify.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { Beliefs } from "./beliefs.ts";
import { sample } from "./random.ts";
import type { Random } from "../../../random.ts";
import type { Member, MembershipConfig, MembershipEffects } from "./types.ts";

/** Number of addresses tried at once: with many seeds, not all need to answer. */
const joinsAtOnce = 3;

/** The longest pause between tries of an address without an answer, in reconnect intervals. */
const retryPauseMax = 64;

/**
 * Above this cluster size, each doubling makes the period longer by one unit, because whole views grow with the cluster
 * too.
 */
const pushPullScaleAt = 32;

export class PushPull {
  readonly #config: MembershipConfig;
  readonly #beliefs: Beliefs;
  readonly #random: Random;
  readonly #rare: RarePaths;
  /** Addresses whose member is not known yet. */
  readonly #joining = new Set<string>();
  /** Pause before these are tried again; null while no node has answered yet, and they are tried often. */
  #retryPause: TimeMs | null = null;
  /** Members asked by name: their answers do not end a join. */
  readonly #asked = new Set<NodeId>();
  #joinAt: TimeMs = Infinity;
  #pushPullAt: TimeMs = Infinity;
  #reconnectAt: TimeMs = Infinity;
  #strangerAt: TimeMs = 0;

  constructor(config: MembershipConfig, beliefs: Beliefs, random: Random, rare: RarePaths) {
    this.#config = config;
    this.#beliefs = beliefs;
    this.#random = random;
    this.#rare = rare;
  }

  /** The first exchange comes early: when many nodes join at once, a newcomer may have missed a rumour. */
  start(now: TimeMs): void {
    this.#pushPullAt = now + 2 * this.#jittered(this.#config.probeInterval);
  }

  stop(): void {
    this.#joining.clear();
    this.#joinAt = Infinity;
    this.#pushPullAt = Infinity;
    this.#reconnectAt = Infinity;
  }

  get deadline(): TimeMs {
    return Math.min(this.#joinAt, this.#pushPullAt, this.#reconnectAt);
  }

  delay(lateness: TimeMs): void {
    this.#joinAt += lateness;
    this.#pushPullAt += lateness;
    this.#reconnectAt += lateness;
  }

  join(now: TimeMs, addresses: readonly string[], fx: MembershipEffects): void {
    for (const address of addresses) {
      if (address !== this.#beliefs.table.self.address) this.#joining.add(address);
    }
    this.#retryPause = null;
    if (this.#joining.size > 0) this.#tryJoin(now, fx);
  }

  tick(now: TimeMs, fx: MembershipEffects): void {
    if (now >= this.#joinAt) this.#tryJoin(now, fx);
    if (now >= this.#pushPullAt) {
      const period = this.#rare.buggify("a full exchange soon after another")
        ? this.#config.probeInterval
        : this.#period();
      this.#pushPullAt = now + this.#jittered(period);
      this.#askOne((member) => member.status === "alive", fx);
    }
    if (now >= this.#reconnectAt) {
      this.#reconnectAt = Infinity;
      this.#rare.reached("a dead member tried again");
      this.#askOne((member) => member.status === "dead", fx);
    }
    if (this.#beliefs.table.dead === 0) this.#reconnectAt = Infinity;
    else if (this.#reconnectAt === Infinity) {
      const early = this.#rare.buggify("a dead member tried again early");
      this.#reconnectAt =
        now + this.#jittered(early ? this.#config.probeInterval : this.#config.reconnectInterval);
    }
  }

  /**
   * A view has arrived in answer to this node's own. Addresses without a known member are still tried, ever more
   * rarely: of several nodes that start together, two may answer each other first, and would otherwise stay a cluster
   * of their own.
   */
  answered(now: TimeMs, from: NodeId): void {
    if (this.#asked.delete(from) || this.#retryPause !== null) return;
    this.#retryPause = this.#config.reconnectInterval;
    this.#waitToJoin(now);
  }

  /** This node's own JOIN has arrived: one of the addresses is its own. */
  answeredBySelf(): void {
    if (this.#joining.size > 1) return;
    this.#joining.clear();
    this.#joinAt = Infinity;
  }

  /**
   * Called when an unknown node sends a message: it may know this node from before its memory was lost, or its rumour
   * has not arrived yet.
   */
  meet(now: TimeMs, stranger: { node: NodeId; address: string }, fx: MembershipEffects): void {
    if (now < this.#strangerAt) return;
    this.#strangerAt = now + this.#config.joinRetryInterval;
    this.#ask(stranger, fx);
  }

  #tryJoin(now: TimeMs, fx: MembershipEffects): void {
    if (this.#retryPause === null) this.#joinAt = now + this.#config.joinRetryInterval;
    else this.#waitToJoin(now);
    const members = this.#beliefs.allClaims();
    for (const address of sample([...this.#joining], joinsAtOnce, this.#random)) {
      fx.send({ node: null, address }, { kind: "JOIN", members });
    }
  }

  /** An address that belongs to a known member, even a dead one, need not be tried: the member is found by its name. */
  #waitToJoin(now: TimeMs): void {
    for (const { address } of this.#beliefs.table.list()) this.#joining.delete(address);
    this.#joinAt = this.#joining.size > 0 ? now + this.#jittered(this.#retryPause!) : Infinity;
    this.#retryPause = Math.min(2 * this.#retryPause!, retryPauseMax * this.#config.reconnectInterval);
  }

  #askOne(wanted: (member: Member) => boolean, fx: MembershipEffects): void {
    for (const member of this.#beliefs.table.choose(1, wanted)) this.#ask(member, fx);
  }

  #ask({ node, address }: { node: NodeId; address: string }, fx: MembershipEffects): void {
    this.#asked.add(node);
    fx.send({ node, address }, { kind: "JOIN", members: this.#beliefs.allClaims() });
  }

  /** Varies the time, so that nodes that were started or cut off together do not act in step. */
  #jittered(time: TimeMs): TimeMs {
    return time * (0.75 + this.#random() / 2);
  }

  #period(): TimeMs {
    const doublings = Math.ceil(Math.log2(Math.max(1, this.#beliefs.table.active / pushPullScaleAt)));
    return this.#config.pushPullInterval * (1 + doublings);
  }
}
