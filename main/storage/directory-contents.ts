/**
 * The files that make up a node's data directory. Everything that empties, copies or exchanges such a directory uses
 * this list, so that files that somebody else has put there stay.
 */
import { lstatSync, readdirSync, rmdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { snapshotIdPattern } from "../../shared/contract/snapshots.ts";
import { restoringFolder } from "./unfinished-restore.ts";
import { logFolder } from "./log/segment-files.ts";
import { setAsideFolder } from "./set-aside.ts";

/**
 * node.db and node.lock, the files that SQLite and a start keep beside them, and the note of how far the log reached.
 */
const files = /^(node\.(db|lock)(-[a-z]+)*|log-reached)$/;

export const clusterSnapshotsFolder = "cluster-snapshots";

/** See ./deltas/saved-bases. */
export const deltaBasesFolder = "delta-bases";

/** Belongs to a user's clock store, with all that is in it. */
export const clockPlugInFolder = "clock-store";

/** Folders, and the names of the files that a node puts into each. */
const folders: Readonly<Record<string, RegExp>> = {
  [logFolder]: /^\d{8,15}\.log(\.tmp)?$/,
  snapshots: /^\d{12}\.snapshot(\.tmp)?$/,
  [deltaBasesFolder]: /^\d{12}\.snapshot(\.tmp)?$/,
  [clusterSnapshotsFolder]: snapshotIdPattern,
  clocks: /\.clock\.json(\.\d+-\d+)?(\.tmp)?$/,
  [clockPlugInFolder]: /^/,
  // Folders named after the time at which something was set aside; their contents may be anything.
  [setAsideFolder]: /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d/,
  [restoringFolder]: /^/,
};

/** Whether the product gives this name to something at the top of a data directory. */
export const isOfNode = (name: string) => files.test(name) || Object.hasOwn(folders, name);

/** Whether the product gives this path to a file in a data directory. */
export function isNodeFile(path: string): boolean {
  const [top = "", second] = path.split(/[\\/]/);
  return second === undefined ? files.test(top) : folders[top]?.test(second) === true;
}

/** Deletes the files that a node has written, then the directory if nothing else is in it. */
export function deleteNodeFiles(dataDir: string): void {
  if (statSync(dataDir, { throwIfNoEntry: false })?.isDirectory() !== true) return;
  for (const name of readdirSync(dataDir).filter(isOfNode)) deletePart(dataDir, name);
  if (isDirectory(dataDir)) deleteIfEmpty(dataDir);
}

/**
 * Deletes one of the names at the top. A link is deleted, never followed. A file with the name of one of our folders
 * stays.
 */
export function deletePart(dataDir: string, name: string): void {
  const path = join(dataDir, name);
  const inside = folders[name];
  if (inside !== undefined && isDirectory(path)) return deleteWithin(path, inside);
  const isStrange = inside !== undefined && lstatSync(path, { throwIfNoEntry: false })?.isFile() === true;
  if (!isStrange) rmSync(path, { recursive: true, force: true, maxRetries: 3 });
}

/** Deletes the names that match, then the folder if nothing else is in it. */
export function deleteWithin(folder: string, own: RegExp): void {
  for (const name of readdirSync(folder).filter((name) => own.test(name)))
    rmSync(join(folder, name), { recursive: true, force: true, maxRetries: 3 });
  deleteIfEmpty(folder);
}

export function deleteIfEmpty(folder: string): void {
  if (readdirSync(folder).length === 0) rmdirSync(folder);
}

/** False for a link to a directory. */
export const isDirectory = (path: string) =>
  lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
