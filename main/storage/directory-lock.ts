/**
 * The lock that keeps a data directory to one process at a time. Two nodes that write to one database would interleave
 * their logs and issue the same timestamps twice.
 *
 * A file with a process id in it cannot do this: it stays behind after SIGKILL, and by then another process may have
 * the id. The lock is therefore an exclusive transaction on an empty database, which the operating system releases when
 * the process ends, however it ends.
 *
 * Some network file systems do not show a lock to other machines. There, only the rule that one node id has one process
 * helps (../worker/peers/namesake.ts).
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { holdLock } from "./held-locks.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { refusedAccess } from "./refused-access.ts";

export interface DirectoryLock {
  release(): void;
}

const lockPath = (dir: string) => join(dir, "node.lock");

/** Throws NodeStoreError: "locked" when another process holds it, "unreadable" when the directory refuses. */
export function lockDirectory(dir: string): DirectoryLock {
  let database: Database.Database | undefined;
  try {
    database = new Database(lockPath(dir), { timeout: 0 });
    database.exec("BEGIN EXCLUSIVE");
  } catch (error) {
    database?.close();
    if ((error as { code?: string }).code === "SQLITE_BUSY") {
      throw new NodeStoreError(
        "locked",
        `The data directory ${dir} is in use by another process; stop that node first, or choose another --data-dir.`,
        error,
      );
    }
    const sentence = refusedAccess(`The data directory ${dir} cannot be written`, lockPath(dir), error);
    throw new NodeStoreError("unreadable", sentence, error);
  }
  return { release: holdLock(database) };
}

/**
 * Whether a process holds the lock now. Changes nothing in the directory. False also when the lock cannot be checked.
 */
export function isDirectoryInUse(dir: string): boolean {
  if (!existsSync(lockPath(dir))) return false;
  let database: Database.Database | undefined;
  try {
    database = new Database(lockPath(dir), { readonly: true, fileMustExist: true, timeout: 0 });
    database.prepare("SELECT count(*) FROM sqlite_schema").get();
    return false;
  } catch (error) {
    return (error as { code?: string }).code === "SQLITE_BUSY";
  } finally {
    database?.close();
  }
}
