/** Measures how much disk space something takes. */
import { lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";

/**
 * Bytes of a file, or of all files below a folder. Targets of links are not counted, and a missing file counts as 0.
 */
export function bytesAt(path: string): number {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory() !== true) return found?.size ?? 0;
  return namesIn(path).reduce((sum, name) => sum + bytesAt(join(path, name)), 0);
}

/** Returns no names when the folder cannot be read, or is gone. */
export function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
