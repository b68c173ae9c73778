/**
 * The actor names of a node that has cleaned up, and the keys that it may write under each.
 *
 * A dot hides all earlier writes of its key under the same name (../actor). So a node that has dropped a key must never
 * write it under the old name again. A list of those keys would take the room that the cleanup has made. Instead, the
 * name is limited to the keys that the node owned on the ring of the cleanup. Other keys get another name.
 *
 * So a context gains an entry only when a node writes a key outside those ranges: after the ring has shrunk or adopted
 * zones, or as a stand-in. A cluster that only grows needs no new names.
 *
 * Source: Riak's per-key actor epochs (kv679).
 */
import { actorName, type KeyState } from "../../../../clock/dotted.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import { internal } from "../../../../node/outbox.ts";
import { Ring } from "../../ring/ring.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { ActorName, Ownership } from "../types.ts";

/** Giving up a name is always safe, so the oldest goes when there are more. */
const namesMax = 8;

export class ActorNames {
  readonly #node: NodeId;
  #unique: number;
  /** Oldest first. */
  #names: readonly ActorName[];

  /** `unique`: a number that no other life of the node has. New names count on from it. */
  constructor(node: NodeId, unique: number, names: readonly ActorName[]) {
    this.#node = node;
    this.#unique = unique;
    this.#names = names;
  }

  /** The name for the next write of `key`. */
  nameFor(fx: ReplicationEffects, key: Key): NodeId {
    for (const each of this.#names) if (this.#allows(each, key)) return each.name;
    const name = actorName(this.#node, (this.#unique += 1));
    fx.rare.reached("a new name for keys that were cleaned up");
    fx.local("new-actor", internal, { name });
    this.#save(fx, [...this.#names, { name }].slice(-namesMax));
    return name;
  }

  /** Must be called in the step that drops `key`, which the node does not own under `ownership`. */
  dropped(fx: ReplicationEffects, key: Key, { context }: KeyState, ownership: Ownership): void {
    for (const used of this.#names) {
      if (!Object.hasOwn(context, used.name) || !this.#allows(used, key)) continue;
      const limited = this.#isWorthKeeping(used, ownership) ? [{ name: used.name, limit: ownership }] : [];
      this.#save(fx, this.#names.toSpliced(this.#names.indexOf(used), 1, ...limited));
    }
  }

  /** The node has lost data, and has only this new name from now on. */
  replaceAll(fx: ReplicationEffects, name: NodeId): void {
    fx.record({ kind: "actors", names: null });
    this.#names = [{ name }];
  }

  /** False when the new limit would allow keys again, or only those that another name covers. */
  #isWorthKeeping(used: ActorName, ownership: Ownership): boolean {
    if (used.limit !== undefined) return isWithin(ownership, used.limit);
    return !this.#names.some(({ limit }) => limit !== undefined && isWithin(ownership, limit));
  }

  #allows({ limit }: ActorName, key: Key): boolean {
    return limit === undefined || ringOf(limit).owners(key, limit.n).includes(this.#node);
  }

  #save(fx: ReplicationEffects, names: readonly ActorName[]): void {
    this.#names = names;
    fx.record({ kind: "actors", names });
  }
}

const ringOf = memoise(({ nodes, virtualNodes, zones }: Ownership) => Ring.of(nodes, virtualNodes, zones));

/** True when a node owns no key under `later` that it did not own under `earlier`. */
const isWithin = (later: Ownership, earlier: Ownership): boolean =>
  later.n <= earlier.n &&
  later.virtualNodes === earlier.virtualNodes &&
  earlier.nodes.every((node) => later.nodes.includes(node) && later.zones?.[node] === earlier.zones?.[node]);
