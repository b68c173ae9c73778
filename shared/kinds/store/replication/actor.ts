/**
 * The actor: the name that this node's writes have in dots. A node that has lost data starts a new actor epoch.
 *
 * A dot counts the writes of one actor: a replica that has seen `node-1:7` has seen all earlier writes of node-1. That
 * is true only while node-1 remembers its counter and its keys. If it lost its disk, its clock or a key, it would use a
 * number again, or use a higher one without knowing an earlier write. Replicas would then take the new write for an old
 * one, or drop a sibling because of it. So a node that has lost data writes under a new name from then on:
 * `node-1._k3x9a2`. Most nodes always keep their first name, which is their id.
 *
 * A node on an empty disk does not know that there was an earlier disk until other nodes tell it. If it has seeds,
 * it takes a new name before it serves without their cluster. If it has none, it serves at once. Its writes up to then
 * have names that mean other writes elsewhere, so they are written again under the new name. Copies of those other
 * writes may arrive first. They have this node's name too, but they must stay as they are.
 *
 * A node also forgets keys on purpose, in a cleanup. It may then have several names: see ./cleanup/actor-names.
 *
 * Source: Riak's kv679 ("lost clock, lost writes") and its solution, actor epochs.
 */
import { formatDot, type KeyState, actorName, type Version } from "../../../clock/dotted.ts";
import { emptyClock } from "../../../clock/vector-clock.ts";
import type { Key, NodeId } from "../../../ids.ts";
import { ActorNames } from "./cleanup/actor-names.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { KeyStore, Provenance } from "./key-store.ts";
import type { ActorName } from "./types.ts";

export interface ActorOptions {
  readonly node: NodeId;
  readonly store: KeyStore;
  /** Null when the node writes under its own id. */
  readonly restored: NodeId | null;
  /** The names that replace `restored` after a cleanup. */
  readonly names?: readonly ActorName[] | undefined;
  /** A number that no other life of the node has. */
  readonly unique: number;
  /** The node's own counter at the beginning of this life. All writes of this life have higher counters. */
  readonly counter: number;
}

/**
 * Writes of a key that have this node's name, but came from other nodes. This node wrote them before it lost its disk.
 */
interface EarlierWrites {
  /** The highest of their counters. */
  readonly counter: number;
  /** The versions that this life had written before. The copies may have hidden them. */
  readonly own: readonly Version[];
}

/** A name with which this life began, and its earlier writes by key. */
interface FormerName {
  readonly name: NodeId;
  readonly earlier: Map<Key, EarlierWrites>;
}

export class Actor {
  readonly names: ActorNames;
  readonly #options: ActorOptions;
  /** True when the node has already taken a new name in this life. */
  #isNew = false;
  readonly #former: readonly FormerName[];

  constructor(options: ActorOptions) {
    this.#options = options;
    const { node, unique, restored, names = [{ name: restored ?? node }] } = options;
    this.names = new ActorNames(node, unique, names);
    this.#former = names.map(({ name }) => ({ name, earlier: new Map() }));
    options.store.watchReplacements((key, before, state, from) => this.#replaced(key, before, state, from));
  }

  /**
   * Must be called when the node finds that it has lost data. Gives it a new name, and writes all versions of this life
   * again.
   */
  startNewActorEpoch(fx: ReplicationEffects): void {
    const { node, unique, store } = this.#options;
    const name = actorName(node, unique);
    if (this.#isNew) return;
    this.#isNew = true;
    this.names.replaceAll(fx, name);
    fx.rare.reached("a node that writes under a new name");
    fx.record({ kind: "writer", name });
    for (const former of this.#former) {
      for (const [key, state] of store.all) {
        const own = this.#ownVersions(key, state, former);
        if (own.length > 0) this.#rewrite(fx, key, former, own);
      }
      former.earlier.clear();
    }
  }

  #replaced(key: Key, before: KeyState, state: KeyState, { op, origin }: Provenance): void {
    const isOwnWrite = origin === this.#options.node && (op === "put" || op === "delete");
    if (this.#isNew || isOwnWrite) return;
    for (const former of this.#former) {
      const counter = state.context[former.name] ?? 0;
      if (counter <= Math.max(before.context[former.name] ?? 0, this.#options.counter)) continue;
      former.earlier.set(key, { counter, own: this.#ownVersions(key, before, former) });
    }
  }

  /** The writes of `key` under this name are from earlier lives up to this counter. */
  #earlierUpTo(key: Key, { earlier }: FormerName): number {
    return earlier.get(key)?.counter ?? this.#options.counter;
  }

  /** The versions of a key that this life has written under this name. */
  #ownVersions(key: Key, { versions }: KeyState, former: FormerName): readonly Version[] {
    const upTo = this.#earlierUpTo(key, former);
    const later = versions.filter(({ dot }) => dot.node === former.name && dot.counter > upTo);
    return [...(former.earlier.get(key)?.own ?? []), ...later];
  }

  /** They are written again as blind writes, so they stand beside all other versions of the key. */
  #rewrite(fx: ReplicationEffects, key: Key, former: FormerName, own: readonly Version[]): void {
    const { node, store } = this.#options;
    const known = store.get(key);
    const versions = known.versions.filter((version) => !own.includes(version));
    // Under its former name, this node has only seen writes of earlier lives, because the higher numbers mean other
    // writes elsewhere.
    const upTo = this.#earlierUpTo(key, former);
    const { [former.name]: _, ...others } = known.context;
    const context = upTo > 0 ? { ...others, [former.name]: upTo } : others;
    let state: KeyState = { ...known, context, versions };
    for (const { value, at, tick, dot } of own) {
      const newDot = { node: this.names.nameFor(fx, key), counter: fx.nextCounter(0) };
      fx.local("renamed", { op: "internal", key }, { dot: formatDot(newDot), was: formatDot(dot) });
      const version = { dot: newDot, value, at, ...(tick !== undefined && { tick }) };
      const written = store.behaviour(key).write(state, version, emptyClock);
      if (!("code" in written)) state = written;
    }
    store.replace(
      fx,
      key,
      state,
      { op: "internal", key },
      { op: "repair", origin: node, replicas: [], reason: "rename" },
    );
  }
}
