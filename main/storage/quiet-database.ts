/**
 * Reads a node's database without leaving a trace, whether the node runs or not.
 *
 * SQLite writes even when it only reads: beside a database in WAL mode it makes or rebuilds files `-shm` and `-wal`,
 * and leaves them there. A command that reports what is on a disk must not change it, and on a read-only medium it
 * would fail. So while the node runs, its shared memory is there already and one more reader changes nothing. Otherwise
 * a copy of the file and of its write-ahead log is read: after a kill, the last commits are only in that log.
 */
import { constants, copyFileSync, existsSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { scratchDir } from "../files/scratch.ts";
import { closing } from "../files/with-file.ts";

export interface QuietDatabase {
  readonly database: Database.Database;
  readonly close: () => void;
}

/** A copy made while somebody wrote is useless, and is made again. */
const attemptsMax = 3;

/** `inUse`: a process has the database open for writing. Throws what SQLite and the file system throw. */
export function openQuietly(path: string, inUse: boolean): QuietDatabase {
  if (inUse) {
    const database = openToRead(path);
    return { database, close: () => database.close() };
  }
  const dir = mkdtempSync(join(scratchDir(), "lightcone-read-"));
  const drop = () => rmSync(dir, { recursive: true, force: true });
  try {
    const copy = join(dir, "node.db");
    copyWhole(path, copy);
    const database = openToRead(copy);
    return {
      database,
      close: () => {
        database.close();
        drop();
      },
    };
  } catch (error) {
    drop();
    throw error;
  }
}

export function readQuietly<Result>(
  path: string,
  inUse: boolean,
  read: (opened: QuietDatabase) => Result,
): Result {
  return closing(openQuietly(path, inUse), read);
}

const openToRead = (path: string) =>
  new Database(path, { readonly: true, fileMustExist: true, timeout: 1_000 });

function copyWhole(path: string, copy: string): void {
  for (let left = attemptsMax; left > 0; left--) {
    const before = markOf(path);
    for (const suffix of ["", "-wal"]) {
      if (existsSync(path + suffix)) copyFileSync(path + suffix, copy + suffix, constants.COPYFILE_FICLONE);
    }
    if (markOf(path) === before) return;
  }
  throw new Error("it is being written to");
}

/** Changes with every write to the file or to its write-ahead log. */
function markOf(path: string): string {
  return [path, `${path}-wal`]
    .map((name) => statSync(name, { bigint: true, throwIfNoEntry: false }))
    .map((found) => (found === undefined ? "none" : `${found.mtimeNs}/${found.size}`))
    .join(" ");
}
