/**
 * Moves a node's data from one kind of store to another, between two starts.
 *
 * The steps, in this order:
 *
 * 1. All data becomes a snapshot of the new kind, and is made durable.
 * 2. The new log begins after it.
 * 3. One flushed transaction in node.db says which kinds count from now on.
 * 4. The old stores are set aside.
 *
 * A kill before step 3 leaves the old kinds in force, and the next start does everything again; a kill after it leaves
 * the new ones complete. So nothing here depends on how far an earlier attempt got: whatever lies in the place of the
 * new stores is set aside first.
 *
 * A log in memory has no data to move to the disk, and data that moves into one is lost with the process. That is its
 * purpose.
 */
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { TimeMs } from "../../shared/ids.ts";
import type { Tables } from "../../shared/node/tables/tables.ts";
import type { SchemaVersions } from "../../shared/node/tables/types.ts";
import { disposable } from "../files/with-file.ts";
import type { TransactionLog } from "./log/transaction-log.ts";
import { type StartKinds, type StoreContext, type Stores, storesOf } from "./node-kinds.ts";
import type { SnapshotStore } from "./snapshots/snapshot-store.ts";

/** Rows that a snapshot gets at a time. */
const rowsAtOnce = 1_000;

export interface KindChange {
  readonly from: StartKinds;
  readonly to: StartKinds;
  readonly context: StoreContext;
  readonly old: Stores;
  readonly log: TransactionLog;
  readonly tables: Tables;
  /** Clock of the newest transaction. */
  readonly clock: VectorClock;
  readonly versions: SchemaVersions;
  /** Makes the new kinds count from now on; durable on return. */
  readonly settle: () => void;
}

export interface ChangedKind extends Stores {
  readonly log: TransactionLog;
  readonly lines: readonly string[];
}

export function changeKinds(change: KindChange): ChangedKind {
  const { from, to, context, old, log, settle } = change;
  const position = log.last;
  const fresh = storesOf(to, context);
  const isNewLog = to.log !== from.log;
  const isNewBase = to.base !== from.base;
  const lines = [
    `The ${nameOf(from)} was replaced by a ${nameOf(to)}: all data as of position ${position} was moved over.`,
  ];
  let opened: Pick<ChangedKind, "log" | "lines"> = { log, lines: [] };
  try {
    if (isNewBase) setAllAside(fresh.snapshots);
    if (to.base !== "memory") writeSnapshot(change, fresh.snapshots);
    if (isNewLog) opened = fresh.source.setAside(position);
    opened.log.setVersions(change.versions);
    lines.push(...opened.lines);
    settle();
    if (isNewLog) {
      log.close();
      const left = old.source.setAside(position);
      left.log.close();
      lines.push(...left.lines);
    }
    if (isNewBase) lines.push(...setAllAside(old.snapshots));
    // The new log no longer builds on what lies before it.
    else if (isNewLog) fresh.snapshots.prune(1);
  } catch (error) {
    log.close();
    opened.log.close();
    throw error;
  }
  old.snapshots.close();
  return { source: isNewLog ? fresh.source : old.source, snapshots: fresh.snapshots, log: opened.log, lines };
}

function writeSnapshot({ tables, log, clock, old, versions }: KindChange, snapshots: SnapshotStore): void {
  using picture = disposable(tables.picture());
  const head = {
    position: log.last,
    clock,
    at: newestTime(log, old.snapshots),
    versions,
    index: picture.index,
  };
  const writer = snapshots.begin(head);
  for (let rows = picture.take(rowsAtOnce); rows.length > 0; rows = picture.take(rowsAtOnce))
    writer.add(rows);
  writer.finish();
}

/** Time of the newest transaction, or of the snapshot without one. */
function newestTime(log: TransactionLog, snapshots: SnapshotStore): TimeMs {
  if (log.count > 0) for (const { at } of log.read(log.last - 1)) return at;
  return snapshots.list()[0]?.at ?? 0;
}

function setAllAside(snapshots: SnapshotStore): string[] {
  const names = [...snapshots.list(), ...snapshots.damaged()].map(({ name }) => name);
  return names.map((name) => `The snapshot ${name} is kept as ${snapshots.setAside(name)}.`);
}

const nameOf = ({ log, base }: StartKinds) => `log of kind ${log} with snapshots of kind ${base}`;
