/** A node's log as programs get it: its rows of `kv` are whole, and have the module's own version. */
import { kv } from "../../../../shared/kinds/store/tables/modules/core.ts";
import { WholeRows } from "../../../../shared/node/tables/deltas.ts";
import { withoutMark } from "../../../../shared/node/tables/downgrade-mark.ts";
import type { Module } from "../../../../shared/node/tables/module.ts";
import type { Committed, SchemaVersions } from "../../../../shared/node/tables/types.ts";
import {
  checkpointsOfBases,
  checkpointsOfSnapshots,
  type LogHistory,
  ifReadable,
} from "../../../storage/deltas/history.ts";
import { droppedBeforeName } from "../../../storage/deltas/saved-bases.ts";
import { WholeReader } from "../../../storage/deltas/whole-reader.ts";
import { deltaBasesFolder } from "../../../storage/directory-contents.ts";
import { isDirectoryInUse } from "../../../storage/directory-lock.ts";
import { RealDisk } from "../../../storage/disk/real-disk.ts";
import type { LogOwner } from "../../../storage/log/transaction-log.ts";
import { CopyError } from "../../../storage/copy-error.ts";
import { databasePath } from "../../../storage/node-database.ts";
import { NodeMeta } from "../../../storage/node-meta.ts";
import { openQuietly, type QuietDatabase } from "../../../storage/quiet-database.ts";
import { FileSnapshotStore } from "../../../storage/snapshots/file-snapshot-store.ts";
import { SqliteSnapshotStore } from "../../../storage/snapshots/sqlite-snapshot-store.ts";

const deltasVersion = kv.deltas!.version;
/** The versions that stand for those of a log with deltas. */
const lowered = new WeakSet<SchemaVersions>();

/** `dataDir` has the snapshots, if it is known. */
export function wholeLog(
  logged: readonly Committed[],
  dataDir: string | null,
  owner: LogOwner | null,
): Committed[] {
  const history = historyOf(logged, dataDir, owner);
  const reader = new WholeReader(history, new WholeRows(new Map([[kv.name, kv]])));
  const whole: Committed[] = [];
  try {
    for (const committed of logged) {
      let next = reader.next(committed);
      while (next === "loading") if (reader.load()) next = reader.next(committed);
      if (next === "dropped") whole.length = 0;
      else whole.push(withOwnVersion(withoutMark(kv.downgradeMark, next)));
    }
    return whole;
  } finally {
    history.close();
  }
}

/** The versions by which this module reads a transaction. A `kv` that was written for deltas gets those of the log. */
export function versionsFor(module: Module | undefined, { versions }: Committed): SchemaVersions | null {
  const knowsDeltas = module !== undefined && module.version >= deltasVersion;
  return knowsDeltas && versions !== null && lowered.has(versions)
    ? { ...versions, kv: deltasVersion }
    : versions;
}

function withOwnVersion(committed: Committed): Committed {
  if (committed.versions?.["kv"] !== deltasVersion) return committed;
  if (committed.mutations.some((each) => each.module === kv.name && kv.deltas!.isDelta(each)))
    return committed;
  const versions = { ...committed.versions, kv: kv.version };
  lowered.add(versions);
  return { ...committed, versions };
}

/** It opens the database only when it is needed. */
function historyOf(
  logged: readonly Committed[],
  dataDir: string | null,
  owner: LogOwner | null,
): LogHistory & { close(): void } {
  const first = logged[0]?.position ?? 1;
  const log = {
    first,
    last: first + logged.length - 1,
    read: (after: number) => logged.values().drop(after + 1 - first),
  };
  if (first === 1 || dataDir === null || owner === null)
    return { ...log, checkpoints: () => [], droppedBefore: () => 0, close: () => undefined };
  let opened: QuietDatabase | undefined;
  const fromDatabase = <Result>(read: (opened: QuietDatabase) => Result): Result | undefined => {
    try {
      return read((opened ??= openQuietly(databasePath(dataDir), isDirectoryInUse(dataDir))));
    } catch (error) {
      // A log in files can be read without its database.
      if (error instanceof CopyError || (error as NodeJS.ErrnoException).code === undefined) throw error;
      return undefined;
    }
  };
  const options = { disk: new RealDisk(), dataDir, owner, now: Date.now, readOnly: true };
  const lists = [
    () =>
      fromDatabase(({ database }) =>
        checkpointsOfSnapshots(new SqliteSnapshotStore({ ...options, database }), log),
      ) ?? [],
    () => checkpointsOfSnapshots(new FileSnapshotStore(options), log),
    () => checkpointsOfBases(new FileSnapshotStore({ ...options, folder: deltaBasesFolder }), log),
  ];
  return {
    ...log,
    checkpoints: () => lists.flatMap(ifReadable),
    droppedBefore: () =>
      Number(fromDatabase(({ database }) => new NodeMeta(database).get(droppedBeforeName)) ?? 0),
    close: () => opened?.close(),
  };
}
