/**
 * Notices when somebody else removes, moves or replaces a file in a node's folders.
 *
 * A process can go on writing to a file that has lost its name. Every flush succeeds, and the data is gone with the
 * process. So the names are checked after each commit. One look at a folder is enough for all its files, because a
 * folder's time changes whenever a name in it is made, removed or given to another file. That time has a resolution of
 * milliseconds at best, and of two seconds on some file systems. So the files of a folder that changed a moment ago are
 * checked one by one each time (git does the same with files that are as new as its index).
 */
import { type Stats, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { namesIn } from "../../files/size.ts";

/** Returns null when nothing has this name. */
function statOf(path: string): Stats | null {
  try {
    return statSync(path, { throwIfNoEntry: false }) ?? null;
  } catch {
    return null; // A folder above it is a file now, or may not be entered.
  }
}

/** Identifies a file, so that another one under the same name is noticed. */
function fileIdentity(path: string): string | null {
  const found = statOf(path);
  return found === null ? null : `${found.dev}:${found.ino}`;
}

interface Folder {
  /** Names of the files that are watched; others may come and go. */
  readonly pattern: RegExp;
  readonly files: Map<string, string>;
  /** The folder when all files were last found in place. Null when they must be checked again. */
  seen: Stats | null;
}

/** The coarsest resolution of any file system's clock. */
const coarsestClockMs = 2_000;

export class KeptNames {
  readonly #folders = new Map<string, Folder>();

  /** Watches the files with such names from now on. The folder need not exist yet. */
  keep(dir: string, pattern: RegExp): void {
    const path = resolve(dir);
    this.#folders.set(path, { pattern, files: new Map(), seen: null });
    for (const name of namesIn(path)) this.placed(join(path, name));
  }

  /** Call it when this process has made the file, or given its name to another file. */
  placed(path: string): void {
    const folder = this.#folders.get(dirname(resolve(path)));
    if (folder?.pattern.test(basename(path)) !== true) return;
    const identity = fileIdentity(path);
    if (identity !== null) folder.files.set(basename(path), identity);
  }

  /** Call it when this process has removed the file, or moved it away. */
  removed(path: string): void {
    this.#folders.get(dirname(resolve(path)))?.files.delete(basename(path));
  }

  /** Path of the first file that is not in its place; null when all are. */
  missing(): string | null {
    for (const [dir, folder] of this.#folders) {
      const missing = folder.files.size === 0 ? null : missingIn(dir, folder);
      if (missing !== null) return missing;
    }
    return null;
  }
}

function missingIn(dir: string, folder: Folder): string | null {
  const found = statOf(dir);
  if (found === null) return dir;
  const { seen } = folder;
  if (seen?.mtimeMs === found.mtimeMs && seen.ino === found.ino && seen.dev === found.dev) return null;
  for (const [name, identity] of folder.files) {
    const path = join(dir, name);
    if (fileIdentity(path) !== identity) return path;
  }
  folder.seen = Date.now() - found.mtimeMs > coarsestClockMs ? found : null;
  return null;
}
