/** The keys of `merkle.differ` without its parameter `keys`: just enough for one level of branches. */
import { asKey } from "../../../../ids.ts";
import { leafMax } from "../../merkle/tree.ts";
import { type Candidate, canShare, keyNumbered, noSharedKey, rangeOf, type Situation } from "./types.ts";

/** Enough for the range of the key to have branches. */
const keysInRange = leafMax + 8;
const keysElsewhere = 8;
/** In the largest cluster, one key in some thousand has the right owners. */
const triedMax = 100_000;

export interface FewKeys {
  /** The key that is to differ. `to` is its last owner. */
  readonly chosen: Candidate;
  /** Enough keys of both nodes to fill the range of `chosen`. */
  readonly others: readonly Candidate[];
}

/** Throws LabError. */
export function fewKeysFor(situation: Situation): FewKeys {
  const { ring, n, to } = situation;
  const found: Candidate[] = [];
  let chosen: Candidate | undefined;
  for (let number = 1, inRange = 0; number <= triedMax && inRange < keysInRange; number++) {
    const key = keyNumbered(number);
    const owners: readonly string[] = ring.owners(asKey(key), n);
    if (!canShare(situation, owners)) continue;
    const candidate = { key, owners, range: rangeOf(owners) };
    found.push(candidate);
    if (owners.at(-1) === to) chosen ??= candidate;
    if (candidate.range === chosen?.range) inRange += 1;
  }
  if (chosen === undefined) throw noSharedKey(situation);
  return { chosen, others: found.filter((each) => each !== chosen) };
}

/** The other keys that belong to trees with too few keys. `counts` has the number of keys in each tree. */
export function missingOf({ chosen, others }: FewKeys, counts: ReadonlyMap<string, number>): Candidate[] {
  const countIn = (name: string) => counts.get(name) ?? 0;
  const beside = others.filter(({ range }) => range === chosen.range).slice(0, keysInRange - 1);
  const elsewhere = others.filter(({ range }) => range !== chosen.range).slice(0, keysElsewhere);
  return [
    ...(countIn(chosen.range) > leafMax ? [] : beside),
    ...elsewhere.filter(({ range }) => countIn(range) === 0),
  ];
}
