/** The keys of `merkle.differ` with its parameter `keys`: all in one range, with subtrees, leaves and keys on one path. */
import { depthMax, fanout } from "../../merkle/tree.ts";
import { ringPosition } from "../../ring/ring.ts";
import type { StoreOperator } from "../types.ts";
import { chooseLeaf, indexAt, keysBesideLeaf, keysInLeaf, laterOwners, type Leaf } from "./leaf.ts";
import { type Candidate, keyNumbered, rangeOf, type Situation } from "./types.ts";

/** Other work gets its turn after so many names. */
const triesAtOnce = 10_000;

interface PlacedKey extends Candidate {
  readonly position: number;
}

export interface ManyKeys {
  /** The key that is to differ. */
  readonly chosen: Candidate;
  /** The other keys, as far as `from` does not hold them yet. */
  readonly missing: readonly Candidate[];
}

/** Rejects with LabError. */
export async function manyKeysFor(
  backend: StoreOperator,
  situation: Situation,
  keys: number,
): Promise<ManyKeys> {
  const leaf = chooseLeaf(situation, keys, await backend.keysByRange(situation.from));
  const [chosen, others] = await search(backend, situation, leaf, keys);
  const keysUnder = (prefix: string) => backend.keysInLeaf(situation.from, leaf.range, prefix);
  return { chosen, missing: await missingUnder("", others, keysUnder) };
}

/** Tries names in their order, so the same leaf always gets the same keys. */
async function search(
  backend: StoreOperator,
  situation: Situation,
  { range, depth, index, later }: Leaf,
  keys: number,
): Promise<[PlacedKey, PlacedKey[]]> {
  const { ring, n } = situation;
  const isOfRange = new Map<readonly string[], boolean>();
  const subtree = Math.floor(index / fanout);
  const room = {
    leaf: keysInLeaf - 1,
    beside: keysBesideLeaf,
    elsewhere: keys - keysInLeaf - keysBesideLeaf,
  };
  const others: PlacedKey[] = [];
  let chosen: PlacedKey | undefined;
  for (let number = 1; chosen === undefined || others.length < keys - 1; number++) {
    if (number % triesAtOnce === 0) await backend.nextTurn();
    const key = keyNumbered(number);
    const position = ringPosition(key);
    const owners = ring.ownersAt(position, n);
    if (!isOfRange.has(owners)) isOfRange.set(owners, rangeOf(owners) === range);
    if (isOfRange.get(owners) === false) continue;
    const isInLeaf = indexAt(position, depth) === index;
    const isBeside = room.beside > 0 && indexAt(position, depth - 1) === subtree;
    const part = isInLeaf ? "leaf" : isBeside ? "beside" : "elsewhere";
    if (chosen === undefined && isInLeaf && laterOwners(situation, owners) === later)
      chosen = { key, owners, range, position };
    else if (room[part] > 0) {
      room[part] -= 1;
      others.push({ key, owners, range, position });
    }
  }
  return [chosen, others];
}

/** Descends the node's tree only where the keys lie, because a joined cluster may hold millions of others. */
async function missingUnder(
  prefix: string,
  keys: readonly PlacedKey[],
  keysUnder: (prefix: string) => Promise<readonly string[] | null>,
): Promise<PlacedKey[]> {
  const held = await keysUnder(prefix);
  if (held !== null) return keys.filter(({ key }) => !held.includes(key));
  const childOf = ({ position }: PlacedKey) =>
    position
      .toString(16)
      .padStart(depthMax, "0")
      .slice(0, prefix.length + 1);
  const missing: PlacedKey[] = [];
  for (const [child, below] of Map.groupBy(keys, childOf))
    missing.push(...(await missingUnder(child, below, keysUnder)));
  return missing;
}
