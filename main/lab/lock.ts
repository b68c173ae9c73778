/**
 * A lock that lets only one process use a folder. It is an SQLite file held in exclusive mode: the operating system
 * releases it however the process ends, and no pid has to be trusted.
 */
import Database from "better-sqlite3";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { holdLock } from "../storage/held-locks.ts";
import { isFull } from "../storage/refused-access.ts";

export interface Lock {
  close(): void;
}

/**
 * Locks `file`, and makes it if necessary. Throws LabError: `inUse` when another process holds the lock, otherwise the
 * reason why it cannot be taken.
 */
export function takeLock(file: string, inUse: string): Lock {
  let lock: Database.Database | undefined;
  try {
    lock = new Database(file, { timeout: 200 });
    lock.pragma("locking_mode = EXCLUSIVE");
    // Without a journal file, the lock needs no free space.
    lock.pragma("journal_mode = MEMORY");
    lock.exec("BEGIN EXCLUSIVE");
    return { close: holdLock(lock) };
  } catch (error) {
    lock?.close();
    if ((error as { code?: string }).code === "SQLITE_BUSY") throw new LabError("wrong_state", inUse);
    if (isFull(error)) {
      throw new LabError("refused", `The disk is full: make room for ${file}, or choose another folder.`);
    }
    throw badInput(
      `${file} cannot be locked (${(error as Error).message}): move it away, or choose another folder.`,
    );
  }
}
