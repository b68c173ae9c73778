/**
 * Limits for the size of keys' states in messages and in the store.
 *
 * A message is one frame, and larger frames are never sent. So a batch of several keys must count everything in a
 * state, not only its values: the data by which a set or a text is merged can be thirty times as long as its visible
 * value. A batch that is too large would be tried again for ever, and so would everything that waits for it (a hint, a
 * move of the ring, a comparison).
 *
 * A single state has a limit too. Without contexts, every write adds a sibling, and a key with a thousand siblings
 * could not be sent to any other node, although its writes were acknowledged. So a coordinator refuses a write that
 * would make a key larger than {@link stateBytesMax}. Siblings that a few coordinators have made at the same time still
 * fit into one frame.
 */
import type { KeyState, Version } from "../../../clock/dotted.ts";
import type { Key } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { utf8Length } from "../../../text/utf8.ts";
import type { KeyStore } from "./key-store.ts";
import type { KeyItem } from "./types.ts";

/** Largest state of one key after a write: a quarter of a frame. */
export const stateBytesMax = 4 * 1024 * 1024 - 64 * 1024;
/** Largest size of the states in one batch. A larger state is sent alone. */
export const batchBytesMax = 256 * 1024;

/** The size of a version without its value: its dot, its stamp and the names of fields. */
const versionBytes = 100;
/** The size of an entry of a clock. */
const entryBytes = 72;
/** The size of an idempotency record without its token. */
const markBytes = 148;

/** The first items that fit into one batch. At least one. */
export function fitting<Item>(
  all: Iterable<Item>,
  stateOf: (item: Item) => KeyState,
  keysMax: number,
): Item[] {
  const items: Item[] = [];
  let bytes = 0;
  for (const item of all) {
    bytes += sizeOf(stateOf(item));
    if (items.length > 0 && (items.length >= keysMax || bytes > batchBytesMax)) break;
    items.push(item);
  }
  return items;
}

/** As many of these keys as fit into one batch, with their present states. */
export const takeBatch = (keys: Iterable<Key>, store: KeyStore, keysMax: number): KeyItem[] =>
  fitting(keys, (key) => store.get(key), keysMax).map((key) => [key, store.get(key)]);

/**
 * It must differ from the numbers of earlier lives, because their acknowledgements may still arrive. Two lives may
 * have the same `now`.
 */
export const nextBatchNumber = (last: number, { now, life }: Record<"now" | "life", number>): number =>
  Math.max(last + 1, Math.floor(now), life);

/** The approximate number of bytes of a state in a message. It is rather too high than too low. */
export function sizeOf({ context, versions, marks = [] }: KeyState): number {
  let bytes = Object.keys(context).length * entryBytes;
  for (const version of versions) {
    const { value, facts, after } = version;
    bytes += versionBytes + (value === null ? 0 : utf8Length(value));
    if (facts !== undefined || after !== undefined) bytes += partsBytes(version);
  }
  for (const { token } of marks) bytes += markBytes + token.length;
  return bytes;
}

/** A sibling is measured again at every write of its key. */
const partsBytes = memoise(({ facts, after }: Version) => jsonBytes(facts) + jsonBytes(after));

const jsonBytes = (value: unknown) => (value === undefined ? 0 : utf8Length(JSON.stringify(value)));
