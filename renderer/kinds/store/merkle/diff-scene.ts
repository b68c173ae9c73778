/**
 * The scene of the Merkle diff with the nodes' real hashes. It has one moment: the cursor, or a step of a comparison.
 * Trees, key, headline and the cluster's verdict are all computed from the state at that moment.
 */
import type { Key, TimeMs } from "../../../../shared/ids.ts";
import {
  type Carried,
  carriedBy,
  isSamePlace,
} from "../../../../shared/kinds/store/trace/divergence/carried.ts";
import { surveyAt } from "../../../../shared/kinds/store/trace/divergence/differences.ts";
import { surveyDigests } from "../../../../shared/kinds/store/trace/divergence/digest-survey.ts";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import { type LeafPosition, placementIn } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import {
  type HashedLevel,
  type HashedNode,
  isBelow,
  placeOfKey,
  type TreeDiff,
  treeDiffAt,
  type TreePlace,
  type Unknown,
} from "../../../../shared/kinds/store/trace/divergence/tree-diff.ts";
import type { ExchangeMessage, MerkleExchange } from "../../../../shared/kinds/store/trace/exchange.ts";
import { modelAt, type SessionModel } from "../../../../shared/trace/state/model.ts";
import { diffSentences } from "./diff-sentences.ts";
import { keysOfPair, surveyed } from "./hashed-focus.ts";
import type { Scene, Setting } from "./scene.ts";

export interface DiffScene extends Scene {
  readonly levels: readonly HashedLevel[];
  readonly diff: TreeDiff;
  /** Its `key` is the one at the end of the path, and its `at` the moment of the scene. */
  readonly focus: Focus;
  /** The state at that moment. */
  readonly model: SessionModel;
  /** Whether any tree has changed between that moment and the cursor. */
  readonly isEarlier: boolean;
  /** The message whose hashes are marked. */
  readonly message: ExchangeMessage | null;
}

export interface DiffWishes {
  /** The number of messages of the focus's comparison that have been sent at the moment. */
  readonly count: number;
  /** The box that a person has opened. */
  readonly opened: TreePlace | null;
  /** Whether the message has a caption of its own. */
  readonly hasCaption: boolean;
}

/** The numbers of the messages that concern the path to the lead. A comparison is played with these. */
export function stepsOf({ messages }: MerkleExchange, { lead, placement }: Focus): number[] {
  const isOnPath = ({ place }: Carried): boolean =>
    place === null ||
    place.digits === "" ||
    (lead !== null && isBelow(lead, place.key ? place : { ...place, digits: place.digits.slice(0, -1) }));
  return messages.flatMap(({ send }, index) =>
    index + 1 === messages.length || carriedBy(send, placement).some(isOnPath) ? index + 1 : [],
  );
}

function momentOf({ messages, began, ended }: MerkleExchange, count: number): TimeMs | null {
  if (count < messages.length) return (messages[count - 1]?.send ?? began).at;
  return ended?.event.at ?? null;
}

const isSameTrees = (a: SessionModel, b: SessionModel): boolean =>
  [...b.trees].every(([node, { at }]) => a.trees.get(node)?.at === at);

export function diffSceneOf(given: Focus, setting: Setting, wishes: DiffWishes): DiffScene | Unknown {
  const { eventLog } = setting;
  const { exchange } = given;
  const { pair } = given.diff;
  const moment = exchange && momentOf(exchange, wishes.count);
  const then = moment === null ? setting.model : modelAt(eventLog, moment);
  const isEarlier = then !== setting.model && !isSameTrees(then, setting.model);
  const model = isEarlier ? then : setting.model;
  const placement = placementIn(model) ?? given.placement;
  const survey = isEarlier && surveyDigests(eventLog, model, surveyAt(eventLog, placement, model.at, true));
  const lasting = new Set(survey ? keysOfPair(survey, pair) : given.differingNow.map(({ key }) => key));
  const message = exchange?.messages[wishes.count - 1] ?? null;
  const carried = message === null ? [] : carriedBy(message.send, placement);
  const repaired = repairedIn(given, wishes.count);

  const toLead = (differing: readonly LeafPosition[]): TreePlace | null => {
    const { key, lead } = given;
    const isWanted = key !== null || [...differing, ...repaired].some((place) => place.key === lead?.key);
    const place = (isWanted ? lead : differing.find((each) => lasting.has(each.key))) ?? lead;
    return wishes.opened ?? (place && placeOfKey(place));
  };
  const toCarried = (differing: readonly LeafPosition[]): TreePlace | null => {
    const found = differing.find((each) => carried.some(({ place }) => isBelow(each, place)));
    return found === undefined ? carried[0]!.place : placeOfKey(found);
  };
  const showsCarried = ({ levels }: TreeDiff): boolean =>
    levels.some(({ treeNodes }) => treeNodes.some((box) => carriedAt(box, carried) !== undefined));

  let diff = treeDiffAt(eventLog, model, pair, toLead);
  if ("lack" in diff) return diff;
  if (wishes.opened === null && carried.length > 0 && !showsCarried(diff))
    diff = treeDiffAt(eventLog, model, pair, toCarried) as TreeDiff;

  const differing = diff.differing.filter(({ key }) => lasting.has(key));
  const marking = { carried, side: message?.from === pair[0] ? 0 : 1, differing, repaired } as const;
  const levels = diff.levels.map((level) => ({
    ...level,
    treeNodes: level.treeNodes.map((box) => marked(box, marking)),
  }));
  const last = levels.at(-1)!;
  const end = last.kind === "keys" ? last.treeNodes[last.way] : undefined;
  const key: Key | null = end?.place?.key ?? null;
  const focus = { ...(survey ? surveyed(given, survey) : given), key, at: model.at };
  const isChosenEqual = key !== null && key === given.key && end?.verdict === "equal";
  const facts = { diff, differing, focus: given, isChosenEqual, message, wishes };
  return {
    levels,
    values: end === undefined ? null : end.verdict === "equal" ? "equal" : "differs",
    isPast: false,
    sentences: diffSentences(facts, { ...setting, model, canAct: setting.canAct && !isEarlier }),
    diff,
    focus,
    model,
    isEarlier,
    message,
  };
}

/** The keys that the shown repair has sent or changed so far. */
function repairedIn({ exchange, repair, placement }: Focus, count: number): readonly LeafPosition[] {
  if (exchange === null) return repair?.diff.differing ?? [];
  const sent = exchange.messages.slice(0, count).filter(({ kind }) => kind === "REPAIR");
  return sent.flatMap(({ send }) => carriedBy(send, placement).map(({ place }) => placement.of(place!.key!)));
}

const carriedAt = (box: HashedNode, carried: readonly Carried[]): Carried | undefined =>
  carried.find(({ place }) => isSamePlace(place, box.place));

interface Marking {
  readonly carried: readonly Carried[];
  /** Of the sender. */
  readonly side: 0 | 1;
  /** Without writes in flight. */
  readonly differing: readonly LeafPosition[];
  readonly repaired: readonly LeafPosition[];
}

function marked(box: HashedNode, { carried, side, differing, repaired }: Marking): HashedNode {
  const has = (places: readonly LeafPosition[]): boolean => places.some((each) => isBelow(each, box.place));
  const hash = carriedAt(box, carried)?.hash;
  // A write may have changed the hash since the message left.
  const isCarried = hash === null || (hash !== undefined && box.hashes[side].slice(0, 8) === hash);
  const isInFlight = box.differing > 0 && !has(differing);
  return {
    ...box,
    ...(isCarried && { carriedFrom: side }),
    ...(isInFlight && { tone: "inFlight" }),
    ...(box.verdict === "equal" && !box.isEmpty && has(repaired) && { tone: "repaired" }),
  };
}
