/** The picture of an added slide of the Merkle diff: the trees of two nodes along one path, and the key at its end. */
import type { NodeId } from "../../../../ids.ts";
import type { AddedPicture, Detach } from "../../../../pictures/slides/added/picture.ts";
import { nodeTone } from "../../../../pictures/story/tones.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { modelAt } from "../../../../trace/state/model.ts";
import type { Level, TreeNode } from "../../trace/divergence/levels.ts";
import { treeDiffAt, type TreePlace } from "../../trace/divergence/tree-diff.ts";
import { shownHashes, signs } from "../../trace/divergence/words.ts";
import { describeLevel, drawDiff } from "./draw-diff.ts";
import {
  boxStates,
  type KeyCard,
  type MerkleDetails,
  merkleDetailsSchema,
  stateOf,
  type StoredLevel,
} from "./merkle-details.ts";
import { damaged, panelsOf } from "./parts.ts";

/** A sentence says why there are none. */
function levelsAt(eventLog: EventLog, at: number, details: MerkleDetails): Level[] | string {
  const { path, sender } = details;
  const pair = details.pair as [NodeId, NodeId];
  const diff =
    path === undefined
      ? null
      : treeDiffAt(eventLog, modelAt(eventLog, at), pair, () => path as TreePlace | null);
  if (diff !== null && "lack" in diff)
    return `The Merkle trees cannot be drawn: this recording lacks the digests of ${diff.node} at that moment.`;
  return (
    diff?.levels.map((level, depth) => marked(level, details.levels[depth], sender)) ??
    details.levels.map((level) => storedLevel(level, sender))
  );
}

/** The hashes are those of all keys, so the slide keeps them. It keeps the names of the keys in the open leaf. */
export const detachMerkle: Detach = (eventLog, slide) => {
  const { data: details } = merkleDetailsSchema.safeParse(slide.details);
  if (details === undefined) return {};
  const { path, ...rest } = details;
  const [levels, keys] = [
    levelsAt(eventLog, slide.at, details),
    details.card ? [path?.key ?? details.card.key] : [],
  ];
  if (path === undefined || typeof levels === "string") return { keys };
  const stored = levels.map(
    ({ kind, way, treeNodes, isLeaves }: Level & Pick<StoredLevel, "isLeaves">): StoredLevel => ({
      kind,
      way,
      isLeaves,
      states: treeNodes.map(stateOf).join(""),
      carried: treeNodes.flatMap(({ carriedFrom }, index) => (carriedFrom === undefined ? [] : index)),
      hashes: treeNodes.map(({ hashes }, index) => [index, ...shownHashes(hashes!)]),
      ...(kind === "keys" && { names: treeNodes.map(({ name }) => name) }),
    }),
  );
  return { details: { ...rest, levels: stored }, keys };
};

export const merklePicture: AddedPicture = (eventLog, slide) => {
  const { data: details } = merkleDetailsSchema.safeParse(slide.details);
  if (details === undefined) return damaged;
  const { sentences, remarks, card } = details;
  const [pair, all] = [details.pair as [NodeId, NodeId], levelsAt(eventLog, slide.at, details)];
  if (typeof all === "string") return all;
  // A range that is the only one has the same keys below it as the root.
  const levels = all.filter(({ kind, treeNodes }) => kind !== "ranges" || treeNodes.length > 1);
  const toneOf = (node: string): string => nodeTone(node, eventLog.lanes);
  const description = [
    `The Merkle trees of ${pair.join(" and ")}.`,
    ...sentences,
    ...levels.map(describePath),
    card === undefined ? "" : describeCard(card, pair),
    ...remarks,
  ];
  return panelsOf(description, (builder) =>
    drawDiff(builder, { pair, levels, sentences, remarks, card, toneOf }),
  );
};

const stateAt = (states: string, index: number): Partial<TreeNode> =>
  boxStates[states[index] as keyof typeof boxStates] ?? {};

function marked(level: Level, stored: StoredLevel | undefined, sender: 0 | 1 | undefined): Level {
  if (stored?.states.length !== level.treeNodes.length) return level;
  const treeNodes = level.treeNodes.map((box, index): TreeNode => {
    const { verdict, tone } = stateAt(stored.states, index);
    return {
      ...box,
      ...(tone !== undefined && verdict === box.verdict && { tone }),
      ...(sender !== undefined && stored.carried?.includes(index) === true && { carriedFrom: sender }),
    };
  });
  return { ...level, treeNodes };
}

function storedLevel(
  { kind, states, way, names, hashes, carried, isLeaves }: StoredLevel,
  sender: 0 | 1 | undefined,
): Level {
  const treeNodes = Array.from(states, (_state, index): TreeNode => {
    const sent = hashes?.find(([place]) => place === index);
    return {
      name: names?.[index] ?? "",
      verdict: "unknown",
      isEmpty: false,
      differing: 0,
      ...stateAt(states, index),
      ...(sent && { hashes: [sent[1], sent[2]] }),
      ...(sender !== undefined && carried?.includes(index) === true && { carriedFrom: sender }),
    };
  });
  return { kind, treeNodes, way: way < states.length ? way : -1, ...(isLeaves && { isLeaves }) };
}

/** "16 leaves: 15 are equal, open: 15c4 ≠ 3afc." */
function describePath(level: Level): string {
  const { hashes, verdict } = level.treeNodes[level.way] ?? {};
  const shown = hashes && shownHashes(hashes).map((hash) => hash || "empty");
  const open = shown === undefined ? "" : `, open: ${shown.join(` ${signs[verdict!]} `)}`;
  return `${describeLevel(level).join(": ")}${open}.`;
}

function describeCard({ key, verdict, sides }: KeyCard, pair: readonly string[]): string {
  const states = sides.map(
    ({ values }, side) => `${values.map(({ text }) => text).join(" and ")} on ${pair[side]}`,
  );
  return `Key ${key}: ${states.join(", ")}${verdict === "" ? "" : `; ${verdict}`}.`;
}
