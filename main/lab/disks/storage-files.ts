/**
 * Reads a node's storage from its data directory, and shows what the node would find if it were started, damage
 * included. Nothing is changed, opened for writing or locked, so this can be done as often as necessary.
 * The log, the snapshots and the next start are judged by the code of `lightcone validate` (../../storage/health).
 *
 * Storage that cannot be read at all, such as a destroyed database, is shown as damage too: somebody may have broken it
 * on purpose, and wants to see that. A failure of the lab itself, such as that of its copy, is not damage, and is thrown.
 */
import { existsSync } from "node:fs";
import { join, relative, sep } from "node:path";
import Database from "better-sqlite3";
import { LabError } from "../../../shared/contract/errors.ts";
import type { ClockStoreKind } from "../../../shared/contract/state.ts";
import type { StorageSettings, StorageView } from "../../../shared/contract/storage.ts";
import { asNodeId } from "../../../shared/ids.ts";
import type { Position } from "../../../shared/node/tables/types.ts";
import { finish } from "../../../shared/work.ts";
import { disposable } from "../../files/with-file.ts";
import { clockFile, readClockFile } from "../../storage/clocks/clock-file.ts";
import { decodeStoredClock, readStoredClock } from "../../storage/clocks/stored-clock.ts";
import { CopyError, isShortage } from "../../storage/copy-error.ts";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import { snapshotDamage } from "../../storage/health/snapshot-damage.ts";
import { startDamage } from "../../storage/health/start-damage.ts";
import { notedReach } from "../../storage/log-reach.ts";
import { scanSteps, segmentPlaces } from "../../storage/log/file-scan.ts";
import { logFolder } from "../../storage/log/segment-files.ts";
import { readable } from "../../storage/log/sqlite-rows.ts";
import { headOf, scanTableSteps } from "../../storage/log/sqlite-scan.ts";
import { hasLogTables, prepareLog } from "../../storage/log/sqlite-tables.ts";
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

/** How much of the log is read. The "end" of a short log is all of it, and leaves out the rows of snapshots. */
export type Extent = "whole" | "end";

/** The end of a log in SQLite, in transactions. That of a log in files is its newest segment. */
const endLength = 2_000;

export const readStorage = (location: NodeStorageLocation): StorageView =>
  finish(storageSteps(location, "whole"));

/** Reads like `readStorage`, with pauses. */
export function storageSteps(location: NodeStorageLocation, extent: Extent): Generator<unknown, StorageView> {
  return withDatabase<StorageView>(location, function* (database, problem) {
    const listed = snapshotsOf(location, database);
    const scanned = yield* logOf(location, database, problem, newestSound(listed), extent);
    const isChecking = scanned.isChecking === true || (extent === "end" && listed.length > 0);
    const snapshots = isChecking ? listed : yield* checkedSnapshots(location, database, listed);
    const log = isChecking
      ? { ...scanned, isChecking }
      : yield* withStartDamage(scanned, location, database, problem, snapshots);
    return {
      node: location.owner.node,
      source: "files",
      dataDir: location.dataDir,
      kinds: { ...location.storage, clocks: location.clockStore },
      log: { ...log, replayFrom: newestSound(snapshots) },
      snapshots,
      clock: clockOf(location, database),
      setAside: withFilesSetAside(location.dataDir, yield* quarantinedTables(database)),
      faults: [],
      recovery: [],
      snapshotting: null,
    };
  });
}

const newestSound = (snapshots: SnapshotViews): Position =>
  Math.max(0, ...snapshots.filter(({ problem }) => problem === null).map(({ position }) => position));

/** The logs that were set aside within the database. */
export const quarantineSteps = (location: NodeStorageLocation): Generator<unknown, StorageView["setAside"]> =>
  withDatabase(location, quarantinedTables);

/** `database` is null when it does not exist or cannot be read; in the second case `problem` says why. */
function* withDatabase<Result>(
  location: NodeStorageLocation,
  read: (database: Database.Database | null, problem: string | null) => Generator<unknown, Result>,
): Generator<unknown, Result> {
  if (!existsSync(databasePath(location.dataDir))) return yield* read(null, null);
  let quiet: QuietDatabase | undefined;
  try {
    quiet = openDatabaseOf(location);
    quiet.database.prepare("SELECT count(*) FROM sqlite_schema").get();
  } catch (error) {
    quiet?.close();
    return yield* read(null, cannotRead(error));
  }
  try {
    return yield* read(quiet.database, null);
  } catch (error) {
    if (!(error instanceof SnapshotError) && !(error instanceof Database.SqliteError)) throw error;
    return yield* read(null, cannotRead(error));
  } finally {
    quiet.close();
  }
}

const cannotRead = (error: unknown) => `node.db cannot be read (${damageIn(error)}).`;

/** The error's message. Throws LabError when the failure is the lab's own. */
function damageIn(error: unknown): string {
  if (error instanceof CopyError) throw error;
  const { message } = error as Error;
  if (!isShortage(error)) return message;
  throw new LabError("refused", `The lab cannot tell what the node's files hold (${message}): try again.`);
}

type PartOfLog = Omit<LogView, "replayFrom">;

const noLog: PartOfLog = { first: 1, last: 0, durable: null, bytes: 0, segments: [], damage: [] };

function* logOf(
  { dataDir, owner, storage }: NodeStorageLocation,
  database: Database.Database | null,
  problem: string | null,
  covered: Position,
  extent: Extent,
): Generator<unknown, PartOfLog> {
  if (storage.log === "memory") return noLog;
  if (storage.log === "sqlite" && database === null) return problem === null ? noLog : unreadable(problem);
  try {
    const noted = database === null ? null : notedReach(database, dataDir);
    const isMissed = noted !== null && noted.log === storage.log && noted.reached > covered;
    const reached = isMissed ? noted.reached : 0;
    if (storage.log === "sqlite") {
      const after = extent === "end" ? beforeEndOfTable(database!, owner) : null;
      return viewOf(yield* scanTableSteps(database!, owner, after, reached), after);
    }
    const files = { disk: new RealDisk(), dir: join(dataDir, logFolder), owner, after: null, reached };
    const heads = extent === "end" ? segmentPlaces(files).flatMap(({ head }) => head ?? []) : [];
    const after = heads.length > 1 ? heads.at(-1)!.first - 1 : null;
    const scan = yield* scanSteps({ ...files, after });
    const newest = scan.segments.at(-1);
    return viewOf(
      scan,
      after,
      newest === undefined || scan.end === null ? 0 : newest.bytes - scan.end.dataEnd,
    );
  } catch (error) {
    return unreadable(damageIn(error));
  }
}

/** `problem` says why the database cannot be read. A start needs it also for a log in files. */
function* withStartDamage(
  log: PartOfLog,
  { dataDir, owner, isRunning: inUse, storage }: NodeStorageLocation,
  database: Database.Database | null,
  problem: string | null,
  snapshots: SnapshotViews,
): Generator<unknown, PartOfLog> {
  if (problem !== null) {
    const more = storage.log === "sqlite" ? [] : unreadable(problem).damage;
    return { ...log, damage: [...more, ...log.damage], isDamagedAtStart: true };
  }
  const damagedSnapshots = new Set(snapshots.flatMap((each) => (each.problem === null ? [] : each.name)));
  try {
    const directory = { dataDir, owner, database, inUse, damagedSnapshots, found: log.damage };
    const { all, unreported } = yield* startDamage(directory);
    return { ...log, damage: [...unreported, ...log.damage], isDamagedAtStart: all.length > 0 };
  } catch (error) {
    const { damage } = unreadable(damageIn(error));
    return { ...log, damage: log.damage.length > 0 ? log.damage : damage, isDamagedAtStart: true };
  }
}

/** The position before the end of a long log. Null for a short one, and where damage hides its length. */
export function beforeEndOfTable(database: Database.Database, owner: LogOwner): Position | null {
  if (!hasLogTables(database)) return null;
  const last = readable(() => prepareLog(database).last.get()!.last);
  const first = headOf(database, owner)?.first ?? Infinity;
  return typeof last === "number" && last - endLength >= first ? last - endLength : null;
}

/** `room` is the free space in the newest segment. It is not counted, as in a running node. */
function viewOf({ segments, damage, first, last }: LogScan, after: Position | null, room = 0): PartOfLog {
  return {
    first,
    last,
    durable: null,
    bytes: segments.reduce((sum, segment) => sum + segment.bytes, -room),
    segments: [...segments],
    damage: [...damage],
    ...(after !== null && { isChecking: true }),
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

function* checkedSnapshots(
  location: NodeStorageLocation,
  database: Database.Database | null,
  listed: SnapshotViews,
): Generator<void, SnapshotViews> {
  const opened = snapshotStoreOf(location, database);
  if (opened === null) return listed;
  using store = disposable(opened);
  const checked: SnapshotViews = [];
  for (const each of listed) {
    const error = each.problem === null ? yield* snapshotDamage(store, each.position) : null;
    checked.push(error === null ? each : { ...each, problem: damageIn(error) });
  }
  return checked;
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
    return { problem: `cannot be read (${damageIn(error)})` };
  }
}

/** Newest first. */
export const withFilesSetAside = (
  dataDir: string,
  tables: StorageView["setAside"],
): StorageView["setAside"] => [...filesSetAside(dataDir), ...tables].toSorted((a, b) => b.at - a.at);

/** Tables of logs that were set aside within the database. Their names hold the time. */
function* quarantinedTables(database: Database.Database | null): Generator<void, StorageView["setAside"]> {
  if (database === null) return [];
  const names = database
    .prepare<[], string>("SELECT name FROM sqlite_schema WHERE name GLOB 'set_aside_*_transaction_log'")
    .pluck()
    .all();
  const tables: StorageView["setAside"] = [];
  for (const name of names) {
    const [, year, month, day, hour, minute, second] =
      /_(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z/.exec(name) ?? [];
    const at = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
    tables.push({ file: name, bytes: yield* bytesOfTable(database, name), at: Number.isNaN(at) ? 0 : at });
  }
  return tables;
}

function* bytesOfTable(database: Database.Database, name: string): Generator<void, number> {
  const next = database.prepare<[Position], { last: Position | null; bytes: number }>(
    `SELECT max(position) AS last, total(bytes) AS bytes FROM
     (SELECT position, length(records) AS bytes FROM "${name}" WHERE position > ? ORDER BY position LIMIT 5000)`,
  );
  for (let after = 0, sum = 0; ; yield) {
    const { last, bytes } = next.get(after)!;
    // A damaged position may be too large to count on from.
    if (last === null || last <= after) return sum;
    [after, sum] = [last, sum + bytes];
  }
}
