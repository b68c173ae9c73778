/**
 * The work of a replica for other coordinators: it stores copies and answers reads.
 *
 * It merges the state that it gets, makes it durable, and then acknowledges it. Merging the same state again changes
 * nothing, so messages may come twice or late. A fallback keeps the state as a hint for its owner.
 *
 * A coordinator that has not heard of a change of the ring asks the wrong owners. A replica that has heard of it does
 * not carry out such a request, and answers that it is stale. Otherwise a late write could be acknowledged by owners
 * that no read asks any more. If both agree on the owners of the key, an old epoch is harmless.
 *
 * An epoch is a sum, so a coordinator that has missed a move may have an equal or a higher one. Only the coordinator can
 * tell. So if a key moves, or has other owners here, the acknowledgement lists the versions of this node's records.
 */
import { emptyClock } from "../../../clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { About } from "../../../node/types.ts";
import type { CoordinatorOptions } from "./coordinator-options.ts";
import type { ReplicationEffects } from "./effects.ts";
import type { Message } from "./messages.ts";

const areSame = (owners: readonly NodeId[], others: readonly NodeId[]): boolean =>
  owners.length === others.length && others.every((node) => owners.includes(node));

export class Copies {
  readonly #options: CoordinatorOptions;
  /** Acknowledgements that wait for the next tick. Only used when rare paths are taken on purpose. */
  readonly #late: Parameters<ReplicationEffects["send"]>[] = [];

  constructor(options: CoordinatorOptions) {
    this.#options = options;
  }

  get deadline(): TimeMs {
    return this.#late.length > 0 ? 0 : Infinity;
  }

  tick(fx: ReplicationEffects): void {
    if (this.#late.length > 0) for (const late of this.#late.splice(0)) fx.send(...late);
  }

  replicate(fx: ReplicationEffects, from: NodeId, message: Message<"REPLICATE">, about: About): void {
    const { key, request, op, origin, replicas, epoch, hintFor } = message;
    const { node, store, hints, view } = this.#options;
    if (hintFor !== undefined && hintFor !== node) {
      hints.keep(fx, hintFor, key, message.state, about);
      this.#acknowledge(fx, from, { kind: "REPLICATE_ACK", request, op, key, hintFor }, about);
      return;
    }
    if (this.#isStale(fx, from, message, op, about)) return;
    const known = store.get(key);
    const state = store.merge(key, known, message.state);
    fx.lab?.merged(key, known, message.state, state);
    if (state === known) fx.rare.reached("a copy known already");
    else {
      if (state.versions.some(({ value }) => value === null)) fx.rare.reached("a tombstone merged");
      const by = op === "get" ? "repair" : op;
      store.replace(fx, key, state, about, { op: by, origin, replicas, term: epoch });
    }
    const ack = { kind: "REPLICATE_ACK", request, op, key } as const;
    const { owners, pending } = view.placement(key, message.n);
    const isAtRest = pending.length === 0 && areSame(owners, replicas);
    const ringVersions = isAtRest ? undefined : view.ringVersions?.();
    this.#acknowledge(fx, from, ringVersions === undefined ? ack : { ...ack, ringVersions }, about);
  }

  read(fx: ReplicationEffects, from: NodeId, message: Message<"READ">, about: About): void {
    const { key, request, insteadOf } = message;
    const { store, hints } = this.#options;
    if (insteadOf === undefined) {
      if (this.#isStale(fx, from, message, "get", about)) return;
      const forgotten = store.purged(key);
      const reply = { kind: "READ_REPLY", request, key, state: store.get(key) } as const;
      fx.send(from, forgotten === emptyClock ? reply : { ...reply, forgotten }, about);
      return;
    }
    const state = hints.mergedWith(key, store.get(key));
    fx.send(from, { kind: "READ_REPLY", request, key, state, insteadOf }, about);
  }

  #acknowledge(fx: ReplicationEffects, to: NodeId, ack: Message<"REPLICATE_ACK">, about: About): void {
    if (fx.rare.buggify("an acknowledgement waits for the next tick")) this.#late.push([to, ack, about]);
    else fx.send(to, ack, about);
  }

  /**
   * True when the sender uses a placement that is not newer but has other owners, or lacks new owners. It then gets the
   * answer "stale". So does a read whose epoch is higher only because of changes of other nodes.
   */
  #isStale(
    fx: ReplicationEffects,
    from: NodeId,
    { kind, request, key, replicas, n, epoch }: Message<"REPLICATE"> | Message<"READ">,
    op: Message<"STALE">["op"],
    about: About,
  ): boolean {
    const { view } = this.#options;
    const mine = view.placement(key, n);
    if (epoch > mine.epoch) {
      view.behind?.(epoch, from);
      if (kind !== "READ" || view.contradicts?.(mine.owners, replicas) !== true) return false;
    }
    const isSame = areSame(mine.owners, replicas);
    // The owners may be the same although the sender does not know the new owners, which also need the write.
    const isUnawareOfMove = kind === "REPLICATE" && epoch < mine.epoch && mine.pending.length > 0;
    if (isSame && !isUnawareOfMove) return false;
    // With equal epochs but different owners, each side knows something that the other does not. So this node asks for
    // the other's records too.
    if (epoch === mine.epoch) view.behind?.(epoch, from);
    fx.rare.reached("a stale request");
    fx.send(from, { kind: "STALE", request, op, key, epoch: mine.epoch }, about);
    return true;
  }
}
