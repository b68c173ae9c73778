/** Writes the downgrade mark into snapshots (shared/node/tables/downgrade-mark). */
import { causesMark, type DowngradeMark } from "../../../shared/node/tables/downgrade-mark.ts";
import type { Mutation } from "../../../shared/node/tables/types.ts";
import type { SnapshotHead, SnapshotStore, SnapshotWriter } from "./snapshot-store.ts";

export const hasMark = (head: SnapshotHead | undefined, { row, version }: DowngradeMark): boolean =>
  head?.versions[row.module] === version;

/** Begins a snapshot, with the mark if there is one. */
export function beginMarked(
  snapshots: Pick<SnapshotStore, "begin">,
  head: SnapshotHead,
  mark: DowngradeMark | undefined,
): SnapshotWriter {
  if (mark === undefined) return snapshots.begin(head);
  const writer = snapshots.begin({
    ...head,
    versions: { ...head.versions, [mark.row.module]: mark.version },
  });
  writer.add([mark.row]);
  return writer;
}

/** The mark, if a snapshot needs it and lacks it. Its copy must then get it. */
export function missingMark(
  mark: DowngradeMark | undefined,
  head: SnapshotHead,
  rows: Iterable<Mutation>,
): DowngradeMark | undefined {
  if (mark === undefined || hasMark(head, mark)) return undefined;
  return Iterator.from(rows).some((row) => causesMark(mark, row)) ? mark : undefined;
}
