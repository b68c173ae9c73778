/**
 * Explains in one sentence why the system or SQLite refuses a file, and what to do.
 *
 * SQLite has one message for many causes: "unable to open database file" may mean a directory in its place, a folder
 * without permission, or a disk without room for the files beside it. So where SQLite's code does not say, the file
 * system is asked.
 */
import { accessSync, closeSync, constants, openSync, statfsSync, statSync } from "node:fs";
import { devNull } from "node:os";
import { dirname } from "node:path";

type Cause = "full" | "read-only" | "forbidden" | "busy" | "not a file" | "broken" | "unknown";

/** `failed` says what did not succeed, such as "node.db cannot be opened". */
export function refusedAccess(failed: string, path: string, error: unknown): string {
  const reason = `(${error instanceof Error ? error.message.replace(/\.$/, "") : String(error)})`;
  if (isOutOfFiles(error)) return `${failed}. ${outOfFiles} ${reason}`;
  switch (causeOf(path, error)) {
    case "full":
      return `The disk is full: make room for ${path}, then start the node again. ${reason}`;
    case "read-only":
      return `${failed}: it is read-only. Make it writable, or choose another --data-dir. ${reason}`;
    case "busy":
      return `${failed}: another program is using it. End that program, then start the node again. ${reason}`;
    case "not a file":
      return `${failed}: there is a directory of that name. Move it away, or choose another --data-dir. ${reason}`;
    case "broken":
      return `${failed}: the disk reports an error. Check the disk, or choose another --data-dir. ${reason}`;
    case "forbidden":
      return `${failed}; check its path and permissions. Make it writable for this user, or choose another --data-dir. ${reason}`;
    case "unknown":
      return `${failed}; check its path and permissions. ${reason}`;
  }
}

/** Whether the error means that the disk is full. Nothing was written then, and the old contents stay. */
export function isFull(error: unknown): boolean {
  const code = codeOf(error);
  return code === "ENOSPC" || code === "EDQUOT" || code === "SQLITE_FULL";
}

/** Like `isFull`, also for the errors that this one wraps. */
export const isCausedByFullDisk = (error: unknown): boolean => causes(error).some(isFull);

/** Whether the error means that this user lacks a permission. */
export function isForbidden(error: unknown): boolean {
  const code = codeOf(error);
  return code === "EACCES" || code === "EPERM" || code === "SQLITE_PERM";
}

export const outOfFiles =
  "There are too many open files: raise the limit (ulimit -n, or LimitNOFILE of systemd), then start the node again.";

/** What to do after a write of a running node has failed. */
export function remedyFor(error: unknown): string {
  if (isOutOfFiles(error)) return outOfFiles;
  if (!causes(error).some(isLocked)) return "Check the disk, then restart the node.";
  return "Another program holds a lock on the database. End its transaction or that program, then start the node again.";
}

export const isLocked = (error: unknown): boolean => /^SQLITE_(BUSY|LOCKED)/.test(codeOf(error));

/** The error, and those that it wraps. */
const causes = (error: unknown): unknown[] =>
  error instanceof Error && error.cause !== undefined ? [error, ...causes(error.cause)] : [error];

export function isOutOfFiles(error: unknown): boolean {
  const codes = causes(error).map(codeOf);
  if (codes.includes("EMFILE") || codes.includes("ENFILE")) return true;
  if (!codes.includes("SQLITE_CANTOPEN")) return false;
  try {
    closeSync(openSync(devNull, "r"));
    return false;
  } catch (cause) {
    return isOutOfFiles(cause);
  }
}

const codeOf = (error: unknown) => (error as { code?: string } | null)?.code ?? "";

function causeOf(path: string, error: unknown): Cause {
  const code = codeOf(error);
  if (isFull(error)) return "full";
  if (code === "EROFS") return "read-only";
  if (isForbidden(error)) return "forbidden";
  if (isLocked(error)) return "busy";
  const asked = askPlace(path);
  if (asked !== "unknown") return asked;
  return code === "EIO" || code.startsWith("SQLITE_IOERR") ? "broken" : "unknown";
}

function askPlace(path: string): Cause {
  try {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true && path.endsWith(".db"))
      return "not a file";
    accessSync(dirname(path), constants.W_OK);
    return statfsSync(dirname(path)).bavail === 0 ? "full" : "unknown";
  } catch (error) {
    const code = codeOf(error);
    if (code === "EROFS") return "read-only";
    return isForbidden(error) ? "forbidden" : "unknown";
  }
}
