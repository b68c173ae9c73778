/** Finds the bases of deltas at a position of a log: from the newest snapshot before it, and the log in between. */
import { isDeepStrictEqual } from "node:util";
import type { WholeRows } from "../../../shared/node/tables/deltas.ts";
import type { Committed, Position } from "../../../shared/node/tables/types.ts";
import { LogError } from "../log/transaction-log.ts";
import { SnapshotError, type SnapshotStore } from "../snapshots/snapshot-store.ts";

/** A log, and what is known of the rows before it. */
export interface LogHistory {
  readonly first: Position;
  readonly last: Position;
  read(after: Position): Iterable<Committed>;
  checkpoints(): Checkpoint[];
  /** The log before this position is being dropped, so the bases of its deltas may be gone. */
  droppedBefore(): Position;
}

/** A snapshot, or saved bases (./saved-bases): it has the base of each long row at its position. */
export interface Checkpoint {
  readonly position: Position;
  readonly store: SnapshotStore;
}

type Log = Pick<LogHistory, "first" | "last" | "read">;

/** The snapshots from which the log goes on. */
export const checkpointsOfSnapshots = (store: SnapshotStore, log: Log): Checkpoint[] =>
  store.list().flatMap(({ position }) => (position >= log.first - 1 ? { position, store } : []));

/**
 * The saved bases that belong to this log. A restore or a recovery may have given their position another meaning, so
 * their head has the clock and the time of the transaction after it.
 */
export const checkpointsOfBases = (store: SnapshotStore, log: Log): Checkpoint[] =>
  store.list().flatMap(({ position, at, clock }) => {
    if (position < log.first - 1 || position >= log.last) return [];
    const [next] = log.read(position);
    return next?.at === at && isDeepStrictEqual({ ...next.clock }, { ...clock }) ? { position, store } : [];
  });

/** A reader does without checkpoints that cannot be read. */
export function ifReadable(list: () => Checkpoint[]): Checkpoint[] {
  try {
    return list();
  } catch (error) {
    if (isOfStorage(error)) return [];
    throw error;
  }
}

export const isOfStorage = (error: unknown) => error instanceof SnapshotError || error instanceof LogError;

/**
 * Fills `rows` with the bases after the transaction at this position, as far as they can be known. Yields after each row
 * and transaction. A checkpoint may be damaged, or be deleted meanwhile: then the next best is used.
 */
export function* loadingBases(history: LogHistory, position: Position, rows: WholeRows): Generator<void> {
  const tried = new Set<Position>();
  for (;;) {
    const [from] = history
      .checkpoints()
      .filter((each) => each.position <= position && !tried.has(each.position))
      .sort((a, b) => b.position - a.position);
    const after = from?.position ?? history.first - 1;
    tried.add(after);
    rows.clear();
    try {
      for (const row of from?.store.open(after).rows() ?? []) yield void rows.next(row);
      for (const committed of after < position ? history.read(after) : []) {
        for (const mutation of committed.mutations) rows.next(mutation);
        if (committed.position === position) break;
        yield;
      }
      return;
    } catch (error) {
      if (!isOfStorage(error)) throw error;
      if (from === undefined) return rows.clear();
    }
  }
}

const sliceMs = 2;
const sliceStepsMin = 64;

/** Runs the steps for a moment, and at least `stepsMin` of them. Returns true when they have ended. */
export function runSlice(steps: Generator<void>, stepsMin = 0): boolean {
  const until = performance.now() + sliceMs;
  for (let step = 0; step < Math.max(stepsMin, sliceStepsMin) || performance.now() < until; step++)
    if (steps.next().done === true) return true;
  return false;
}
