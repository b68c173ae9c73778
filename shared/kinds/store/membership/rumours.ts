/**
 * Rumours: claims on their way through the cluster, spread like an infection.
 *
 * Telling everybody costs n messages and loses whoever was unreachable just then. Instead each node passes each
 * claim on a bounded number of times, on messages it sends anyway; retransmitMult × ⌈log10(n + 1)⌉ times is enough
 * for it to reach everybody with high probability. Claims sent least often go first, so fresh news is not stuck behind
 * old news. There is one rumour per member: a newer claim replaces the older one.
 *
 * Source: Das, Gupta, Motivala 2002, "SWIM", §4.1 and §5 (infection-style dissemination, piggybacking).
 */
import type { NodeId } from "../../../ids.ts";
import type { Claim, Rumour } from "./types.ts";

/** Rumours on one message. */
export const piggybackMax = 8;

/** Claims that were passed on equally often, the oldest first. */
class Level {
  readonly #claims = new Map<NodeId, Claim>();
  /**
   * Continues where it stopped: a map keeps the places of deleted entries, and each new iterator would pass them all.
   */
  readonly #next = this.#claims.values();

  get claims(): Iterable<Claim> {
    return this.#claims.values();
  }

  get isEmpty(): boolean {
    return this.#claims.size === 0;
  }

  set(claim: Claim): void {
    this.#claims.set(claim.node, claim);
  }

  /** Returns false when there was no such claim. */
  delete(node: NodeId): boolean {
    return this.#claims.delete(node);
  }

  /** Takes out the first one; undefined when there is none. */
  take(): Claim | undefined {
    // Only called when there is a claim, so the iterator never ends; after its end it would miss later claims.
    if (this.isEmpty) return undefined;
    const claim = this.#next.next().value!;
    this.#claims.delete(claim.node);
    return claim;
  }
}

export class Rumours {
  readonly #mult: number;
  /** By number of transmissions, so that the claims sent least often are found without looking at all others. */
  readonly #levels: Level[] = [];
  #size = 0;

  constructor(retransmitMult: number) {
    this.#mult = retransmitMult;
  }

  get isEmpty(): boolean {
    return this.#size === 0;
  }

  limit(members: number): number {
    return this.#mult * Math.ceil(Math.log10(members + 1));
  }

  add(claim: Claim): void {
    for (const level of this.#levels) if (level.delete(claim.node)) this.#size -= 1;
    this.#level(0).set(claim);
    this.#size += 1;
  }

  clear(): void {
    this.#levels.length = 0;
    this.#size = 0;
  }

  /**
   * Up to `count` claims for one message to `to`, counted as sent. A claim about `to` itself is counted but left out:
   * `to` gets the claim about itself separately, and a rumour without other listeners must still end.
   */
  take(count: number, to: NodeId | null, members: number): Claim[] {
    // Usually there are no rumours.
    if (this.isEmpty) return [];
    const taken: { claim: Claim; level: number }[] = [];
    for (let level = 0; level < this.#levels.length && taken.length < count; level += 1) {
      const claims = this.#levels[level]!;
      while (taken.length < count && !claims.isEmpty) taken.push({ claim: claims.take()!, level });
    }
    const limit = this.limit(members);
    const sent: Claim[] = [];
    for (const { claim, level } of taken) {
      if (level + 1 < limit) this.#level(level + 1).set(claim);
      else this.#size -= 1;
      if (claim.node !== to) sent.push(claim);
    }
    return sent;
  }

  list(members: number): Rumour[] {
    const limit = this.limit(members);
    return this.#levels.flatMap(({ claims }, transmissions) =>
      [...claims].map((claim) => ({ claim, transmissions, limit })),
    );
  }

  #level(transmissions: number): Level {
    while (this.#levels.length <= transmissions) this.#levels.push(new Level());
    return this.#levels[transmissions]!;
  }
}
