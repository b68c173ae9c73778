/** Reads and changes the files of a node that is not running. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { LabError } from "../../../shared/contract/errors.ts";
import { asNodeId } from "../../../shared/ids.ts";
import { disposable } from "../../files/with-file.ts";
import { FileClockStore } from "../../storage/clocks/file-clock-store.ts";
import { deleteNodeFiles } from "../../storage/directory-contents.ts";
import { isDirectoryInUse } from "../../storage/directory-lock.ts";
import { applicationId, databasePath, openNodeDatabaseForReading } from "../../storage/node-database.ts";
import { NodeStoreError } from "../../storage/node-store-error.ts";
import { openQuietly } from "../../storage/quiet-database.ts";
import { SqliteClockStore } from "../../storage/clocks/sqlite-clock-store.ts";
import { hasTable } from "../../storage/has-table.ts";
import { NodeMeta } from "../../storage/node-meta.ts";
import { deleteOuterLog } from "./outer-log.ts";

/** The newest life of the node; null when it never began one, or when its database is too damaged to tell. */
export function newestLife(dataDir: string): number | null {
  let database: Database.Database | null = null;
  try {
    database = openNodeDatabaseForReading(dataDir);
    if (database === null) return null;
    const life = hasTable(database, "meta") ? new NodeMeta(database).get("life") : undefined;
    return life === undefined ? null : Number(life);
  } catch (error) {
    if (error instanceof NodeStoreError || error instanceof Database.SqliteError) return null;
    throw error;
  } finally {
    database?.close();
  }
}

/** The cluster to which a node with this data directory belongs; null when nothing says so. Changes nothing there. */
export function clusterOf(dataDir: string): string | null {
  const path = databasePath(dataDir);
  if (!existsSync(path)) return null;
  try {
    using opened = disposable(openQuietly(path, isDirectoryInUse(dataDir)));
    const { database } = opened;
    if (database.pragma("application_id", { simple: true }) !== applicationId) return null;
    const note = database.prepare<[], string>("SELECT value FROM meta WHERE name = 'cluster'");
    return note.pluck().get() ?? null;
  } catch {
    return null; // The file may be anything.
  }
}

/** Removes the node's clock from every built-in store. Its data stays. */
export function loseClock(node: string, dataDir: string): void {
  const [id, path, clocks] = [asNodeId(node), databasePath(dataDir), join(dataDir, "clocks")];
  if (existsSync(path)) {
    using database = disposable(new Database(path));
    new SqliteClockStore(database).delete(id);
  }
  if (existsSync(clocks)) {
    using store = disposable(new FileClockStore(clocks));
    store.delete(id);
  }
}

/** Deletes the node's data, so that it starts as a new node. Files that it has not written stay. */
export function wipe(dataDir: string): void {
  try {
    deleteOuterLog(dataDir);
    deleteNodeFiles(dataDir);
  } catch (error) {
    throw new LabError(
      "refused",
      `${dataDir} could not be deleted (${(error as Error).message}): delete it by hand.`,
    );
  }
}
