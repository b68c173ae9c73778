/**
 * Suspicion: the time that a member has to answer before it is declared dead.
 *
 * A single failed probe proves little. A suspected member gets the suspicion, and may refute it with a higher
 * incarnation. A short wait leads to false verdicts, a long one to slow detection. Lifeguard decides by evidence: the
 * wait begins at the maximum and shrinks with each independent member that has the same suspicion, down to the minimum
 * when k members have it. The member that raised the suspicion does not count as its own witness, and a suspicion of a
 * later incarnation is a new one.
 *
 * A verdict takes two steps. When the time is up, one more short turn is waited, so that a refutation that is already
 * in this node's socket buffer is read first. After a late wake-up there is no verdict for a whole probe interval.
 *
 * Source: Dadgar, Phillips, Currey 2018, "Lifeguard", §IV-B (LHA-Suspicion); formula and names after memberlist.
 */
import { noRarePaths, type RarePaths } from "../../../buggify.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { MembershipConfig } from "./types.ts";

interface Suspicion {
  startedAt: TimeMs;
  readonly min: TimeMs;
  readonly max: TimeMs;
  /** Number of confirmations that shorten the wait to `min`. */
  readonly wanted: number;
  readonly originator: NodeId;
  readonly confirmers: Set<NodeId>;
  /** End of the last short turn; set when the time is up. */
  verdictAt: TimeMs | null;
}

/** Number of independent confirmations wanted in a cluster of `members`; 0 when there are not enough members. */
export function confirmationsWanted(suspicionMult: number, members: number): number {
  const wanted = suspicionMult - 2;
  return members - 2 < wanted ? 0 : wanted;
}

const waitOf = ({ min, max, wanted, confirmers }: Suspicion): TimeMs => {
  if (wanted < 1) return min;
  const evidence = Math.log(confirmers.size + 1) / Math.log(wanted + 1);
  return Math.max(min, max - evidence * (max - min));
};

export class Suspicions {
  readonly #config: MembershipConfig;
  readonly #rare: RarePaths;
  readonly #open = new Map<NodeId, Suspicion>();
  /** There is no verdict before this time. */
  #notBefore: TimeMs = 0;
  /** At or before the first due time, and exact after each `takeDue`. Infinity when there is no suspicion. */
  #earliest: TimeMs = Infinity;

  constructor(config: MembershipConfig, rare = noRarePaths) {
    this.#config = config;
    this.#rare = rare;
  }

  get deadline(): TimeMs {
    return this.#earliest;
  }

  /** Starts the suspicion, or restarts it if there is one. */
  start(now: TimeMs, node: NodeId, originator: NodeId, members: number): void {
    const { suspicionMult, suspicionMaxTimeoutMult, probeInterval } = this.#config;
    const min = suspicionMult * Math.max(1, Math.log10(Math.max(1, members))) * probeInterval;
    const suspicion: Suspicion = {
      startedAt: now,
      min,
      max: min * suspicionMaxTimeoutMult,
      wanted: confirmationsWanted(suspicionMult, members),
      originator,
      confirmers: new Set(),
      verdictAt: null,
    };
    this.#open.set(node, suspicion);
    this.#earliest = Math.min(this.#earliest, this.#dueAt(suspicion));
  }

  /** Returns true when `from` is a new witness that is still wanted: then the news is passed on. */
  confirm(node: NodeId, from: NodeId): boolean {
    const suspicion = this.#open.get(node);
    if (!suspicion || from === suspicion.originator || suspicion.confirmers.has(from)) return false;
    if (suspicion.confirmers.size >= suspicion.wanted) return false;
    suspicion.confirmers.add(from);
    this.#earliest = Math.min(this.#earliest, this.#dueAt(suspicion));
    return true;
  }

  end(node: NodeId): void {
    this.#open.delete(node);
    if (this.#open.size === 0) this.#earliest = Infinity;
  }

  clear(): void {
    this.#open.clear();
    this.#earliest = Infinity;
  }

  /** Who raised the open suspicion of `node`. */
  originator(node: NodeId): NodeId | undefined {
    return this.#open.get(node)?.originator;
  }

  /** Whether `witness` has already raised or confirmed the suspicion of `node`. */
  hasWitness(node: NodeId, witness: NodeId): boolean {
    const suspicion = this.#open.get(node);
    return suspicion !== undefined && (suspicion.originator === witness || suspicion.confirmers.has(witness));
  }

  /** The members whose time is finally up, each returned once. */
  takeDue(now: TimeMs): NodeId[] {
    if (now < this.deadline) return [];
    const due: NodeId[] = [];
    this.#earliest = Infinity;
    for (const [node, suspicion] of this.#open) {
      const dueAt = this.#dueAt(suspicion);
      if (now >= dueAt) {
        if (suspicion.verdictAt !== null && !this.#rare.buggify("a verdict waits another turn")) {
          due.push(node);
          this.#open.delete(node);
          continue;
        }
        suspicion.verdictAt = now + this.#config.probeTimeout / 5;
      }
      this.#earliest = Math.min(this.#earliest, this.#dueAt(suspicion));
    }
    return due;
  }

  /** This node was inactive for `lateness`, so nobody could answer it in that time. */
  delay(now: TimeMs, lateness: TimeMs): void {
    this.#notBefore = now + this.#config.probeInterval;
    this.#earliest = Infinity;
    for (const suspicion of this.#open.values()) {
      suspicion.startedAt += lateness;
      suspicion.verdictAt = null;
      this.#earliest = Math.min(this.#earliest, this.#dueAt(suspicion));
    }
  }

  #dueAt(suspicion: Suspicion): TimeMs {
    return suspicion.verdictAt ?? Math.max(this.#notBefore, suspicion.startedAt + waitOf(suspicion));
  }
}
