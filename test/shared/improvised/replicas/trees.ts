/** Compares the hashes that the Merkle diff draws with the nodes' own trees, and with their recorded comparisons. */
import { diffSceneOf, type DiffScene } from "../../../../renderer/kinds/store/merkle/diff-scene.ts";
import { hashedFocusAt } from "../../../../renderer/kinds/store/merkle/hashed-focus.ts";
import { asNodeId, type Key, type NodeId } from "../../../../shared/ids.ts";
import type { KeyRanges } from "../../../../shared/kinds/store/replication/anti-entropy/ranges.ts";
import { replicaOf } from "../../../../shared/kinds/store/simulation/adapter.ts";
import { carriedBy, isSamePlace } from "../../../../shared/kinds/store/trace/divergence/carried.ts";
import { type Pair, placementIn } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import {
  type HashedNode,
  treeDiffAt,
  type TreePlace,
} from "../../../../shared/kinds/store/trace/divergence/tree-diff.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../shared/trace/state/model.ts";
import type { DrivenLab } from "../../simulation/lab/driven-lab.ts";

/** How many hashes were compared in this process. */
export const compared = { drawn: 0, sent: 0, declined: 0 };

/** The trees of the nodes that are between two steps. Those that have not followed their ring yet have none. */
export function ownTrees(lab: DrivenLab): Map<NodeId, KeyRanges> {
  return new Map(
    lab.state().nodes.flatMap(({ id }) => {
      const { process } = lab.lab.machineOf(id);
      const ranges = process?.isIdle === true ? replicaOf(process).merkle : null;
      return ranges === null ? [] : [[asNodeId(id), ranges] as const];
    }),
  );
}

function ownHash(ranges: KeyRanges, peer: NodeId, { place }: HashedNode): string {
  if (place === null) return ranges.rootOver(ranges.sharedWith(peer));
  return place.key === undefined
    ? ranges.hash(place.range, place.digits)
    : (ranges.forest.digest(place.key) ?? "");
}

const sharedKeys = (ranges: KeyRanges, peer: NodeId): Key[] =>
  ranges.sharedWith(peer).flatMap((range) =>
    ranges.forest
      .tree(range)!
      .keysUnder("")
      .map(([key]) => key),
  );

/** Opens each range of each pair at the end of the recording. */
export function treeFalsehoods(eventLog: EventLog, own: ReadonlyMap<NodeId, KeyRanges>): string[] {
  const model = modelAt(eventLog, null);
  const nodes = [...own.keys()].filter((node) => eventLog.lane(node).length > 0);
  const pairs = nodes.flatMap((a, index) => nodes.slice(index + 1).map((b): Pair => [a, b]));
  return pairs.flatMap((pair) => {
    const [left, right] = pair.map((node) => own.get(node)!) as [KeyRanges, KeyRanges];
    const said = (text: string) => `Merkle trees: ${pair.join(" and ")} ${text}`;
    const diff = treeDiffAt(eventLog, model, pair);
    if ("lack" in diff) return said(`fall back, because of "${diff.lack}"`);
    const found: string[] = [];
    if ((diff.rings === null) !== (left.fingerprint === right.fingerprint))
      found.push(said("have other rings"));
    if (diff.rings !== null) compared.declined += 1;
    const keys = [...new Set([...sharedKeys(left, pair[1]), ...sharedKeys(right, pair[0])])];
    const differing = keys.filter((key) => left.forest.digest(key) !== right.forest.digest(key));
    const [shown, truth] = [diff.differing.map(({ key }) => key), differing].map((each) =>
      each.toSorted().join(),
    );
    if (diff.rings === null && (shown !== truth || diff.shared !== keys.length))
      found.push(said(`differ in [${truth}] of ${keys.length}, not in [${shown}] of ${diff.shared}`));
    for (const { place } of diff.levels[1]?.treeNodes ?? diff.levels[0]!.treeNodes) {
      const opened = treeDiffAt(eventLog, model, pair, () => place) as typeof diff;
      for (const box of opened.levels.flatMap(({ treeNodes }) => treeNodes)) {
        compared.drawn += 2;
        if (box.hashes.join() !== [ownHash(left, pair[1], box), ownHash(right, pair[0], box)].join())
          found.push(said(`have other hashes at "${box.name}"`));
      }
    }
    return found;
  });
}

/** Each hash in a message of a comparison is drawn when the cursor is at its send. */
export function sentFalsehoods(eventLog: EventLog, messagesMax = 60): string[] {
  const sends = eventLog.all.filter(({ type, name }) => type === "send" && name.startsWith("COMPARE"));
  const every = Math.ceil(sends.length / messagesMax);
  return sends.flatMap((send, index) => {
    // A later step at the same time may have changed the tree.
    const sameTime = eventLog.lane(send.node).slice(...eventLog.span(send.node, send.at, send.at));
    const isChanged = sameTime.some(({ seq, detail }) => seq > send.seq && detail?.["merkle"]);
    // A cleanup compares keys that its node does not own.
    const isCleanup = !eventLog.all.some(
      ({ name, detail }) => name === "exchange" && detail!["exchange"] === send.detail!["exchange"],
    );
    if (index % every !== 0 || isChanged || isCleanup) return [];
    const model = modelAt(eventLog, send.at);
    return carriedBy(send, placementIn(model)!).flatMap(({ place, hash }) => {
      const diff = treeDiffAt(eventLog, model, [send.node, send.peer!], () => place);
      if ("lack" in diff) return diff.node === send.node ? `Merkle trees: none at event ${send.id}` : [];
      const box = boxAt(diff.levels, place);
      if (box === undefined) return [];
      compared.sent += 1;
      return box.hashes[0].slice(0, 8) === hash ? [] : `Merkle trees: event ${send.id} has another hash`;
    });
  });
}

const boxAt = (levels: DiffScene["levels"], place: TreePlace | null) =>
  levels.flatMap(({ treeNodes }) => treeNodes).find((box) => isSamePlace(box.place, place));

/** At each step of what the view shows, its headline and the cluster's verdict agree with its tree. */
export function sceneFalsehoods(eventLog: EventLog, at: number | null): string[] {
  const model = modelAt(eventLog, at);
  const focus = hashedFocusAt(eventLog, model, at, { key: null, pair: null, exchange: null, before: null });
  if (focus === null) return [];
  const counts = focus.exchange?.messages.map((_, index) => index + 1).slice(-20) ?? [0];
  return counts.flatMap((count) => {
    const scene = diffSceneOf(
      focus,
      { eventLog, model, canAct: false },
      { count, opened: null, hasCaption: true },
    );
    if ("lack" in scene || scene.diff.rings !== null) return [];
    const root = scene.levels[0]!.treeNodes[0]!;
    const isLoud = root.verdict === "differs" && root.tone === undefined;
    const [headline] = scene.sentences;
    const isRight = / differs?\.$/.test(headline)
      ? isLoud && scene.focus.cluster.differing >= Number.parseInt(headline.replaceAll(",", ""))
      : headline.startsWith("No lasting")
        ? !isLoud
        : root.verdict === "equal";
    return isRight
      ? []
      : `Merkle headline: "${headline}" at message ${count}, but the root is ${root.verdict}`;
  });
}
