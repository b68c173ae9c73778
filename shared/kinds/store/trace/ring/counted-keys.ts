/** The keys that the ring counts. More would have to be hashed again for each picture. */
import type { Key } from "../../../../ids.ts";
import type { Ledger } from "../replicas/ledger.ts";

export const countedKeysMax = 5_000;

/** `isAll` is false when the session has more. */
export function countedKeys(ledger: Ledger): { readonly keys: readonly Key[]; readonly isAll: boolean } {
  const keys = Iterator.from(ledger.keys)
    .take(countedKeysMax + 1)
    .toArray();
  return { keys: keys.slice(0, countedKeysMax), isAll: keys.length <= countedKeysMax };
}

const goldenRatio = (1 + Math.sqrt(5)) / 2;

/**
 * About as many keys, evenly spread over the order of their writes, for counts that are read as shares. Keys that are
 * added later only thin the sample out. `isStored` keeps those that did not exist at the moment from taking its room.
 */
export function sampledKeys(
  keys: Iterable<Key>,
  isStored: (key: Key) => boolean,
): { readonly keys: readonly Key[]; readonly isAll: boolean } {
  const all = [...keys];
  if (all.length <= countedKeysMax) return { keys: all, isAll: true };
  for (let share = countedKeysMax / all.length; ; share *= 2) {
    const some = all.filter((key, index) => (index * goldenRatio) % 1 < share && isStored(key));
    if (share >= 1 || some.length > countedKeysMax / 2) return { keys: some, isAll: share >= 1 };
  }
}
