/** Questions about a session that the store answers in its own way. All other kinds of node share one answer. */
import type { Key, NodeId, TimeMs } from "../ids.ts";
import { clusterIn, isJoined, isStore } from "../trace/cluster.ts";
import { text } from "../trace/detail.ts";
import type { RecordedEvent } from "../trace/event.ts";
import { blindSpot } from "../trace/gaps.ts";
import type { History } from "../trace/history.ts";
import { dottedVersionsAt } from "./store/trace/copies.ts";
import { ledgerOf } from "./store/trace/divergence/ledger.ts";
import { isStrongIn, ringOwners } from "./store/trace/owners.ts";
import { groupsOf, describeLedGroups } from "./store/trace/raft/groups.ts";
import { strongCopies, strongVersions } from "./store/trace/raft/versions.ts";
import { storeSentence } from "./store/trace/sentences.ts";
import {
  copiesOf,
  type Copy,
  type KeyCopies,
  type KeyVersions,
  orderedVersionsAt,
} from "../trace/versions.ts";
import { algorithmSentence } from "./algorithm/trace/sentences.ts";
import { runsAlgorithm } from "./algorithm/trace/session.ts";
import type { SessionModel } from "../trace/state.ts";
import { programSentence } from "./program/trace/sentences.ts";
import { runsProgram } from "./program/trace/session.ts";

/** Null means the end of the history. */
export const versionsAt = (history: History, key: Key, at: TimeMs | null): KeyVersions =>
  (isStore(clusterIn(history)) ? dottedVersionsAt : orderedVersionsAt)(history, key, at);

/** `owners` are the nodes that should have the key at that moment. */
export function copiesAt(
  history: History,
  key: Key,
  at: TimeMs | null,
  owners: readonly NodeId[] = [],
): KeyCopies {
  const versions = versionsAt(history, key, at);
  const all = copiesOf(versions, owners);
  if (!isJoined(history)) return all;
  const unknownAt = history.lanes.filter((node) => {
    const since = versions.stored.get(node)?.at(-1)?.event.at ?? -Infinity;
    return blindSpot(history, node, since, at ?? Infinity) !== null;
  });
  const copies = all.copies.map((copy): Copy =>
    unknownAt.includes(copy.node) ? { node: copy.node, versions: [], missing: [], isUnknown: true } : copy,
  );
  return { ...all, copies, unknownAt };
}

/** The copies of a key that a consensus protocol keeps; null for any other key. `model` is that of the moment `at`. */
export const strongCopiesAt = (
  history: History,
  model: SessionModel,
  key: Key,
  at: TimeMs | null,
): KeyCopies | null => strongCopies(model.raft, key, strongVersions(history, key, at));

/** Whether a request for the key goes through a consensus protocol. With an empty `consistency`, the cluster decides. */
export const isStrong = ({ replication }: SessionModel, key: string, consistency: string): boolean =>
  replication !== null && (consistency === "" ? isStrongIn(replication, key) : consistency === "strong");

/** "leader" or "leads groups 0, 2"; null for a node that leads nothing. */
export const describeLead = (model: SessionModel, node: NodeId): string | null =>
  describeLedGroups(groupsOf(model), node);

/** The nodes that should have a key. Without a ring, all of them should. */
export function ownersOf(
  { cluster, replication }: Pick<SessionModel, "cluster" | "replication">,
  nodes: readonly NodeId[],
  key: Key,
): readonly NodeId[] {
  if (replication !== null) return ringOwners(nodes, replication, key);
  return cluster === null ? [] : nodes;
}

/** The settings that a person needs to know first. Of a program, its workload. Of other kinds, these are the ones that are switched off, and the links. */
export function describeSettings({ cluster, replication }: SessionModel): string[] {
  const workload = cluster?.features.includes("program") ? text(cluster.settings["workload"]) : null;
  if (workload !== null) return [workload];
  if (replication === null)
    return Object.entries(cluster?.settings ?? {}).flatMap(([name, is]) =>
      is === false ? `${name} off` : name === "links" && typeof is === "string" ? `${is} links` : [],
    );
  const { n, r, w } = replication;
  return [isStrongIn(replication, "") ? "Raft" : `N ${n}, R ${r}, W ${w}`];
}

/** The sentence that the session's kind has for an event; null when the general one is enough. */
export const ownSentence = (event: RecordedEvent, history: History): string | null =>
  isStore(clusterIn(history))
    ? storeSentence(event, history)
    : runsAlgorithm(history)
      ? algorithmSentence(event, history)
      : runsProgram(history)
        ? programSentence(event, history)
        : null;

/** Brings the indexes up to date that only the session's kind has. */
export function updateOwnIndexes(history: History): void {
  if (isStore(clusterIn(history))) ledgerOf(history);
}
