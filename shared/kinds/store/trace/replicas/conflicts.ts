/**
 * Conflicts: a key is in conflict while one of its owners holds siblings.
 *
 * Replicas get a new version one after the other, so each is followed separately. A node that is down still has the data
 * on its disk. A former owner may keep old siblings until its cleanup, but no read asks it.
 */
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type CopyReport, reportOf } from "./reports.ts";

export interface ModelConflict {
  /** The versions side by side, as "node:counter". */
  readonly dots: readonly string[];
  readonly at: TimeMs;
  /** The replica that noticed it last. */
  readonly node: NodeId;
  readonly event: number;
  /** Every owner that holds concurrent versions; the one that reported it last is at the end. */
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
  const report = reportOf(event);
  if (report === null) return;
  const { node, copies, otherKeys } = report;
  if (otherKeys === "none" || otherKeys === "unknown")
    for (const key of state.siblings.keys()) release(state, key, node);
  for (const copy of copies) if (copy.target === undefined) foldCopy(state, event, copy);
}

function foldCopy(
  state: SiblingsState,
  { node, name, at, id }: RecordedEvent,
  { key, dots, areSiblings }: CopyReport,
): void {
  if (dots === undefined && name === "stored") return;
  const areStillSiblings = dots !== undefined && dots.length > 1 && state.siblings.get(key)?.has(node);
  if (areSiblings ?? areStillSiblings) hold(state, key, node, { dots: dots ?? [], at, event: id });
  else release(state, key, node);
}

/** By key, with the report of the replica that noticed the conflict last. */
export function conflictsOf(
  { siblings }: SiblingsState,
  isOwner: (node: NodeId, key: Key) => boolean,
): ReadonlyMap<Key, ModelConflict> {
  const conflicts = new Map<Key, ModelConflict>();
  for (const [key, replicas] of siblings) {
    const holders = [...replicas.keys()].filter((node) => isOwner(node, key));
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
