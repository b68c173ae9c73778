/**
 * Removes the entries of nodes that left for good from this node's own stamps.
 *
 * Unlike the entries in a key's context, this needs no agreement. Nothing is decided by comparing stamps, so a
 * shortened stamp cannot hide a write. It only has to be compared correctly (see shared/node/stamps). An entry is
 * removed when its node has not been on the ring for a tombstone's lifetime, and comes back with the node.
 */
import type { VectorClock } from "../../../../clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { internal } from "../../../../node/outbox.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { PartOptions } from "../part.ts";
import type { ClusterView } from "../types.ts";

/** How often entries are checked in a lifetime, because other nodes may bring old entries again. */
const checksPerLifetime = 4;

interface StampEntries {
  readonly stamp: VectorClock;
  readonly retired: VectorClock;
  retire(nodes: readonly NodeId[]): void;
  restore(nodes: readonly NodeId[]): void;
}

export interface FormerMembersOptions extends Omit<PartOptions, "store"> {
  readonly stamps: StampEntries;
  readonly now: TimeMs;
}

export class FormerMembers {
  readonly #node: NodeId;
  readonly #view: ClusterView;
  readonly #stamps: StampEntries;
  readonly #lifetime: TimeMs;
  /** Nodes that have an entry but no place on the ring, with the time since when. */
  readonly #goneSince = new Map<NodeId, TimeMs>();
  #checkAt: TimeMs = Infinity;

  constructor({ node, config, view, stamps, now }: FormerMembersOptions) {
    this.#node = node;
    this.#view = view;
    this.#stamps = stamps;
    this.#lifetime = config.tombstoneLifetime;
    this.ringChanged(now);
  }

  /** Infinity for a single node, because no other node could bring it an entry. */
  get deadline(): TimeMs {
    return this.#checkAt;
  }

  /** Must be called when the view's ring has changed. */
  ringChanged(now: TimeMs): void {
    const { nodes } = this.#view.ring;
    const present = new Set<string>([this.#node, ...nodes]);
    const back = Object.keys(this.#stamps.retired).filter((node) => present.has(node));
    if (back.length > 0) this.#stamps.restore(back as NodeId[]);
    for (const node of this.#goneSince.keys()) if (present.has(node)) this.#goneSince.delete(node);
    for (const name of Object.keys(this.#stamps.stamp)) {
      const node = name as NodeId;
      if (!present.has(node) && !this.#goneSince.has(node)) this.#goneSince.set(node, now);
    }
    const isAlone = nodes.length <= 1 && this.#goneSince.size === 0;
    this.#checkAt = isAlone ? Infinity : now + this.#lifetime / checksPerLifetime;
  }

  tick(fx: ReplicationEffects): void {
    if (fx.now < this.#checkAt) return;
    this.ringChanged(fx.now);
    const isLong = ([, since]: readonly [NodeId, TimeMs]) => since + this.#lifetime <= fx.now;
    const nodes = [...this.#goneSince].filter(isLong).map(([node]) => node);
    if (nodes.length === 0) return;
    for (const node of nodes) this.#goneSince.delete(node);
    this.#stamps.retire(nodes);
    fx.local("pruned", internal, { nodes: nodes.sort(), keys: [] });
  }
}
