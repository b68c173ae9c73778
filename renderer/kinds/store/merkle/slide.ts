/** What a slide keeps of the Merkle diff, and the choices that show it again. */
import type { AddedSlide } from "../../../../shared/contract/added-slides.ts";
import {
  type KeyCard,
  type MerkleDetails,
  merkleDetailsSchema,
  siblingsMax,
  stateOf,
  type StoredLevel,
} from "../../../../shared/kinds/store/slides/added/merkle-details.ts";
import { sentenceLengthMax } from "../../../../shared/kinds/store/slides/added/parts.ts";
import { numbersOfVersion } from "../../../../shared/kinds/store/trace/decisions/version-numbers.ts";
import { type Focus, isUnderLoad } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import type { Level } from "../../../../shared/kinds/store/trace/divergence/levels.ts";
import type { Pair } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import type { TreePlace } from "../../../../shared/kinds/store/trace/divergence/tree-diff.ts";
import { dottedCopiesAt } from "../../../../shared/kinds/store/trace/replicas/key-history.ts";
import type { TimeMs } from "../../../../shared/ids.ts";
import { abbreviate } from "../../../../shared/text/abbreviate.ts";
import { truncated } from "../../../../shared/text/phrases.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import type { Captured } from "../../../base/slide-sources.ts";
import { describeCluster, describeMessage } from "./describe.ts";
import { describeDown, describeLack } from "./diff-sentences.ts";
import { describeKey } from "./key-verdict.ts";
import type { Choice, Shown } from "./use-scene.ts";
import { type Compared, comparedIn } from "./value-box.ts";

const [valueLengthMax, boxesNamedMax] = [60, 40];

const bounded = (sentence: string): string => truncated(sentence, sentenceLengthMax);

/** The slide has the moment of the trees, which is before the cursor while an earlier comparison is shown. */
export function merkleSlideOf(
  eventLog: EventLog,
  shown: Omit<Shown, "canAct" | "isComparing">,
): Captured | string {
  const { model, focus, scene, hashed, lack, count } = shown;
  if (focus === null || scene === null) return "The Merkle diff has no two replicas to compare.";
  const { pair } = focus.diff;
  const { exchange } = focus;
  const step =
    exchange !== null && count < exchange.messages.length ? exchange.messages[count - 1] : undefined;
  const sender = scene.levels.flatMap(({ treeNodes }) =>
    treeNodes.flatMap((box) => box.carriedFrom ?? []),
  )[0];
  const { cluster } = hashed?.focus ?? focus;
  const hasOtherDifferences = cluster.differing > (hashed?.diff ?? focus.diff).differing.length;
  const said = step === undefined ? "" : describeMessage(exchange!, step);
  const remarks = [
    ...(said === "" || said === scene.sentences[1] ? [] : [`Message ${count}: ${said}`]),
    ...(sender === undefined ? [] : [`Highlighted: what this message from ${pair[sender]} carried.`]),
    ...(lack === null ? describeDown(hashed!.model, pair) : [describeLack(lack)]),
    ...(hasOtherDifferences ? [describeCluster(cluster, isUnderLoad(model))] : []),
  ];
  const opened = hashed?.levels.flatMap(({ treeNodes, way }) => treeNodes[way] ?? []).at(-1);
  const card = cardOf(eventLog, shown, focus);
  const details: MerkleDetails = {
    pair: [...pair],
    ...(hashed !== null && { path: opened?.place ?? null }),
    ...(exchange !== null && { exchange: exchange.id }),
    ...(step !== undefined && { count }),
    ...(sender !== undefined && { sender }),
    sentences: [bounded(scene.sentences[0]), bounded(scene.sentences[1])],
    remarks: remarks.map(bounded),
    levels: scene.levels.map((level) => storedLevel(level, hashed !== null)),
    ...(card !== null && { card }),
  };
  const at = Math.min((hashed?.model ?? model).at, eventLog.last);
  return { at, details, caption: `Merkle diff of ${pair.join(" and ")}: ${scene.sentences[0]}` };
}

function storedLevel({ kind, treeNodes, way }: Level, hasDigests: boolean): StoredLevel {
  const level = { kind, way, states: treeNodes.map(stateOf).join("") };
  const carried = treeNodes.flatMap(({ carriedFrom }, index) => (carriedFrom === undefined ? [] : index));
  if (hasDigests) return { ...level, ...(carried.length > 0 && { carried }) };
  const hashes = treeNodes.flatMap(({ hashes: sent }, index): [number, string, string][] =>
    sent === undefined ? [] : [[index, sent[0].slice(0, 8), sent[1].slice(0, 8)]],
  );
  const names = treeNodes.map(({ name }) => name);
  return {
    ...level,
    hashes: hashes.filter(([index]) => Math.abs(index - way) < boxesNamedMax),
    ...(kind === "keys" && { names: names.map((name) => abbreviate(name, names, valueLengthMax)) }),
  };
}

function comparedAt(eventLog: EventLog, focus: Focus, now: TimeMs): Compared | null {
  const { key, at } = focus;
  if (key === null) return null;
  return comparedIn(
    eventLog,
    focus,
    key,
    dottedCopiesAt(eventLog, key, at),
    dottedCopiesAt(eventLog, key, now),
  );
}

/** As the enlarged view's card. Without digests, a repaired key is shown as it was before. */
function cardOf(
  eventLog: EventLog,
  { model, scene, hashed }: Pick<Shown, "model" | "scene" | "hashed">,
  focus: Focus,
): KeyCard | null {
  const { kind, treeNodes, way } = scene!.levels.at(-1)!;
  const [box, own] = [treeNodes[way], hashed?.focus ?? focus];
  if (kind !== "keys" || box === undefined || scene!.values === null) return null;
  const compared = comparedAt(eventLog, own, hashed === null ? model.at : Math.max(own.at, focus.at));
  if (compared === null) return null;
  const wasRepaired = box.tone === "repaired" && focus.lead?.key === own.key;
  const before = wasRepaired ? comparedAt(eventLog, { ...focus, key: own.key }, own.at) : null;
  const isCompared = box.verdict === "equal" || box.verdict === "differs";
  const verdict = isCompared ? describeKey(box, compared, before) : "";
  const all = compared.sides.flatMap(({ values }) => values.map(({ whole }) => whole));
  const [left, right] = compared.sides.map(({ values }) => {
    const kept = values.slice(values.length > siblingsMax ? 1 - siblingsMax : 0);
    return {
      values: kept.map(({ id, whole, tone }) => {
        const numbers = id === "" ? null : numbersOfVersion(eventLog, { key: own.key!, dot: id, at: own.at });
        return { text: abbreviate(whole, all, valueLengthMax), tone, numbers: numbers && bounded(numbers) };
      }),
      more: values.length - kept.length,
    };
  });
  return {
    key: bounded(compared.key),
    verdict: bounded(scene!.values === "repaired" ? `before the repair: ${verdict}` : verdict),
    sides: [left!, right!],
  };
}

export function choiceIn({ details }: AddedSlide): Choice {
  const {
    pair = null,
    exchange = null,
    count = null,
    path = null,
  } = merkleDetailsSchema.safeParse(details).data ?? {};
  return { pair: pair as Pair | null, exchange, count, opened: path as TreePlace | null };
}
