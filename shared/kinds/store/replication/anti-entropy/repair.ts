/**
 * Sends states of keys in batches, so that the connection stays free for other messages.
 *
 * The asking side sends its state of each key. The other side merges it and returns the states of which it knew more.
 * So one message in each direction makes both sides equal, whichever had the newer data. Messages may be lost or come
 * twice, because merging is idempotent.
 */
import { absentKey, type KeyState } from "../../../../clock/dotted.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import { digestOf } from "../../merkle/digest.ts";
import { takeBatch } from "../batch.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { KeyStore } from "../key-store.ts";
import type { PartOptions } from "../part.ts";
import type { KeyItem } from "../types.ts";

/** Most keys in one batch. */
export const batchKeysMax = 100;
/**
 * Pause between two batches of one exchange. It limits them to 2,000 keys or 5 MiB per second, beside the node's other
 * work.
 */
export const batchGap = 50;

/** Merges the states into this node's data. */
export function accept(
  fx: ReplicationEffects,
  { config, view, store }: PartOptions,
  from: NodeId,
  items: readonly KeyItem[],
): void {
  for (const [key, theirs] of items) {
    const known = store.get(key);
    const state = store.merge(key, known, theirs);
    fx.lab?.merged(key, known, theirs, state);
    if (state === known) continue;
    const origin = state.versions.at(-1)?.dot.node ?? from;
    const replicas = view.placement(key, config.n).owners;
    store.replace(fx, key, state, { op: "internal", key }, { op: "anti-entropy", origin, replicas });
  }
}

/** After the states were merged: those of which this node knows more, as many as fit, and the keys of the others. */
export function newerStates(store: KeyStore, items: readonly KeyItem[]): { items: KeyItem[]; rest: Key[] } {
  const more: Key[] = [];
  for (const [key, theirs] of items) {
    const state = store.get(key);
    if (state !== absentKey && state !== theirs && !isSame(key, state, theirs)) more.push(key);
  }
  const sent = more.length === 0 ? [] : takeBatch(more, store, batchKeysMax);
  return { items: sent, rest: more.slice(sent.length) };
}

function isSame(key: Key, a: KeyState, b: KeyState): boolean {
  const [mine, theirs] = [digestOf(key, a).hash, digestOf(key, b).hash];
  return mine.every((byte, i) => byte === theirs[i]);
}
