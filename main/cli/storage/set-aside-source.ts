/**
 * Opens one item that was set aside, with its snapshots. Most items were set aside because they are damaged, so a part
 * that cannot be read is reported, and the other parts are still read.
 */
import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join, relative, sep } from "node:path";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import { logFolder } from "../../storage/log/segment-files.ts";
import { hasLogTables } from "../../storage/log/sqlite-tables.ts";
import { databasePath } from "../../storage/node-database.ts";
import { type ReadableSnapshot, snapshotInFile, snapshotsInTables } from "../../storage/snapshots/inspect.ts";
import { mergedRecords } from "./merged-records.ts";
import { logInTables, openDatabase, openLog, type ReadableLog } from "./open-log.ts";
import type { Source } from "./source.ts";
import { snapshotName, type Target } from "./target.ts";

export type ReportUnreadable = (name: string, error: unknown) => void;

/** Returns null when `read` throws. */
export function reporting<Result>(name: string, report: ReportUnreadable, read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    report(name, error);
    return null;
  }
}

/** The path of the target's database; null when it has none. */
export function databaseOf({ kind, path }: Target): string | null {
  if (kind === "database") return path;
  return kind === "data directory" && existsSync(databasePath(path)) ? databasePath(path) : null;
}

export const folderOf = ({ kind, path }: Target): string =>
  ["database", "snapshot", "segment"].includes(kind) ? dirname(path) : path;

/** The path from `root`, with slashes. */
export const nameFrom = (root: string, path: string): string => relative(root, path).replaceAll(sep, "/");

/**
 * With `root`, records name their file by its path from there. Throws like `openLog` when there is neither a log nor a
 * snapshot.
 */
export async function openWithSnapshots(
  target: Target,
  report: ReportUnreadable,
  root?: string,
): Promise<Source> {
  const nameOf = (path: string): string => nameFrom(root ?? folderOf(target), path);
  let failure: unknown;
  let log = await openLog(target).catch((error: unknown) => {
    failure = error;
    return null;
  });
  const files = reporting(target.path, report, () => snapshotFiles(target)) ?? [];
  const snapshots = files.map((file) => snapshotInFile(new RealDisk(), file, nameOf(file)));
  const path = databaseOf(target);
  const opened =
    path === null || log?.database ? null : reporting(path, report, () => openDatabase(path, target));
  const database = log?.database ?? opened?.database;
  if (path !== null && database !== undefined) {
    reporting(path, report, () => {
      // `openLog` also fails when only the table `meta` is damaged.
      if (log === null && hasLogTables(database)) log = logInTables(path, database);
    });
    reporting(path, report, () => {
      for (const state of ["set aside", "complete"] as const)
        snapshots.push(...snapshotsInTables(database, nameOf(path), state));
    });
  }
  if (log === null && snapshots.length === 0) {
    opened?.close();
    throw failure;
  }
  const logDir = join(target.path, logFolder);
  if (log === null && existsSync(logDir)) report(logDir, failure);
  const named = log === null || root === undefined ? log : withFilesIn(log, `${nameOf(log.path)}/`);
  return {
    ...tolerantSource(log?.path ?? target.path, named, snapshots, report),
    close() {
      log?.close();
      opened?.close();
    },
  };
}

function snapshotFiles({ kind, path }: Target): string[] {
  if (kind === "snapshot") return [path];
  if (kind !== "data directory" && kind !== "log" && kind !== "snapshots") return [];
  return [path, join(path, "snapshots")]
    .flatMap((dir) => (existsSync(dir) ? readdirSync(dir).map((name) => join(dir, name)) : []))
    .filter((file) => snapshotName.test(basename(file)));
}

/** The same log, with `prefix` before the name of each segment or table. */
export function withFilesIn(log: ReadableLog, prefix: string): ReadableLog {
  const named = <Part extends { readonly file: string }>(part: Part): Part => ({
    ...part,
    file: prefix + basename(part.file),
  });
  const { first, last, segments, damage } = log.scan;
  return {
    ...log,
    scan: {
      first,
      last,
      segments: segments.map(named),
      damage: damage.map(named),
      sound: () => log.scan.sound(),
    },
    records: () => Iterator.from(log.records()).map(named),
  };
}

/** An error while reading ends only the log or snapshot in which it occurs. The caller closes their files. */
export function tolerantSource(
  path: string,
  log: ReadableLog | null,
  found: readonly ReadableSnapshot[],
  report: ReportUnreadable,
): Source {
  function* untilError<Item>(name: string, read: () => Iterable<Item>): Generator<Item> {
    try {
      yield* read();
    } catch (error) {
      report(name, error);
    }
  }
  const snapshots = found
    .toSorted((a, b) => a.position - b.position)
    .map((snapshot) => ({ ...snapshot, records: () => untilError(snapshot.file, () => snapshot.records()) }));
  return {
    path,
    log: log && { ...log, scan: { ...log.scan, sound: () => untilError(path, () => log.scan.sound()) } },
    snapshots,
    records: () => mergedRecords(snapshots, () => untilError(path, () => log?.records() ?? [])),
    close: () => {},
  };
}
