/**
 * Replaces a damaged node.db by a new one: completely, or not at all.
 *
 * The new database is made and closed under another name. Renaming it to `node.db-next` is the decision. From then on
 * this start, or the next one after a kill, sets the old database aside. Its write-ahead log goes first, because SQLite
 * would read that log into whatever database lies beside it. Only then is the new database renamed to `node.db`.
 */
import { join } from "node:path";
import type { TimeMs } from "../../shared/ids.ts";
import { damageNotePath } from "./database-damage.ts";
import type { Disk } from "./disk/disk.ts";
import { databasePath, removeDatabase } from "./node-database.ts";
import { reachedPath } from "./reached-file.ts";
import { setAsideDirectory } from "./set-aside.ts";

const nextPath = (dataDir: string) => `${databasePath(dataDir)}-next`;

/** Path where the new database is made. Removes what an interrupted attempt left there. */
export function unfinishedPath(dataDir: string): string {
  const path = `${databasePath(dataDir)}-unfinished`;
  removeDatabase(path);
  return path;
}

/** Decides for the new database, which must be complete, closed and flushed. */
export function decideSwap(disk: Disk, dataDir: string): void {
  disk.rename(`${databasePath(dataDir)}-unfinished`, nextPath(dataDir));
  disk.syncDirectory(dataDir);
}

/** Does nothing when nothing was decided. Returns what was done, one sentence for each step. */
export function finishSwap(disk: Disk, dataDir: string, at: TimeMs): string[] {
  if (!disk.exists(nextPath(dataDir))) return [];
  const path = databasePath(dataDir);
  const names = [`${path}-wal`, `${path}-shm`, damageNotePath(dataDir), reachedPath(dataDir), path];
  const old = names.filter((file) => disk.exists(file));
  const lines = old.length === 0 ? [] : [moveAside(disk, dataDir, old, at)];
  disk.rename(nextPath(dataDir), path);
  disk.syncDirectory(dataDir);
  return lines;
}

function moveAside(disk: Disk, dataDir: string, files: readonly string[], at: TimeMs): string {
  const aside = setAsideDirectory(disk, dataDir, "node.db", at);
  for (const file of files) disk.rename(file, join(dataDir, aside, file.slice(dataDir.length + 1)));
  disk.syncDirectory(join(dataDir, aside));
  disk.syncDirectory(dataDir);
  return `node.db was set aside as ${aside}, and a new one begun; the trace begins anew with it.`;
}
