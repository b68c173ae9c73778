/**
 * Chooses the range and the leaf for the key that is to differ.
 *
 * A key's hash decides both its owners and its path through the tree. So keys for one range are found only by trying
 * names, and in a large cluster a range is a few short arcs of the ring, which lie under few branches. The widths of
 * these arcs tell in advance how many names must be tried. A range whose keys would all lie in one leaf of the second
 * level gets a deeper tree.
 */
import { LabError } from "../../../../contract/errors.ts";
import { withCommas } from "../../../../text/phrases.ts";
import { fanout, leafMax } from "../../merkle/tree.ts";
import { ringSize } from "../../ring/ring.ts";
import { canShare, noSharedKey, rangeOf, type Situation } from "./types.ts";

export const keysInLeaf = 5;
/** In the other leaves of the same subtree: so many that the subtree is not a leaf itself, and few of them are empty. */
export const keysBesideLeaf = leafMax + 11;

/** The number of digits in the prefix of a leaf. Two give the levels subtrees, leaves and keys. */
const depths = [2, 3, 4];
/** Trying a million names takes about a second. */
const tries = { quick: 1_000_000, max: 10_000_000 };

/** Among equals, the leaf at this share of the ring is taken. Its path runs through the middle of a drawn tree. */
const nearMiddle = 0x96 / 0x100;

export interface Leaf {
  readonly range: string;
  readonly depth: number;
  /** Its prefix, as a number. */
  readonly index: number;
  /** How many owners of the key come after `to`. They miss the write too, until they compare with another owner. */
  readonly later: number;
  /** The expected number of names to try. */
  readonly tries: number;
}

interface Arc {
  readonly start: number;
  readonly end: number;
  /** Null unless `from` comes before `to` among the owners. */
  readonly later: number | null;
}

/** The index of the tree node at this depth under which a position lies. */
export const indexAt = (position: number, depth: number): number => Math.floor(position / widthAt(depth));
const widthAt = (depth: number): number => ringSize / fanout ** depth;

export function laterOwners({ from, to }: Situation, owners: readonly string[]): number | null {
  return owners.indexOf(from) < owners.indexOf(to) ? owners.length - 1 - owners.indexOf(to) : null;
}

/** `counts` has the number of keys in each tree: a range that is full already is preferred. Throws LabError. */
export function chooseLeaf(situation: Situation, keys: number, counts: ReadonlyMap<string, number>): Leaf {
  const ranges = arcsByRange(situation);
  if (ranges.size === 0) throw noSharedKey(situation);
  const rankOf = (leaf: Leaf): number[] => [
    leaf.later,
    Number(leaf.tries > tries.quick),
    Number((counts.get(leaf.range) ?? 0) < keys),
    leaf.tries > tries.quick ? 0 : leaf.depth,
    leaf.tries,
    Math.abs(leaf.index / fanout ** leaf.depth - nearMiddle),
  ];
  const all = [...ranges].flatMap(([range, arcs]) => leavesOf(range, arcs, keys));
  const [best] = all
    .filter((leaf) => leaf.tries <= tries.max)
    .map((leaf) => ({ leaf, rank: rankOf(leaf) }))
    .sort((a, b) => a.rank.map((each, index) => each - b.rank[index]!).find((order) => order !== 0) ?? 0);
  if (best !== undefined) return best.leaf;
  const { from, to } = situation;
  throw new LabError(
    "wrong_state",
    all.length === 0
      ? `${to} comes before ${from} among the owners of all their keys, so it cannot miss a write: swap the two nodes.`
      : `${from} and ${to} share too little of the ring for ${withCommas(keys)} keys: choose two other nodes.`,
  );
}

function arcsByRange(situation: Situation): Map<string, Arc[]> {
  const { ring, n } = situation;
  const ranges = new Map<string, Arc[]>();
  let start = 0;
  // The keys after the last point belong to the first one.
  for (const last of [...ring.points.map(({ position }) => position), ringSize - 1]) {
    const owners = ring.ownersAt(last, n);
    if (last >= start && canShare(situation, owners)) {
      const range = rangeOf(owners);
      if (!ranges.has(range)) ranges.set(range, []);
      ranges.get(range)!.push({ start, end: last + 1, later: laterOwners(situation, owners) });
    }
    start = last + 1;
  }
  return ranges;
}

/** It looks no deeper than the first level that has a leaf as good as any can be. */
function leavesOf(range: string, arcs: readonly Arc[], keys: number): Leaf[] {
  const fewest = arcs.reduce((least, { later }) => Math.min(least, later ?? Infinity), Infinity);
  if (fewest === Infinity) return [];
  const fitting = arcs.filter(({ later }) => later === fewest);
  const whole = sharesAt(arcs, 0).get(0)!;
  const leaves: Leaf[] = [];
  for (const depth of depths) {
    const [shares, above] = [sharesAt(arcs, depth), sharesAt(arcs, depth - 1)];
    for (const [index, share] of sharesAt(fitting, depth)) {
      const own = shares.get(index)!;
      const beside = above.get(Math.floor(index / fanout))! - own;
      const needed = Math.max(1 / share, keysInLeaf / own, keysBesideLeaf / beside, keys / (whole - own));
      leaves.push({ range, depth, index, later: fewest, tries: needed });
    }
    if (leaves.some((leaf) => leaf.tries <= tries.quick)) break;
  }
  return leaves;
}

/** By tree node at this depth: the share of the ring that the arcs have below it. */
function sharesAt(arcs: readonly Arc[], depth: number): Map<number, number> {
  const [shares, width] = [new Map<number, number>(), widthAt(depth)];
  for (const { start, end } of arcs)
    for (let index = indexAt(start, depth); index * width < end; index++) {
      const part = Math.min(end, (index + 1) * width) - Math.max(start, index * width);
      shares.set(index, (shares.get(index) ?? 0) + part / ringSize);
    }
  return shares;
}
