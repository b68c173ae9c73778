/**
 * Contacts: what happens when one node needs another for a request. That depends on the other's process, on both
 * directions of their link, and on what the first believes.
 *
 * A belief counts as settled when it is the one that failure detection must arrive at. A node is declared dead unless
 * rumours can travel to it and back. It stays alive if each node that shares these rumours can probe it, directly or
 * through whichever helpers it draws (../../membership/probe.ts). Between the two, it is suspected again and again.
 */
import type { NodeId } from "../../../../ids.ts";
import { pairName } from "../../../../lab/network/partition.ts";
import type { Doubt } from "./outcome.ts";
import type { Situation } from "./situation.ts";

/** "skipped": it is declared dead, and not asked. "silent": it is asked, and the request waits for it in vain. */
export type Reply = "responds" | "skipped" | "silent";

export interface Contact {
  /** The possible ones, from the best for a quorum to the worst. */
  readonly replies: readonly Reply[];
  /** Why there are several. */
  readonly doubt?: Doubt | undefined;
}

/** Settles each doubt for the best or for the worst. */
export type Assumption = (contact: Contact) => Reply;
export const atBest: Assumption = ({ replies }) => replies[0]!;
export const atWorst: Assumption = ({ replies }) => replies.at(-1)!;

const responding: Contact = { replies: ["responds"] };
const silent: Contact = { replies: ["silent"] };
const skipped: Contact = { replies: ["skipped"] };

export class Contacts {
  readonly #situation: Situation;
  readonly #contacts = new Map<NodeId, Map<NodeId, Contact>>();
  /** By running node, those that its rumours can reach. */
  readonly #audiences = new Map<NodeId, ReadonlySet<NodeId>>();
  readonly #isProbed = new Map<NodeId, boolean>();

  constructor(situation: Situation) {
    this.#situation = situation;
    const { running, links } = situation;
    for (const node of running) {
      const audience = new Set([node]);
      for (const from of audience)
        if (audience.size < running.length)
          for (const to of running) if (links[pairName(from, to)] !== "blocked") audience.add(to);
      this.#audiences.set(node, audience);
    }
  }

  /** Whether a message and its response get through, whatever the two nodes believe. */
  direct(from: NodeId, to: NodeId): Contact {
    const { links, troubled } = this.#situation;
    if (!this.#audiences.has(to)) return silent;
    const ways = [links[pairName(from, to)], links[pairName(to, from)]];
    if (ways.includes("blocked")) return silent;
    const doubt = troubled[to] ?? ways.find((way) => typeof way === "object");
    return doubt === undefined ? responding : { replies: ["responds", "silent"], doubt };
  }

  /** `from` must be running. */
  of(from: NodeId, to: NodeId): Contact {
    const known = this.#contacts.get(from) ?? this.#contacts.set(from, new Map()).get(from)!;
    return known.get(to) ?? known.set(to, this.#find(from, to)).get(to)!;
  }

  /** Whether `node` may be waiting in vain for one of the others. */
  mayWait(node: NodeId): boolean {
    return this.#situation.places.some(
      (other) => other.phase !== "left" && atWorst(this.of(node, other.node)) === "silent",
    );
  }

  #find(from: NodeId, to: NodeId): Contact {
    const { beliefs, troubled } = this.#situation;
    const direct = this.direct(from, to);
    if (from === to) return direct;
    const belief = beliefs === null ? null : (beliefs[pairName(from, to)] ?? "alive");
    const unsettled = (kind: "detection" | "flapping"): Contact => ({
      replies: (["responds", "skipped", "silent"] as const).filter(
        (reply) => reply === "skipped" || direct.replies.includes(reply),
      ),
      doubt: direct.doubt ?? { kind, node: to },
    });
    if (!this.#shareRumours(from, to))
      return belief === "alive" || belief === "suspect" ? unsettled("detection") : skipped;
    if (to in troubled || !this.#isProbedByAll(to)) return unsettled("flapping");
    return (belief ?? "alive") === "alive" ? direct : unsettled("detection");
  }

  #shareRumours(one: NodeId, other: NodeId): boolean {
    return this.#audiences.get(one)!.has(other) && this.#audiences.get(other)!.has(one);
  }

  #isProbedByAll(target: NodeId): boolean {
    if (this.#isProbed.has(target)) return this.#isProbed.get(target)!;
    const { running, links, probeHelpers } = this.#situation;
    const isFast = (a: NodeId, b: NodeId): boolean => !(pairName(a, b) in links || pairName(b, a) in links);
    const delivers = (a: NodeId, b: NodeId): boolean => (links[pairName(a, b)] ?? "delayed") === "delayed";
    const peers = running.filter((node) => node !== target && this.#shareRumours(node, target));
    const isProbed = peers.every((prober) => {
      if (delivers(prober, target) && delivers(target, prober)) return true;
      const helpers = peers.filter((helper) => helper !== prober);
      const useless = helpers.filter((helper) => !isFast(prober, helper) || !isFast(helper, target));
      return useless.length < Math.min(probeHelpers, helpers.length);
    });
    this.#isProbed.set(target, isProbed);
    return isProbed;
  }
}
