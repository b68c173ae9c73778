/**
 * Reads a node's database without leaving a trace, whether the node runs or not.
 *
 * SQLite writes even when it only reads: beside a database in WAL mode it makes or rebuilds files `-shm` and `-wal`,
 * and leaves them there. A command that reports what is on a disk must not change it, and on a read-only medium it
 * would fail. So while the node runs, its shared memory is there already and one more reader changes nothing. Otherwise
 * a copy of the file and of its write-ahead log is read: after a kill, the last commits are only in that log.
 */
import { closeSync, constants, copyFileSync, existsSync, openSync, readSync, statSync } from "node:fs";
import { copyFile, open } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { scratchDir } from "../files/scratch.ts";
import { TemporaryFolder } from "../files/temporary-folder.ts";
import { disposable } from "../files/with-file.ts";
import { CopyError, isShortage } from "./copy-error.ts";
import { writeRepairedCopy } from "./pages/repaired-copy.ts";

export interface QuietDatabase {
  readonly database: Database.Database;
  readonly close: () => void;
}

/** A copy made while somebody wrote is useless, and is made again. */
const attemptsMax = 3;

/** `inUse`: a process has the database open for writing. Throws CopyError, or what SQLite and the file system throw about the original. */
export function openQuietly(path: string, inUse: boolean): QuietDatabase {
  if (inUse) {
    const database = openToRead(path);
    return { database, close: () => database.close() };
  }
  return copyAtOnce(openCopy(path));
}

/** Like `openQuietly` for a database that is not in use, with the rows that damage hides from SQLite. */
export const openRepaired = (path: string): QuietDatabase => copyAtOnce(openCopy(path, true));

function copyAtOnce(steps: Generator<FileCopy, QuietDatabase>): QuietDatabase {
  let step = steps.next();
  while (step.done !== true) {
    try {
      copyFileSync(...step.value, constants.COPYFILE_FICLONE);
    } catch (error) {
      steps.throw(error);
    }
    step = steps.next();
  }
  return step.value;
}

/** Like `openQuietly` for a database that is not in use. Other work goes on while it is copied or deleted. */
export async function copyQuietly(path: string): Promise<QuietDatabase> {
  const steps = openCopy(path);
  let step = steps.next();
  while (step.done !== true) {
    await copyFile(...step.value, constants.COPYFILE_FICLONE).catch((error: unknown) => steps.throw(error));
    step = steps.next();
  }
  const { database, close } = step.value;
  // Freeing a large file takes long, and falls to whoever closes it last. Windows cannot delete the folder before that.
  const held = process.platform === "win32" ? null : await open(database.name).catch(() => null);
  return {
    database,
    close() {
      close();
      void held?.close();
    },
  };
}

type FileCopy = [from: string, to: string];

/** The caller copies each file that is yielded. */
function* openCopy(path: string, repairs = false): Generator<FileCopy, QuietDatabase> {
  const folder = scratchDir();
  let dir: TemporaryFolder | undefined;
  let database: Database.Database | undefined;
  const close = () => {
    database?.close();
    dir?.remove();
  };
  try {
    dir = new TemporaryFolder(folder, "lightcone-read-");
    const copy = join(dir.path, "node.db");
    if (!(repairs && writeRepairedCopy(path, copy))) yield* copyWhole(path, copy);
    database = openToRead(copy);
    makeSharedMemory(database);
    return { database, close };
  } catch (error) {
    close();
    throw problemOfOriginal(path) ?? new CopyError(path, folder, error);
  }
}

/** SQLite makes that file beside the copy at the first query, which needs room too. Damage is left for the reader to find. */
function makeSharedMemory(database: Database.Database): void {
  try {
    database.pragma("schema_version");
  } catch (error) {
    if (/^SQLITE_(IOERR|FULL|CANTOPEN|NOMEM)/.test((error as NodeJS.ErrnoException).code ?? "")) throw error;
  }
}

/** The error of a copy does not say which of its two files has failed. Null when the original can be read. */
function problemOfOriginal(path: string): unknown {
  for (const file of [path, ...[`${path}-wal`].filter((log) => existsSync(log))]) {
    let descriptor: number | undefined;
    try {
      descriptor = openSync(file, "r");
      readSync(descriptor, Buffer.alloc(1));
    } catch (error) {
      return isShortage(error) ? null : error;
    } finally {
      if (descriptor !== undefined) closeSync(descriptor);
    }
  }
  return null;
}

export function readQuietly<Result>(
  path: string,
  inUse: boolean,
  read: (opened: QuietDatabase) => Result,
): Result {
  using opened = disposable(openQuietly(path, inUse));
  return read(opened);
}

const openToRead = (path: string) =>
  new Database(path, { readonly: true, fileMustExist: true, timeout: 1_000 });

function* copyWhole(path: string, copy: string): Generator<FileCopy> {
  for (let left = attemptsMax; left > 0; left--) {
    const before = markOf(path);
    for (const suffix of ["", "-wal"]) {
      if (existsSync(path + suffix)) yield [path + suffix, copy + suffix];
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
