/**
 * Handles claims about members, and keeps this node's beliefs.
 *
 * A claim that is newer than what is known is adopted, passed on as a rumour and, if it is a suspicion, gets a timer. A
 * wrong claim about this node itself is refuted with a higher incarnation. That incarnation is made durable before any
 * message leaves: a node that restarted with a used incarnation could never outbid the rumours of its own death.
 *
 * Source: Das, Gupta, Motivala 2002, "SWIM", §4.2; Dadgar, Phillips, Currey 2018, "Lifeguard", §IV-B and §IV-C.
 */
import type { RarePaths } from "../../../buggify.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { MemberStatus } from "../../../events/names.ts";
import type { Awareness } from "./awareness.ts";
import { incarnationMax, isActive, isValidClaim, supersedes } from "./claims.ts";
import type { MemberTable } from "./members.ts";
import { Namesake, takeOverStep } from "./namesake.ts";
import { piggybackMax, Rumours } from "./rumours.ts";
import { confirmationsWanted, Suspicions } from "./suspicion.ts";
import type { Random } from "../../../random.ts";
import type { Claim, Member, MembershipConfig, MembershipEffects } from "./types.ts";

/** Names of rare paths, by the earlier status of a member that is alive again. */
const returns = {
  suspect: "a suspicion withdrawn",
  dead: "a dead member came back",
  left: "a member that left came back",
} as const;

/**
 * Most claims of an exchange only repeat what is known, so they are sorted out first. Suspicions are kept, because they
 * count as witnesses.
 */
const repeats = ({ status, incarnation }: Claim, known: Member | undefined) =>
  known !== undefined && known.status === status && known.incarnation === incarnation && status !== "suspect";

export class Beliefs {
  readonly table: MemberTable;
  readonly rumours: Rumours;
  readonly suspicions: Suspicions;
  readonly namesake = new Namesake();
  readonly #config: MembershipConfig;
  readonly #awareness: Awareness;
  readonly #random: Random;
  readonly #rare: RarePaths;

  constructor(options: {
    config: MembershipConfig;
    table: MemberTable;
    awareness: Awareness;
    random: Random;
    rare: RarePaths;
  }) {
    this.#config = options.config;
    this.table = options.table;
    this.#awareness = options.awareness;
    this.#random = options.random;
    this.#rare = options.rare;
    this.rumours = new Rumours(options.config.retransmitMult);
    this.suspicions = new Suspicions(options.config, options.rare);
  }

  /** Handles a claim that came as a rumour. */
  handleClaim(now: TimeMs, claim: Claim, fx: MembershipEffects): void {
    if (claim.node === this.table.selfId) {
      if (isValidClaim(claim)) this.#handleClaimAboutSelf(now, claim, fx);
      return;
    }
    const known = this.table.get(claim.node);
    if (repeats(claim, known) || !isValidClaim(claim)) return;
    if (!known || supersedes(claim, known)) {
      this.#adopt(now, claim, known, fx);
      this.rumours.add(claim);
    } else if (claim.status === "suspect" && this.#isSameSuspicion(claim, known)) {
      if (!this.suspicions.confirm(claim.node, claim.from)) return;
      this.#rare.reached("a suspicion confirmed by another");
      this.rumours.add(claim);
    } else if (claim.incarnation < known.incarnation) this.#rare.reached("a stale claim ignored");
  }

  /**
   * Handles the claims of a full exchange: a whole view, part of which may be old. A death in it only becomes a
   * suspicion, so that a member that is alive can refute it. An unknown member that has left the ring is not added,
   * or two nodes would remind each other of it for ever. A newcomer does not spread what it learns: the node that
   * answered it knows all of that already, and so do the others.
   */
  mergeRemoteState(now: TimeMs, claims: readonly Claim[], fx: MembershipEffects): void {
    const isNewcomer = this.table.active === 1;
    for (const claim of claims) {
      const known = this.table.get(claim.node);
      if (claim.node === this.table.selfId) this.handleClaim(now, claim, fx);
      else if (repeats(claim, known)) continue;
      else if (!known) {
        if (!isValidClaim(claim) || (claim.status === "left" && !this.table.hasPlace(claim.node))) continue;
        this.#adopt(now, claim, known, fx);
        if (!isNewcomer) this.rumours.add(claim);
      } else if (claim.status === "dead" && isActive(known.status)) {
        this.#rare.reached("a death heard of at an exchange");
        this.handleClaim(now, { ...claim, status: "suspect" }, fx);
      } else this.handleClaim(now, claim, fx);
    }
  }

  /**
   * Restores claims from the disk of an earlier life. They are not news to other nodes, and a stored suspicion has lost
   * its timer.
   */
  restore(now: TimeMs, claims: readonly Claim[], fx: MembershipEffects): void {
    for (const stored of claims) {
      const claim = stored.status === "suspect" ? ({ ...stored, status: "alive" } as const) : stored;
      const known = this.table.get(claim.node);
      if (!isValidClaim(stored) || claim.node === this.table.selfId) continue;
      if (!known || supersedes(claim, known)) this.#adopt(now, claim, known, fx);
    }
  }

  /** This node's own probe of `node` failed. */
  suspect(now: TimeMs, node: NodeId, fx: MembershipEffects): void {
    const known = this.table.get(node);
    if (!known || !isActive(known.status)) return;
    const { address, incarnation } = known;
    this.handleClaim(now, { node, address, incarnation, status: "suspect", from: this.table.self.node }, fx);
  }

  /** Declares members dead whose time is up. */
  convict(now: TimeMs, fx: MembershipEffects): void {
    for (const node of this.suspicions.takeDue(now)) {
      this.#rare.reached("a conviction");
      const { address, incarnation } = this.table.get(node)!;
      this.handleClaim(now, { node, address, incarnation, status: "dead", from: this.table.self.node }, fx);
    }
  }

  /** Issues a claim of this node about itself: at its start, when it refutes, and when it leaves. */
  declare(now: TimeMs, status: MemberStatus, incarnation: number, fx: MembershipEffects): void {
    const before = this.table.self;
    if (incarnation > before.incarnation) fx.persistIncarnation(incarnation);
    const changedAt = status === before.status ? before.changedAt : now;
    this.table.set({ ...before, status, incarnation, changedAt });
    this.rumours.add(this.claimOf(this.table.self));
    if (status !== before.status) fx.changed(this.table.self, before.status);
  }

  /**
   * The claims that a message to `to` carries. If this node does not believe `to` to be alive, that claim comes first,
   * so that `to` can refute it in its answer (Lifeguard's buddy system).
   */
  rumoursFor(to: NodeId | null): Claim[] {
    const receiver = to === null ? undefined : this.table.get(to);
    const isAccused = receiver !== undefined && receiver.status !== "alive";
    const room = this.#rare.buggify("one rumour a message") ? 1 : piggybackMax;
    const rumours = this.rumours.take(isAccused ? room - 1 : room, to, this.table.size);
    return isAccused ? [this.claimOf(receiver), ...rumours] : rumours;
  }

  /** Everything believed here, for a full exchange. */
  allClaims(): Claim[] {
    return this.table.list().map((member) => this.claimOf(member));
  }

  claimOf({ node, address, status, incarnation }: Member): Claim {
    const self = this.table.selfId;
    const source =
      status === "suspect" ? (this.suspicions.originator(node) ?? self) : status === "dead" ? self : node;
    return { node, address, status, incarnation, from: source };
  }

  #isSameSuspicion(claim: Claim, known: Member): boolean {
    return known.status === "suspect" && known.incarnation === claim.incarnation;
  }

  #adopt(now: TimeMs, claim: Claim, known: Member | undefined, fx: MembershipEffects): void {
    const { node, status, incarnation } = claim;
    if (known && status === "alive" && known.status !== "alive") this.#rare.reached(returns[known.status]);
    const isNewLife = !known || incarnation > known.incarnation;
    this.table.set({
      node,
      address: isNewLife ? claim.address : known.address,
      status,
      incarnation,
      changedAt: known?.status === status ? known.changedAt : now,
      lastSeen: known?.lastSeen ?? 0,
      heartbeat: known?.heartbeat ?? 0,
      failures: known?.failures ?? 0,
    });
    if (status === "suspect") this.#openSuspicion(now, claim);
    else this.suspicions.end(node);
    if (known?.status !== status) fx.changed(this.table.get(node)!, known?.status ?? null);
  }

  /**
   * Starts a suspicion that another node has raised. About as many members as there are witnesses wanted, plus two,
   * probe the suspect next. So the suspect hears of it sooner, and a real failure finds its witnesses sooner. If all
   * members did this, a large cluster would flood the suspect with probes.
   */
  #openSuspicion(now: TimeMs, { node, from }: Claim): void {
    const { active, self, order } = this.table;
    this.suspicions.start(now, node, from, active);
    if (from === self.node) return;
    const volunteers = confirmationsWanted(this.#config.suspicionMult, active) + 2;
    if (this.#random() * Math.max(1, active - 2) < volunteers) order.promote(node);
  }

  #handleClaimAboutSelf(now: TimeMs, claim: Claim, fx: MembershipEffects): void {
    const { status, incarnation, address } = this.table.self;
    if (status === "left") return;
    if (claim.incarnation < incarnation) {
      // This was refuted before, but the sender has not heard it: the refutation is sent again, with the very next
      // answer.
      if (claim.status !== "alive") this.rumours.add(this.claimOf(this.table.self));
      return;
    }
    const isOfThisLife = claim.incarnation === incarnation;
    if (isOfThisLife && claim.status === "alive" && claim.address === address) return;
    if (claim.address !== address && claim.status !== "left") this.namesake.ask(now, claim, fx);
    else this.refute(now, claim, fx);
  }

  /** Refutes a wrong claim about this node. */
  refute(now: TimeMs, claim: Claim, fx: MembershipEffects): void {
    const { status, incarnation } = this.table.self;
    // Another claim may have been refuted in the meantime.
    if (status === "left" || claim.incarnation < incarnation) return;
    const isOfThisLife = claim.incarnation === incarnation;
    // Another node could not reach this one: the fault may be here.
    if (isOfThisLife && (claim.status === "suspect" || claim.status === "dead")) this.#awareness.adjust(1);
    this.#rare.reached("a refutation");
    const step = claim.address === this.table.self.address ? 1 : takeOverStep;
    this.declare(now, "alive", Math.min(incarnationMax, claim.incarnation + step), fx);
    fx.refuted(this.table.self.incarnation, claim.status);
  }
}
