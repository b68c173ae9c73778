/**
 * Checks all storage to which a path leads, from its first byte to its last. Changes nothing.
 *
 * Each file is judged by itself: a snapshot in a newer format does not stop the log from being checked. The node may be
 * running. Its log grows in the meantime, which is not damage; a snapshot or segment that it drops in the meantime is
 * not reported.
 */
import { readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { isDirectoryInUse } from "../../storage/directory-lock.ts";
import { LogError, type LogOwner } from "../../storage/log/transaction-log.ts";
import { SnapshotError } from "../../storage/snapshots/snapshot-store.ts";
import { checkClock } from "./check-clock.ts";
import { checkDatabase } from "./check-database.ts";
import { reportsOfLog } from "./check-log.ts";
import { checkSessionFile } from "./check-session.ts";
import { checkSnapshot } from "./check-snapshot.ts";
import { withStartLosses } from "./check-start.ts";
import { checkTables } from "./check-tables.ts";
import { scanLogFiles } from "./log-files.ts";
import { reachOfLog } from "./log-reach.ts";
import { type FileReport, type Report, unreadable, worst } from "./report.ts";
import { liesInSetAside, type Target } from "./target.ts";

export interface CheckHooks {
  /** Called between pieces of work, so that the process can handle signals. Throws to end the check. */
  readonly pause: () => Promise<void>;
  /** Receives a description of what is being checked. */
  readonly progress: (text: string) => void;
}

interface Part {
  readonly reports: readonly FileReport[];
  readonly owner: LogOwner | null;
}

const ownerless = (...reports: FileReport[]): Part => ({ reports, owner: null });

export async function check(target: Target, hooks: CheckHooks): Promise<Report> {
  const inUse = target.dataDir !== null && isDirectoryInUse(target.dataDir);
  const parts = await partsOf(target, inUse, hooks);
  const reports = parts.flatMap((part) => part.reports);
  const owners = parts.flatMap(({ owner }) => (owner === null ? [] : [owner]));
  const strangers = owners.filter(
    ({ node, cluster }) => node !== owners[0]!.node || cluster !== owners[0]!.cluster,
  );
  const isStartable =
    target.kind === "data directory" && !liesInSetAside(target.path) && strangers.length === 0;
  const files =
    isStartable && owners[0] !== undefined
      ? withStartLosses(reports, target.path, owners[0], inUse)
      : reports;
  return {
    path: target.path,
    verdict: strangers.length > 0 ? "unknown" : worst(files.map(({ verdict }) => verdict)),
    node: owners[0]?.node ?? null,
    cluster: owners[0]?.cluster ?? null,
    inUse,
    files,
    remarks: strangers.map(
      ({ node, cluster }) =>
        `Some of its files belong to ${node} of cluster "${cluster}", so the node will refuse to start.`,
    ),
  };
}

async function partsOf({ kind, path }: Target, inUse: boolean, hooks: CheckHooks): Promise<Part[]> {
  switch (kind) {
    case "data directory":
      return dataDirectory(path, inUse, hooks);
    case "log":
    case "segment":
      return [await logPart(path, kind === "log", hooks)];
    case "database":
      if (path.endsWith(".lightcone")) return [ownerless(checkSessionFile(path))];
      return [await databasePart(path, basename(path), inUse, hooks)];
    case "snapshots":
    case "clocks":
      return each(path, "", kind, hooks);
    case "snapshot":
      return [await snapshotPart(path, basename(path), hooks)];
    case "clock":
      return [ownerless(checkClock(path, basename(path)))];
  }
}

async function dataDirectory(dir: string, inUse: boolean, hooks: CheckHooks): Promise<Part[]> {
  const parts: Part[] = [];
  const has = (name: string) => statSync(join(dir, name), { throwIfNoEntry: false }) !== undefined;
  const reached = reachOfLog(dir, inUse);
  if (has("log") || reached.files > 0)
    parts.push(await logPart(join(dir, "log"), true, hooks, reached.files));
  if (has("snapshots")) parts.push(...(await each(join(dir, "snapshots"), "snapshots/", "snapshots", hooks)));
  if (has("clocks")) parts.push(...(await each(join(dir, "clocks"), "clocks/", "clocks", hooks)));
  if (has("node.db"))
    parts.push(await databasePart(join(dir, "node.db"), "node.db", inUse, hooks, reached.table));
  return parts;
}

async function logPart(path: string, isDirectory: boolean, hooks: CheckHooks, reached = 0): Promise<Part> {
  const pause = async (file: string) => {
    hooks.progress(`reading ${file}`);
    await hooks.pause();
  };
  try {
    const { scan, owner } = await scanLogFiles(path, isDirectory, pause, reached);
    return { reports: reportsOfLog(scan, "log segment"), owner };
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    return ownerless(unreadable({ file: basename(path), what: "log segment", bytes: 0 }, error.message));
  }
}

async function each(
  dir: string,
  prefix: string,
  kind: "snapshots" | "clocks",
  hooks: CheckHooks,
): Promise<Part[]> {
  const suffix = kind === "snapshots" ? ".snapshot" : ".clock.json";
  const parts: Part[] = [];
  for (const name of readdirSync(dir).toSorted()) {
    if (!name.endsWith(suffix)) continue;
    await hooks.pause();
    const path = join(dir, name);
    if (kind === "clocks") parts.push(ownerless(checkClock(path, prefix + name)));
    else parts.push(await snapshotPart(path, prefix + name, hooks));
  }
  return parts;
}

async function snapshotPart(path: string, file: string, hooks: CheckHooks): Promise<Part> {
  hooks.progress(`reading the snapshot ${path}`);
  try {
    const { report, owner } = await checkSnapshot(path, file, hooks.pause);
    return { reports: [report], owner };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    // A running node drops old snapshots.
    if (code === "ENOENT") return ownerless();
    return ownerless(unreadable({ file, what: "snapshot", bytes: 0 }, `it cannot be read (${code})`));
  }
}

async function databasePart(
  path: string,
  file: string,
  inUse: boolean,
  hooks: CheckHooks,
  reached = 0,
): Promise<Part> {
  await hooks.pause();
  hooks.progress(`reading ${path}`);
  const { report, owner, opened } = checkDatabase(path, file, inUse);
  if (opened === null) return { reports: [report], owner };
  try {
    const tables = owner === null ? [] : await checkTables(opened, owner, hooks.pause, reached);
    return { reports: [report, ...tables], owner };
  } catch (error) {
    if (!(error instanceof LogError || error instanceof SnapshotError)) throw error;
    return { reports: [report, unreadable({ file, what: "log table", bytes: 0 }, error.message)], owner };
  } finally {
    opened.close();
  }
}
