/**
 * Keys that this node holds but does not own any more.
 *
 * When the ring changes, the former owners hand a key over to the new ones. If they die for good before that is done,
 * the only copies of an acknowledged write may be on nodes that do not own the key, and owners compare only with each
 * other. So each such key is offered to an owner, together with the writes of it that are known here. The owner asks
 * for the writes that it lacks. Then the key is left alone until it changes or the ring changes again. The copies stay
 * until a cleanup, which needs all owners (../cleanup).
 */
import type { KeyState } from "../../../../clock/dotted.ts";
import { descends } from "../../../../clock/vector-clock.ts";
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import { takeBatch } from "../batch.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { Message } from "../messages.ts";
import type { PartOptions } from "../part.ts";
import { isReachable } from "../reach.ts";
import type { AntiEntropyMessage } from "./messages.ts";
import { accept, batchGap, batchKeysMax } from "./repair.ts";
import { sendSized } from "./wire.ts";

interface Offer {
  readonly id: string;
  readonly owner: NodeId;
  /** The offered keys with the states that they had. */
  readonly items: ReadonlyMap<Key, KeyState>;
  readonly until: TimeMs;
}

export class Strays {
  readonly #options: PartOptions;
  readonly #nextId: () => string;
  /** Keys that may not have reached an owner yet. */
  readonly #waiting = new Set<Key>();
  #offer: Offer | null = null;
  /** When the next slice is offered; Infinity when none is due before the next turn. */
  #nextAt: TimeMs = Infinity;

  constructor(options: PartOptions, nextId: () => string) {
    this.#options = options;
    this.#nextId = nextId;
  }

  add(key: Key): void {
    this.#waiting.add(key);
  }

  /** Must be called when the ring has changed. All such keys are then added again. */
  clear(): void {
    this.#waiting.clear();
    this.#offer = null;
    this.#nextAt = Infinity;
  }

  get deadline(): TimeMs {
    return this.#offer?.until ?? this.#nextAt;
  }

  /** Begins to offer the keys, one slice at a time. */
  turn(fx: ReplicationEffects): void {
    this.#nextAt = Infinity;
    if (this.#offer !== null || this.#waiting.size === 0) return;
    const { node, config, view, store } = this.#options;
    let owner: NodeId | undefined;
    const items = new Map<Key, KeyState>();
    let checked = 0;
    for (const key of this.#waiting) {
      if (items.size >= batchKeysMax || (checked += 1) > 10 * batchKeysMax) break;
      if (!store.all.has(key)) {
        this.#waiting.delete(key);
        continue;
      }
      const { owners, pending } = view.placement(key, config.n);
      // A joining node gets the key from its owners, so it does not have to offer anything.
      const found = pending.includes(node) ? undefined : owners.find((each) => isReachable(view, node, each));
      owner ??= found;
      if (found !== undefined && found === owner) items.set(key, store.get(key));
      else {
        // Moves the key to the end, so that keys without a reachable owner do not block the others.
        this.#waiting.delete(key);
        this.#waiting.add(key);
      }
    }
    if (owner === undefined) return;
    const id = this.#nextId();
    this.#offer = { id, owner, items, until: fx.now + this.#options.config.requestTimeout };
    const keys = [...items].map(([key, { context }]) => [key, context] as const);
    sendSized(fx, owner, { kind: "OFFER", exchange: id, step: 1, keys });
  }

  tick(fx: ReplicationEffects): void {
    if (this.#offer && this.#offer.until <= fx.now) {
      fx.rare.reached("an offer of stray keys without an answer");
      this.#offer = null;
    } else if (this.#nextAt <= fx.now) this.turn(fx);
  }

  receive(fx: ReplicationEffects, from: NodeId, message: AntiEntropyMessage): void {
    const offer = this.#offer;
    if (offer?.id !== message.exchange || offer.owner !== from) return;
    if (message.kind === "WANTED" && message.step === 1) {
      const wanted = new Set(message.keys.filter((key) => offer.items.has(key)));
      for (const key of offer.items.keys()) if (!wanted.has(key)) this.#settled(offer, key);
      if (wanted.size === 0) return this.#done(fx);
      fx.rare.reached("a stray key sent to its owner");
      const items = takeBatch(wanted, this.#options.store, batchKeysMax);
      const sent = new Map(items);
      this.#offer = { ...offer, items: sent, until: fx.now + this.#options.config.requestTimeout };
      sendSized(fx, from, { kind: "REPAIR", exchange: offer.id, step: 2, items });
    } else if (message.kind === "REPAIRED" && message.step === 2) {
      // Newer writes of the owner are not needed here, because the owner has everything now.
      for (const key of offer.items.keys()) this.#settled(offer, key);
      const held = message.items.filter(([key]) => this.#options.store.all.has(key));
      accept(fx, this.#options, from, held);
      this.#done(fx);
    }
  }

  /** If the key has changed since the offer, it is offered again. */
  #settled({ items }: Offer, key: Key): void {
    if (this.#options.store.get(key) === items.get(key)) this.#waiting.delete(key);
  }

  #done(fx: ReplicationEffects): void {
    this.#offer = null;
    if (this.#waiting.size > 0) this.#nextAt = fx.now + batchGap;
  }
}

/** The offered keys for which this node lacks a write. */
export function lacking({ store }: PartOptions, keys: Message<"OFFER">["keys"]): Key[] {
  return keys.filter(([key, context]) => !descends(store.get(key).context, context)).map(([key]) => key);
}
