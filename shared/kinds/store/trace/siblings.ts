/**
 * Finds keys in conflict: those of which at least one replica holds two or more versions.
 *
 * Replicas get a new version one after the other, so the state of one says nothing about the others. Each is followed
 * separately, by its own reports. A node that is down still has the data on its disk. A node that has left the cluster
 * is no longer a replica, unless it returns.
 */
import type { Key, NodeId, TimeMs } from "../../../ids.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import type { ModelNode } from "../../../trace/fold.ts";
import { recoveredDots, holderOf, isEmptying, listsAllKeys } from "../../../trace/holdings.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";

export interface ModelConflict {
  /** The versions side by side, as "node:counter". */
  readonly dots: readonly string[];
  readonly at: TimeMs;
  /** The replica that noticed it last. */
  readonly node: NodeId;
  readonly event: number;
  /** Every replica that holds concurrent versions; the one that reported it last is at the end. */
  readonly holders: readonly NodeId[];
}

interface Siblings {
  readonly dots: readonly string[];
  readonly at: TimeMs;
  readonly event: number;
}

export interface SiblingsState {
  /**
   * The concurrent versions of each replica; the one that reported them last is at the end. Inner maps are never
   * changed.
   */
  readonly siblings: Map<Key, ReadonlyMap<NodeId, Siblings>>;
}

export function foldSiblings(state: SiblingsState, event: RecordedEvent): void {
  const { node, name, type, key, at, id } = event;
  if (isEmptying(event)) empty(state, holderOf(event));
  else if (node === labLane || type !== "local") return;
  else if (key !== undefined) {
    const dots = fieldOf(event, "dots") ?? [];
    if (name === "conflict") hold(state, key, node, { dots, at, event: id });
    else if (name === "stored" && (detailOf(event, "stored").siblings ?? 1) <= 1) release(state, key, node);
    else if (name === "overtaken" && dots.length <= 1) release(state, key, node);
  } else if (name === "reaped" || name === "cleaned-up" || name === "handover") {
    // If keys that were handed over are in conflict, the node reports that in its next event.
    for (const each of detailOf(event, name).keys ?? []) release(state, each as Key, node);
  } else if (listsAllKeys(event)) {
    if (fieldOf(event, "more") === undefined) empty(state, node);
    for (const each of (fieldOf(event, "conflicts") ?? []) as readonly Key[])
      hold(state, each, node, { dots: recoveredDots(event, each) ?? [], at, event: id });
  }
}

/** By key, with the report of the replica that noticed the conflict last. */
export function conflictsOf(
  { siblings }: SiblingsState,
  nodes: ReadonlyMap<NodeId, ModelNode>,
): ReadonlyMap<Key, ModelConflict> {
  const conflicts = new Map<Key, ModelConflict>();
  for (const [key, replicas] of siblings) {
    const holders = [...replicas.keys()].filter((node) => nodes.get(node)?.status !== "stopped");
    const node = holders.at(-1);
    if (node !== undefined) conflicts.set(key, { ...replicas.get(node)!, node, holders });
  }
  return conflicts;
}

function hold({ siblings }: SiblingsState, key: Key, node: NodeId, held: Siblings): void {
  const replicas = new Map(siblings.get(key));
  replicas.delete(node);
  siblings.set(key, replicas.set(node, held));
}

function release({ siblings }: SiblingsState, key: Key, node: NodeId): void {
  const before = siblings.get(key);
  if (before === undefined || !before.has(node)) return;
  const replicas = new Map(before);
  replicas.delete(node);
  if (replicas.size === 0) siblings.delete(key);
  else siblings.set(key, replicas);
}

function empty(state: SiblingsState, node: NodeId): void {
  for (const key of state.siblings.keys()) release(state, key, node);
}
