/** Checks every row of a stored snapshot, for `lightcone validate` and the lab. A listing checks only its two ends. */
import type { Position } from "../../../shared/node/tables/types.ts";
import { SnapshotError, type SnapshotStore } from "../snapshots/snapshot-store.ts";

/** Pauses after each row. Returns null for a sound snapshot, and for one that its node has dropped meanwhile. */
export function* snapshotDamage(
  store: SnapshotStore,
  position: Position,
): Generator<void, SnapshotError | null> {
  try {
    for (const _ of store.open(position).rows()) yield;
    return null;
  } catch (error) {
    if (!(error instanceof SnapshotError)) throw error;
    return isDropped(store, position) ? null : error;
  }
}

function isDropped(store: SnapshotStore, position: Position): boolean {
  try {
    store.open(position);
    return false;
  } catch (error) {
    return error instanceof SnapshotError && error.kind === "missing";
  }
}
