/**
 * Two Merkle trees laid over each other, as the levels on the way from the root to one key.
 *
 * The shape is that of the nodes' trees (shared/kinds/store/merkle): one hash over all shared ranges, the root of each range, 16
 * branches wherever a node has more keys than a leaf holds, and the keys of a leaf. Of each level, only the children of
 * the branch on the way are listed. If the nodes share only one range, its root and the overall root are one level.
 */
import { depthMax, fanout, leafMax } from "../../merkle/tree.ts";
import { compareText } from "../../../../text/canonical.ts";
import type { Branch, KeyPair, Verdict } from "../exchange.ts";
import type { PairDiff, SharedKey } from "./differences.ts";
import type { LeafPosition } from "./placement.ts";

export interface TreeNode {
  /** The name of a range, a prefix, or a key. */
  readonly name: string;
  /** "open": a comparison has not come here yet. "unknown": the events do not tell. */
  readonly verdict: Verdict | "unknown";
  /** True when neither node has a key here. */
  readonly isEmpty: boolean;
  /** Number of differing keys below it; 0 if that is not known. */
  readonly differing: number;
  /** Of both nodes: from their trees (./tree-diff.ts), or else where a comparison has sent them (./hashes.ts). */
  readonly hashes?: readonly [string, string];
  /** "inFlight": it differs only by writes in flight. "repaired": it has just become equal. */
  readonly tone?: "inFlight" | "repaired";
  /** The side whose hash or state the shown message carried. */
  readonly carriedFrom?: 0 | 1;
}

export interface Level {
  readonly kind: "root" | "ranges" | "branches" | "keys";
  readonly treeNodes: readonly TreeNode[];
  /** Index of the tree node through which the way leads; -1 when it ends above. */
  readonly way: number;
}

/** Empty ranges fill the level up to this many tree nodes. A large cluster has hundreds. */
const rangesMax = 16;

/** The trees as they follow from what both nodes hold. Without keys, the way ends at the empty places of one range. */
export function levelsOf(diff: PairDiff, lead: LeafPosition | null): Level[] {
  const treeNodeOf = (name: string, keys: readonly SharedKey[] = []): TreeNode => {
    const differing = keys.filter(({ verdict }) => verdict === "differs").length;
    const isKnown = diff.isListed && keys.every(({ verdict }) => verdict !== "unknown");
    const verdict = differing > 0 ? "differs" : isKnown ? "equal" : "unknown";
    return { name, verdict, isEmpty: keys.length === 0, differing: isKnown ? differing : 0 };
  };
  const levels = [levelOf("root", [treeNodeOf("", diff.keys)], "")];
  const byRange = Map.groupBy(diff.keys, ({ place }) => place.range.name);
  if (lead !== null && !byRange.has(lead.range.name)) byRange.set(lead.range.name, []);
  if (diff.ranges.length > 1) {
    let room = rangesMax - byRange.size;
    const shown = diff.ranges.filter(({ name }) => byRange.has(name) || (room -= 1) >= 0);
    const treeNodes = shown.map(({ name }) => treeNodeOf(name, byRange.get(name)));
    levels.push(levelOf("ranges", treeNodes, (lead?.range ?? shown[shown.length >> 1])?.name));
  }
  if (lead === null) {
    const places = childrenOf("").map((name) => treeNodeOf(name));
    return [...levels, levelOf("branches", places, undefined)];
  }
  let keys = byRange.get(lead.range.name) ?? [];
  for (let depth = 1; depth <= depthMax && isInner(keys); depth++) {
    const byPrefix = Map.groupBy(keys, ({ place }) => place.digits.slice(0, depth));
    const prefix = lead.digits.slice(0, depth);
    const treeNodes = childrenOf(prefix.slice(0, -1)).map((name) => treeNodeOf(name, byPrefix.get(name)));
    levels.push(levelOf("branches", treeNodes, prefix));
    keys = byPrefix.get(prefix) ?? [];
  }
  const treeNodes = keys
    .toSorted((a, b) => compareText(a.place.digits, b.place.digits))
    .map((each) => treeNodeOf(each.place.key, [each]));
  // The way to a key that neither node holds ends above the keys of its leaf.
  return treeNodes.some(({ name }) => name === lead.key)
    ? [...levels, levelOf("keys", treeNodes, lead.key)]
    : levels;
}

/** A comparison opens a branch if it is not a leaf on one of the nodes. */
const isInner = (keys: readonly SharedKey[]) =>
  [0, 1].some((side) => keys.filter(({ held }) => held[side] !== "").length > leafMax);

export const childrenOf = (prefix: string) =>
  Array.from({ length: fanout }, (_, digit) => prefix + digit.toString(16));

const levelOf = (kind: Level["kind"], treeNodes: readonly TreeNode[], way: string | undefined): Level => ({
  kind,
  treeNodes,
  way: treeNodes.findIndex(({ name }) => name === way),
});

/** The levels from `depth` on as not compared yet. */
export const openFrom = (levels: readonly Level[], depth: number): Level[] =>
  levels.map((level, index) =>
    index < depth
      ? level
      : {
          ...level,
          treeNodes: level.treeNodes.map(({ name, isEmpty }) => ({
            name,
            verdict: "open",
            isEmpty,
            differing: 0,
          })),
        },
  );

/**
 * The trees as the messages of a comparison tell them. `expected` are the levels by `levelsOf` when it began: they
 * stand in, open, for those that it has not reached, so that the picture does not jump.
 */
export function comparedLevels(
  root: Branch | null,
  expected: readonly Level[],
  lead: LeafPosition | null,
  digitsOf: (key: string) => string,
): Level[] {
  if (root === null) return openFrom(expected, 0);
  const levels = [levelOf("root", [branchTreeNode("", root)], "")];
  const ranges = expected.find(({ kind }) => kind === "ranges")?.treeNodes ?? [];
  let branch = wayOn(root.branches, lead, ({ range }) => range === lead?.range.name);
  if (root.branches.length > 1 || (root.branches.length === 1 && ranges.length > 0)) {
    const asked = root.branches.map((each) => branchTreeNode(each.range, each));
    const isAnswered = asked.every(({ verdict }) => verdict !== "open");
    const empty = ranges
      .filter(({ name }) => !asked.some((treeNode) => treeNode.name === name))
      .map(({ name }): TreeNode => ({
        name,
        verdict: isAnswered ? "equal" : "open",
        isEmpty: true,
        differing: 0,
      }));
    const treeNodes = [...asked, ...empty].sort((a, b) => compareText(a.name, b.name));
    levels.push(levelOf("ranges", treeNodes, branch?.range));
  }
  while (branch !== undefined && branch.branches.length > 0) {
    const treeNodes = branch.branches.map((each) => branchTreeNode(each.prefix, each));
    branch = wayOn(branch.branches, lead, ({ prefix }) => lead!.digits.startsWith(prefix));
    levels.push(levelOf("branches", treeNodes, branch?.prefix));
  }
  if (branch !== undefined && branch.keys.length > 0) {
    const keys = branch.keys.toSorted((a, b) => compareText(digitsOf(a.key), digitsOf(b.key)));
    const level = levelOf("keys", keys.map(keyTreeNode), lead?.key);
    // A key that only the answering node holds is not in the question.
    if (level.way >= 0 || lead === null || keys.every(({ verdict }) => verdict !== "open"))
      return [...levels, level];
  }
  return [...levels, ...openFrom(expected, 0).slice(levels.length)];
}

const wayOn = (
  branches: readonly Branch[],
  lead: LeafPosition | null,
  isOnWay: (branch: Branch) => boolean,
) => branches.find(lead === null ? ({ verdict }) => verdict === "differs" : isOnWay);

/** Every key that a comparison has asked about. */
export const keysBelow = ({ keys, branches }: Branch): KeyPair[] => [...keys, ...branches.flatMap(keysBelow)];

function branchTreeNode(name: string, branch: Branch): TreeNode {
  const { verdict, asked, answered } = branch;
  const differing = keysBelow(branch).filter((pair) => pair.verdict === "differs").length;
  const isEmpty = asked === "" && !answered;
  return { name, verdict, isEmpty, differing };
}

const keyTreeNode = ({ key, verdict }: KeyPair): TreeNode => ({
  name: key,
  verdict,
  isEmpty: false,
  differing: verdict === "differs" ? 1 : 0,
});
