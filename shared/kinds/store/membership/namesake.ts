/**
 * Two processes with the same node name: what a node does when it hears that it lives at another address.
 *
 * This happens when a start command is copied without changing the name, or when a data directory is copied and started
 * on another machine. Then two processes use the same dots for different writes, and each write of one hides a write of
 * the other. Nothing in the data can repair that afterwards. So a claim about this node with another address is not
 * simply refuted like a wrong suspicion. First that address is asked:
 *
 * 1. Nobody answers there, or a node with another name does: it was an earlier life of this node. The claim is refuted,
 *    and the cluster learns the new address. A refused connection shows this at once, a silent machine after a few
 *    seconds.
 * 2. A process with this name answers. The one that the cluster accepted last, with the higher incarnation, keeps the
 *    name, and the other one ends. If they are equal, the one that started first keeps it. So a second process ends
 *    while the first one answers. If the first was stopped (SIGSTOP) and did not answer, the second takes its place,
 *    and the first ends when it continues: by then the cluster knows writes of the second.
 * 3. The two cannot reach each other, but both reach the cluster. Then each refutes the other in turn. Only the owner
 *    of a name raises its incarnation. So a process that has refuted the same address three times and hears of it once
 *    more knows that another one lives there, and ends. The second process reaches this point first, because it began.
 *
 * Two processes that reach no common member are not noticed until they do. Before a new life begins, the host asks the
 * address of the node's last life, because a copied directory has an incarnation that outbids the original's.
 */
import type { TimeMs } from "../../../ids.ts";
import type { Claim, MembershipEffects } from "./types.ts";

/**
 * A process that takes over a name raises the incarnation by this much. The former owner may only be stopped, and may
 * refute a few rumours of its death before it hears of this.
 */
export const takeOverStep = 1_000;
/** Longer than any host tries to reach an address. */
const patience: TimeMs = 3_000;
/** An earlier life may have left a few claims behind, each higher than the last one heard. */
const refutationsMax = 3;

export class Namesake {
  /** The newest claim whose address is being asked. */
  #question: Claim | null = null;
  #until: TimeMs = Infinity;
  readonly #refuted = new Map<string, number>();
  /** Address at which another process with this name certainly runs, which keeps the name. */
  livesAt: string | null = null;

  get deadline(): TimeMs {
    return this.#until;
  }

  /** Asks which node is at the address in the claim. */
  ask(now: TimeMs, claim: Claim, fx: MembershipEffects): void {
    const { address } = claim;
    if (this.#question !== null) {
      if (this.#question.address === address && claim.incarnation > this.#question.incarnation)
        this.#question = claim;
      return;
    }
    if ((this.#refuted.get(address) ?? 0) >= refutationsMax) {
      this.livesAt = address;
      return;
    }
    this.#question = claim;
    this.#until = now + patience;
    fx.send({ node: null, address }, { kind: "PING", sequence: 0, rumours: [] });
  }

  /** A process with this name answered. `isOlder`: it was started before this one. */
  answered(address: string, isOlder: boolean, incarnation: number): void {
    const isAccepted = this.#question?.address === address && this.#question.incarnation > incarnation;
    if (isAccepted || isOlder) this.livesAt = address;
  }

  /**
   * There is no process with this name at the address. Returns the claim that can be refuted now; null when nobody had
   * asked.
   */
  foundNobody(address: string): Claim | null {
    if (this.#question?.address !== address) return null;
    return this.#close();
  }

  /** Returns the claim when the address has not answered in time. */
  takeDue(now: TimeMs): Claim | null {
    return now >= this.#until ? this.#close() : null;
  }

  delay(lateness: TimeMs): void {
    this.#until += lateness;
  }

  #close(): Claim {
    const claim = this.#question!;
    this.#question = null;
    this.#until = Infinity;
    this.#refuted.set(claim.address, (this.#refuted.get(claim.address) ?? 0) + 1);
    return claim;
  }
}
