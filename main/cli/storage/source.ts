/** What `inspect` reads as one unit, and its summary: a log, snapshots, or both. */
import { setImmediate } from "node:timers/promises";
import type { RecordView } from "../../../shared/contract/storage.ts";
import type { ReadableSnapshot } from "../../storage/snapshots/inspect.ts";
import { isInRange, isWanted, LogCounter, type LogFilter } from "./log-summary.ts";
import type { ReadableLog } from "./open-log.ts";
import type { Inspected, SnapshotCount } from "./summary-lines.ts";

export interface Source {
  readonly path: string;
  readonly log: ReadableLog | null;
  /** Only for data that was set aside. Oldest first. */
  readonly snapshots?: readonly ReadableSnapshot[];
  records(): Iterable<RecordView>;
  close(): void;
}

/** Number of transactions or records read between two turns of the event loop. */
export const stride = 10_000;

export const sourceOfLog = (log: ReadableLog): Source => ({
  path: log.path,
  log,
  records: () => log.records(),
  close: () => log.close(),
});

export async function summaryOf({ path, log, snapshots }: Source, filter: LogFilter): Promise<Inspected> {
  const counter = new LogCounter();
  let read = 0;
  for (const committed of log?.scan.sound() ?? []) {
    counter.add(committed, filter);
    if (++read % stride === 0) await setImmediate();
  }
  const { segments = [], damage = [] } = log?.scan ?? {};
  const { node = null, cluster = null } = log?.owner ?? {};
  const counts = snapshots && { snapshots: snapshots.map((snapshot) => countOf(snapshot, filter)) };
  return { path, node, cluster, ...counter.summary, segments, damage, ...counts };
}

function countOf(snapshot: ReadableSnapshot, filter: LogFilter): SnapshotCount {
  const count = { file: snapshot.file, position: snapshot.position, rows: 0, isDamaged: false };
  for (const record of snapshot.records()) {
    if (record.problem !== null) count.isDamaged = true;
    else if (isInRange(record, filter) && isWanted(record, filter)) count.rows += 1;
  }
  return count;
}
