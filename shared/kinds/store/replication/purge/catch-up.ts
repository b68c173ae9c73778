/**
 * Updates copies on nodes that owned a key earlier. Writes go to the present owners, and comparisons are made between
 * owners. So such a copy would stay old, and the members could never agree to purge the key.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import { internal } from "../../../../node/outbox.ts";
import { takeBatch } from "../batch.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { KeyStore } from "../key-store.ts";
import type { PartOptions } from "../part.ts";
import type { KeyItem } from "../types.ts";

/** Sends this node's states of `keys`, as many as fit into one message. The rest follows in the next round. */
export function sendCatchUp(fx: ReplicationEffects, store: KeyStore, to: NodeId, keys: readonly Key[]): void {
  const items = takeBatch(keys, store, keys.length);
  if (items.length > 0) fx.send(to, { kind: "CATCH_UP", items }, internal);
}

/** Merges the states that `from` has sent, but only for keys that this node already holds. */
export function mergeCatchUp(
  fx: ReplicationEffects,
  { store, view, config }: PartOptions,
  from: NodeId,
  items: readonly KeyItem[],
): void {
  for (const [key, theirs] of items) {
    const known = store.get(key);
    const state = store.merge(key, known, theirs);
    fx.lab?.merged(key, known, theirs, state);
    if (state === known || !store.all.has(key)) continue;
    fx.rare.reached("a former owner caught up");
    const replicas = view.placement(key, config.n).owners;
    store.replace(fx, key, state, internal, {
      op: "anti-entropy",
      origin: from,
      replicas,
      reason: "catch-up",
    });
  }
}
