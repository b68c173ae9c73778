/**
 * The copy of everything that is intact, which a start makes before it goes on without some transactions. The damaged
 * log alone would not do: older rows are only in the snapshots, which the node replaces soon.
 */
import type { LogKind } from "../../../shared/contract/storage.ts";
import type { LogScan } from "../log/transaction-log.ts";
import { asTransactions, type Copied, type SetAsidePlace, writeSetAsideLog } from "../set-aside-log.ts";
import { SnapshotError, type SnapshotStore } from "../snapshots/snapshot-store.ts";
import type { Base } from "./base.ts";

/** The rows of the base, those of newer snapshots up to their damage, and the sound transactions, oldest first. */
export function* intactTransactions(snapshots: SnapshotStore, base: Base, scan: LogScan): Generator<Copied> {
  const unread = snapshots.list().filter(({ position }) => position >= base.position);
  function* snapshotsBefore(end: number): Generator<Copied> {
    while (unread.length > 0 && unread.at(-1)!.position < end) {
      const { position, versions, at } = unread.pop()!;
      try {
        yield* asTransactions(snapshots.open(position).rows(), versions, at);
      } catch (error) {
        if (!(error instanceof SnapshotError) || error.kind !== "damaged") throw error;
      }
    }
  }
  for (const transaction of scan.sound()) {
    yield* snapshotsBefore(transaction.position);
    yield transaction;
  }
  yield* snapshotsBefore(Infinity);
}

/** Returns a sentence about the copy. A log in files keeps the name `log` for its own segments. */
export function copyIntact(place: SetAsidePlace, log: LogKind, intact: Iterable<Copied>): string {
  const folder = writeSetAsideLog(place, log === "file" ? "rows" : "log", intact);
  return `A copy of all intact rows is in ${folder}: read it with "lightcone inspect".`;
}
