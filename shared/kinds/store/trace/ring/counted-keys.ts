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
