/**
 * Membership: which nodes are in the cluster, and which of them are alive, as far as this node can tell.
 *
 * A dead node cannot be distinguished from a slow one, so this is belief and not truth. It is eventually right about
 * nodes that stay dead, and a wrongly suspected node can refute. Each node has a constant load whatever the size of the
 * cluster, while all-to-all heartbeats cost n².
 *
 * The parts: probes find failures (probe); suspicion delays the verdict (suspicion); incarnations refute it (beliefs,
 * claims); rumours spread it (rumours); full exchanges repair what rumours missed, and let newcomers join (push-pull);
 * and local health makes a node in trouble slow to blame others (awareness).
 *
 * Duties of the owner: call `tick` no later than `deadline`; call `heard` for every message of any kind; and make an
 * incarnation passed to `persistIncarnation` durable before anything of the same step leaves.
 *
 * Source: Das, Gupta, Motivala 2002, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership
 * Protocol"; Dadgar, Phillips, Currey 2018, "Lifeguard"; settings and names after HashiCorp's memberlist.
 */
import { noRarePaths, type RarePaths } from "../../../buggify.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import { Awareness } from "./awareness.ts";
import { Beliefs } from "./beliefs.ts";
import { incarnationMax, isActive, isIncarnation } from "./claims.ts";
import { PushPull } from "./push-pull.ts";
import { MemberTable } from "./members.ts";
import { Prober } from "./probe.ts";
import type { Random } from "../../../random.ts";
import type { Destination } from "../../../node/types.ts";
import type {
  Claim,
  Member,
  MembershipConfig,
  MembershipEffects,
  MembershipMessage,
  Rumour,
} from "./types.ts";

/** Number of members that get a graceful leave directly; the others get it as a rumour. */
const leaveNoticesMax = 32;

/**
 * How long dead members still get gossip, in reconnect intervals: they may be alive after all, and should hear that
 * they are called dead.
 */
const gossipToDeadIntervals = 3;

export interface MembershipOptions {
  readonly config: MembershipConfig;
  readonly node: NodeId;
  readonly address: string;
  /** The highest incarnation made durable in earlier lives; 0 for a node that starts for the first time. */
  readonly incarnation: number;
  /** Members known in an earlier life. */
  readonly members: readonly Claim[];
  readonly seeds: readonly string[];
  /**
   * Whether a node still has a place on the ring. Until it has none, every member must know that it left, because an
   * unknown node with a place counts as alive.
   */
  readonly hasPlace?: (node: NodeId) => boolean;
  readonly random: Random;
  /** `noRarePaths` when absent. */
  readonly rare?: RarePaths;
  readonly now: TimeMs;
}

export class Membership {
  readonly #options: MembershipOptions;
  /** Shared by all parts, and changed in place: see {@link retime}. */
  readonly #config: MembershipConfig;
  readonly #rare: RarePaths;
  readonly #table: MemberTable;
  readonly #awareness: Awareness;
  readonly #beliefs: Beliefs;
  readonly #prober: Prober;
  readonly #pushPull: PushPull;
  /** The next round of gossip is not before this time, and only takes place when there are rumours. */
  #gossipAt: TimeMs = 0;
  /** Calculated at the end of each input, because the owner reads it after every step of the node. */
  #deadline: TimeMs = Infinity;

  /** Throws RangeError when the stored incarnation is not one this node can have written. */
  constructor(options: MembershipOptions) {
    const { node, address, incarnation, random, now } = options;
    const config = { ...options.config };
    if (!isIncarnation(incarnation) || incarnation === incarnationMax) {
      throw new RangeError(
        `incarnation ${incarnation} is not a whole number below 2^48: the stored one is damaged`,
      );
    }
    this.#options = options;
    const rare = options.rare ?? noRarePaths;
    this.#config = config;
    this.#rare = rare;
    this.#table = new MemberTable(
      {
        node,
        address,
        status: "alive",
        incarnation,
        changedAt: now,
        lastSeen: now,
        heartbeat: 0,
        failures: 0,
      },
      random,
      options.hasPlace,
    );
    this.#awareness = new Awareness(config.awarenessMax);
    this.#beliefs = new Beliefs({ config, table: this.#table, awareness: this.#awareness, random, rare });
    this.#prober = new Prober(config, this.#beliefs, this.#awareness, rare);
    this.#pushPull = new PushPull(config, this.#beliefs, random, rare);
  }

  /** Begins this life with an incarnation above all earlier ones, and joins through seeds and known members. */
  start(now: TimeMs, fx: MembershipEffects): void {
    this.#enter(now, fx);
    fx.changed(this.#table.self, null);
    this.#beliefs.restore(now, this.#options.members, fx);
    const known = this.#table
      .list()
      .filter((member) => member.status !== "left" && member.node !== this.#options.node);
    this.#pushPull.join(now, [...this.#options.seeds, ...known.map((member) => member.address)], fx);
    this.#settle(now);
  }

  tick(now: TimeMs, fx: MembershipEffects): void {
    this.#wake(now);
    this.#beliefs.convict(now, fx);
    this.#prober.tick(now, fx);
    this.#pushPull.tick(now, fx);
    this.#refute(now, this.#beliefs.namesake.takeDue(now), fx);
    if (now >= this.#gossipDeadline()) this.#gossip(now, fx);
    this.#table.forgetLeft(now, this.#config.forgetLeftAfter);
    this.#settle(now);
  }

  receive(
    now: TimeMs,
    from: { node: NodeId; address: string },
    message: MembershipMessage,
    fx: MembershipEffects,
  ): void {
    this.#wake(now);
    if (from.node === this.#options.node) {
      if (message.kind === "JOIN") this.#pushPull.answeredBySelf();
      return this.#updateDeadline();
    }
    this.#refute(now, this.#beliefs.namesake.foundNobody(from.address), fx);
    const wasKnown = this.#table.get(from.node) !== undefined;
    const isPushPull = message.kind === "JOIN" || message.kind === "JOIN_REPLY";
    if (isPushPull) {
      this.#beliefs.mergeRemoteState(now, message.members, fx);
    } else {
      for (const claim of message.rumours) this.#beliefs.handleClaim(now, claim, fx);
    }
    if (!wasKnown) this.heard(now, from.node);
    const isStranger = !wasKnown && this.#table.get(from.node) === undefined;
    if (isStranger && !isPushPull && !this.#hasLeft) this.#pushPull.meet(now, from, fx);
    this.#respond(now, from, message, fx);
    this.#settle(now);
  }

  /** The network could not deliver a message, of any kind. */
  unreachable(now: TimeMs, to: Destination, fx: MembershipEffects): void {
    this.#wake(now);
    if (to.node !== null) this.#prober.unreachable(now, to.node, fx);
    else this.#refute(now, this.#beliefs.namesake.foundNobody(to.address), fx);
    this.#settle(now);
  }

  /** Another process with this node's name answered at this address. */
  metNamesake(address: string, isOlder: boolean): void {
    this.#beliefs.namesake.answered(address, isOlder, this.incarnation);
  }

  /** Address of the process that keeps this node's name, so that this one must end. Null when there is none. */
  get namesakeAt(): string | null {
    return this.#beliefs.namesake.livesAt;
  }

  /** Joins the cluster through any of these addresses, and tries until one of them answers. */
  join(now: TimeMs, addresses: readonly string[], fx: MembershipEffects): void {
    this.#wake(now);
    if (this.#hasLeft) this.#enter(now, fx);
    this.#pushPull.join(now, addresses, fx);
    this.#settle(now);
  }

  /** Leaves the cluster: no more probes and verdicts, but answers and the last rumours still go out. */
  leave(now: TimeMs, fx: MembershipEffects): void {
    if (this.#hasLeft) return;
    this.#wake(now);
    this.#beliefs.declare(now, "left", this.incarnation, fx);
    this.#beliefs.suspicions.clear();
    this.#prober.stop();
    this.#pushPull.stop();
    const leaveClaim = this.#beliefs.claimOf(this.#table.self);
    for (const { node, address } of this.#table.choose(leaveNoticesMax, ({ status }) => isActive(status))) {
      fx.send({ node, address }, { kind: "GOSSIP", rumours: [leaveClaim] });
    }
    this.#settle(now);
  }

  /**
   * Declares on behalf of an operator that `node` will not return: it is announced as left. If it is running after all,
   * it refutes this like any other claim about itself. Returns false when there is no such member to remove.
   */
  evict(now: TimeMs, node: NodeId, fx: MembershipEffects): boolean {
    const known = this.#table.get(node);
    if (!known || known.status === "left" || node === this.#options.node) return false;
    this.#wake(now);
    const { address, incarnation } = known;
    this.#beliefs.handleClaim(
      now,
      { node, address, incarnation, status: "left", from: this.#options.node },
      fx,
    );
    this.#settle(now);
    return true;
  }

  /** A message of any kind arrived from `node`. Returns false when that is not a known member. */
  heard(now: TimeMs, node: NodeId): boolean {
    return this.#table.heard(node, now);
  }

  /** All known members, this node included, sorted by node id. */
  members(): readonly Member[] {
    return this.#table.list();
  }

  member(node: NodeId): Member | undefined {
    return this.#table.get(node);
  }

  rumours(): readonly Rumour[] {
    return this.#beliefs.rumours.list(this.#table.size);
  }

  /** Time at which the next `tick` is due. */
  get deadline(): TimeMs {
    return this.#deadline;
  }

  get incarnation(): number {
    return this.#table.self.incarnation;
  }

  /** Lifeguard's local health multiplier, from 0 (healthy) to awarenessMax − 1. */
  get localHealth(): number {
    return this.#awareness.score;
  }

  /** Increases with each change of a status, an address or the set of members. */
  get version(): number {
    return this.#table.version;
  }

  get #hasLeft(): boolean {
    return this.#table.self.status === "left";
  }

  #gossipDeadline(): TimeMs {
    return this.#beliefs.rumours.isEmpty ? Infinity : this.#gossipAt;
  }

  /** Changes the settings. Probes and suspicions under way still use the old ones. */
  retime(config: MembershipConfig): void {
    Object.assign(this.#config, config);
    this.#updateDeadline();
  }

  #enter(now: TimeMs, fx: MembershipEffects): void {
    this.#beliefs.declare(now, "alive", this.incarnation + 1, fx);
    this.#prober.start(now + this.#options.random() * this.#config.probeInterval);
    this.#pushPull.start(now);
  }

  /**
   * Called first at each input. If the requested `tick` is long overdue, this node was paused or starved: the silence
   * of the others proves nothing. So every timer is delayed by as much, and the node trusts itself less.
   */
  #wake(now: TimeMs): void {
    const lateness = now - this.deadline;
    this.#table.awake(now);
    if (lateness <= this.#config.probeTimeout / 2) return;
    this.#rare.reached("a late awakening");
    this.#awareness.adjust(1);
    this.#beliefs.suspicions.delay(now, lateness);
    this.#prober.delay(lateness);
    this.#pushPull.delay(lateness);
    this.#beliefs.namesake.delay(lateness);
    this.#gossipAt += lateness;
  }

  #refute(now: TimeMs, claim: Claim | null, fx: MembershipEffects): void {
    if (claim !== null) this.#beliefs.refute(now, claim, fx);
  }

  /** Called last at each input. Rumours that arose after a pause in the gossip go out at once. */
  #settle(now: TimeMs): void {
    this.#gossipAt = Math.max(this.#gossipAt, now);
    this.#updateDeadline();
  }

  #updateDeadline(): void {
    this.#deadline = Math.min(
      this.#beliefs.suspicions.deadline,
      this.#prober.deadline,
      this.#pushPull.deadline,
      this.#beliefs.namesake.deadline,
      this.#gossipDeadline(),
      this.#table.firstLeftAt + this.#config.forgetLeftAfter,
    );
  }

  #respond(
    now: TimeMs,
    from: { node: NodeId; address: string },
    message: MembershipMessage,
    fx: MembershipEffects,
  ): void {
    switch (message.kind) {
      case "PING": {
        const rumours = this.#beliefs.rumoursFor(from.node);
        return fx.send(from, { kind: "ACK", sequence: message.sequence, rumours });
      }
      case "ACK":
        return this.#prober.acknowledged(from.node, message.sequence, fx);
      case "PING_REQ":
        return this.#prober.help(now, from, message, fx);
      case "NACK":
        return this.#prober.refusedBy(now, from.node, message.sequence, fx);
      case "JOIN":
        return fx.send(from, { kind: "JOIN_REPLY", members: this.#beliefs.allClaims() });
      case "JOIN_REPLY":
        return this.#pushPull.answered(now, from.node);
      case "GOSSIP":
        return;
    }
  }

  #gossip(now: TimeMs, fx: MembershipEffects): void {
    this.#gossipAt = now + this.#config.gossipInterval;
    const deadSince = now - gossipToDeadIntervals * this.#config.reconnectInterval;
    const listeners = this.#table.choose(
      this.#rare.buggify("gossip to one member only") ? 1 : this.#config.gossipNodes,
      ({ status, changedAt }) => isActive(status) || (status === "dead" && changedAt > deadSince),
    );
    if (listeners.length === 0) this.#beliefs.rumours.clear();
    for (const { node, address } of listeners) {
      if (this.#beliefs.rumours.isEmpty) return;
      const rumours = this.#beliefs.rumoursFor(node);
      if (rumours.length > 0) fx.send({ node, address }, { kind: "GOSSIP", rumours });
    }
  }
}
