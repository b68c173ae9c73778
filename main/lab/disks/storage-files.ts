/**
 * Reads a node's storage from its data directory, and shows what the node would find if it were started, damage
 * included. Nothing is changed, opened for writing or locked, so this can be done as often as necessary.
 *
 * Storage that cannot be read at all, such as a destroyed database, is shown as damage too: somebody may have broken it
 * on purpose, and wants to see that.
 */
import { existsSync } from "node:fs";
import { join, relative, sep } from "node:path";
import Database from "better-sqlite3";
import type { ClockStoreKind } from "../../../shared/contract/state.ts";
import type { StorageSettings, StorageView } from "../../../shared/contract/storage.ts";
import { asNodeId } from "../../../shared/ids.ts";
import type { Position } from "../../../shared/node/tables/types.ts";
import { clockFile, readClockFile } from "../../storage/clocks/clock-file.ts";
import { decodeStoredClock, readStoredClock } from "../../storage/clocks/stored-clock.ts";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import { notedReach } from "../../storage/log-reach.ts";
import { scanFiles } from "../../storage/log/file-scan.ts";
import { logFolder } from "../../storage/log/segment-files.ts";
import { scanTables } from "../../storage/log/sqlite-scan.ts";
import type { LogOwner, LogScan } from "../../storage/log/transaction-log.ts";
import { databasePath } from "../../storage/node-database.ts";
import type { QuietDatabase } from "../../storage/quiet-database.ts";
import { FileSnapshotStore } from "../../storage/snapshots/file-snapshot-store.ts";
import { SnapshotError, type SnapshotStore } from "../../storage/snapshots/snapshot-store.ts";
import { SqliteSnapshotStore } from "../../storage/snapshots/sqlite-snapshot-store.ts";
import { filesSetAside, snapshotViews } from "../../storage/storage-view.ts";
import { hasTable } from "../../storage/has-table.ts";
import { type NodeDirectory, openDatabaseOf } from "./log-records.ts";

export interface NodeStorageLocation extends NodeDirectory {
  readonly owner: LogOwner;
  readonly storage: StorageSettings;
  readonly clockStore: ClockStoreKind;
}

type LogView = StorageView["log"];
type SnapshotViews = StorageView["snapshots"];
type ClockView = StorageView["clock"];

export function readStorage(location: NodeStorageLocation): StorageView {
  return withDatabase(location, (database, problem) => {
    const snapshots = snapshotsOf(location, database);
    const sound = snapshots.filter((one) => one.problem === null);
    const covered = Math.max(0, ...sound.map(({ position }) => position));
    const log = logOf(location, database, problem, covered);
    return {
      node: location.owner.node,
      source: "files",
      dataDir: location.dataDir,
      kinds: { ...location.storage, clocks: location.clockStore },
      log: { ...log, replayFrom: covered },
      snapshots,
      clock: clockOf(location, database),
      setAside: quarantinedIn(location.dataDir, database),
      faults: [],
      recovery: [],
      snapshotting: null,
    };
  });
}

/** Files and tables that were set aside, newest first. */
export const readQuarantined = (location: NodeStorageLocation): StorageView["setAside"] =>
  withDatabase(location, (database) => quarantinedIn(location.dataDir, database));

/** `database` is null when it does not exist or cannot be read; in the second case `problem` says why. */
function withDatabase<Result>(
  location: NodeStorageLocation,
  read: (database: Database.Database | null, problem: string | null) => Result,
): Result {
  if (!existsSync(databasePath(location.dataDir))) return read(null, null);
  let quiet: QuietDatabase;
  try {
    quiet = openDatabaseOf(location);
    quiet.database.prepare("SELECT count(*) FROM sqlite_schema").get();
  } catch (error) {
    return read(null, cannotRead(error));
  }
  try {
    return read(quiet.database, null);
  } catch (error) {
    if (!(error instanceof SnapshotError) && !(error instanceof Database.SqliteError)) throw error;
    return read(null, cannotRead(error));
  } finally {
    quiet.close();
  }
}

const cannotRead = (error: unknown) => `node.db cannot be read (${(error as Error).message}).`;

type PartOfLog = Omit<LogView, "replayFrom">;

const noLog: PartOfLog = { first: 1, last: 0, durable: null, bytes: 0, segments: [], damage: [] };

function logOf(
  { dataDir, owner, storage }: NodeStorageLocation,
  database: Database.Database | null,
  problem: string | null,
  covered: Position,
) {
  if (storage.log === "memory") return noLog;
  if (storage.log === "sqlite" && database === null) return problem === null ? noLog : unreadable(problem);
  try {
    const noted = database === null ? null : notedReach(database, dataDir);
    const isMissed = noted !== null && noted.log === storage.log && noted.reached > covered;
    const reached = isMissed ? noted.reached : 0;
    if (storage.log === "sqlite") return viewOf(scanTables(database!, owner, null, reached));
    const dir = join(dataDir, logFolder);
    const scan = scanFiles({ disk: new RealDisk(), dir, owner, after: null, reached });
    const newest = scan.segments.at(-1);
    return viewOf(scan, newest === undefined || scan.end === null ? 0 : newest.bytes - scan.end.dataEnd);
  } catch (error) {
    return unreadable((error as Error).message);
  }
}

/** `room` is the free space in the newest segment. It is not counted, as in a running node. */
function viewOf({ segments, damage, first, last }: LogScan, room = 0): PartOfLog {
  return {
    first,
    last,
    durable: null,
    bytes: segments.reduce((sum, segment) => sum + segment.bytes, -room),
    segments: [...segments],
    damage: [...damage],
  };
}

const unreadable = (message: string): PartOfLog => ({
  ...noLog,
  damage: [{ kind: "bad-header", file: "node.db", offset: 0, length: 0, after: 0, before: null, message }],
});

/** Only for reading. Null when the node keeps no snapshots on its disk. */
export function snapshotStoreOf(
  { dataDir, owner, storage }: NodeStorageLocation,
  database: Database.Database | null,
): SnapshotStore | null {
  const now = Date.now;
  if (storage.snapshots === "file")
    return new FileSnapshotStore({ disk: new RealDisk(), dataDir, owner, now, readOnly: true });
  if (storage.snapshots === "sqlite" && database !== null && hasTable(database, "snapshots"))
    return new SqliteSnapshotStore({ database, owner, readOnly: true });
  return null;
}

function snapshotsOf(location: NodeStorageLocation, database: Database.Database | null): SnapshotViews {
  const store = snapshotStoreOf(location, database);
  if (store === null) return [];
  try {
    return snapshotViews(store);
  } finally {
    store.close();
  }
}

function clockOf(
  { dataDir, owner, clockStore }: NodeStorageLocation,
  database: Database.Database | null,
): ClockView {
  const node = asNodeId(owner.node);
  if (clockStore === "file") {
    const path = clockFile(join(dataDir, "clocks"), node);
    const found = attempt(() => readClockFile(new RealDisk(), path));
    return { kind: clockStore, file: relative(dataDir, path).replaceAll(sep, "/"), ...clockFields(found) };
  }
  // The lab never runs a plug-in. It shows the node's copy of the clock.
  const isKept = clockStore !== "memory" && database !== null && hasTable(database, "clock");
  if (!isKept) return { kind: clockStore, file: null, value: null, problem: null };
  const found = attempt(() => readStoredClock(database, node));
  return { kind: clockStore, file: null, ...clockFields(found) };
}

type Found = ReturnType<typeof decodeStoredClock>;

const clockFields = (found: Found | null): Pick<ClockView, "value" | "problem"> => ({
  value: found !== null && "clock" in found ? { ...found.clock } : null,
  problem: found !== null && "problem" in found ? `The clock ${found.problem}.` : null,
});

function attempt(read: () => Found | null): Found | null {
  try {
    return read();
  } catch (error) {
    return { problem: `cannot be read (${(error as Error).message})` };
  }
}

function quarantinedIn(dataDir: string, database: Database.Database | null): StorageView["setAside"] {
  return [...filesSetAside(dataDir), ...quarantinedTables(database)].toSorted((a, b) => b.at - a.at);
}

/** Tables of logs that were set aside within the database. Their names hold the time. */
function quarantinedTables(database: Database.Database | null): StorageView["setAside"] {
  if (database === null) return [];
  const names = database
    .prepare<[], string>("SELECT name FROM sqlite_schema WHERE name GLOB 'set_aside_*_transaction_log'")
    .pluck()
    .all();
  return names.map((name) => {
    const [, year, month, day, hour, minute, second] =
      /_(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z/.exec(name) ?? [];
    const at = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
    const bytes = database.prepare(`SELECT total(length(records)) FROM "${name}"`).pluck().get() as number;
    return { file: name, bytes, at: Number.isNaN(at) ? 0 : at };
  });
}
