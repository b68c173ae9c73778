/**
 * Merges a log's records with the rows that only its snapshots hold, so that the last record of a key is its newest.
 *
 * Those rows come before the log. The exception is a row that is newer than a record of its key, because the log has
 * lost the change in between: it comes at the position of its snapshot. One hash for each key is kept in memory.
 */
import { hash } from "node:crypto";
import type { RecordView } from "../../../shared/contract/storage.ts";
import type { ReadableSnapshot } from "../../storage/snapshots/inspect.ts";

const idOf = ({ module, table, key }: RecordView): string => JSON.stringify([module, table, key]);
const digestOf = ({ row }: RecordView): string => hash("sha256", row, "base64");

/** `snapshots` are oldest first. The log is read twice. */
export function* mergedRecords(
  snapshots: readonly ReadableSnapshot[],
  log: () => Iterable<RecordView>,
): Generator<RecordView> {
  const late = snapshots.length === 0 ? [] : yield* snapshotRows(snapshots, log());
  let next = 0;
  for (const record of log()) {
    while (next < late.length && late[next]!.position < record.position) yield late[next++]!;
    yield record;
  }
  yield* late.slice(next);
}

/** Yields the rows that come before the log, and returns those that must follow one of its records. */
function* snapshotRows(
  snapshots: readonly ReadableSnapshot[],
  log: Iterable<RecordView>,
): Generator<RecordView, RecordView[]> {
  const known = new Map<string, { readonly digest: string; readonly isLogged: boolean }>();
  const late: RecordView[] = [];
  const changes = Iterator.from(log).filter(({ module }) => module !== "");
  let change = changes.next().value;
  for (const snapshot of snapshots) {
    for (; change !== undefined && change.position <= snapshot.position; change = changes.next().value)
      known.set(idOf(change), { digest: digestOf(change), isLogged: true });
    for (const record of snapshot.records()) {
      const [id, digest] = [idOf(record), digestOf(record)];
      const { digest: before, isLogged = false } = known.get(id) ?? {};
      if (record.problem === null && digest === before) continue;
      known.set(id, { digest, isLogged });
      if (isLogged) late.push(record);
      else yield record;
    }
  }
  return late;
}
