/**
 * Makes a directory and its parents, for this user only, or throws.
 *
 * In Node 26.1, the recursive mkdir loops for ever when a file system refuses directories with ENOENT (as below /proc):
 * the process then neither starts nor answers SIGTERM. Node 26.15 no longer does.
 */
import { mkdirSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";

export function makeDirectory(path: string): void {
  const whole = resolve(path);
  const found = statSync(whole, { throwIfNoEntry: false });
  if (found?.isDirectory()) return;
  const above = dirname(whole);
  // On Windows, the drive itself may be missing.
  if (found === undefined && above !== whole) makeDirectory(above);
  try {
    mkdirSync(whole, { mode: 0o700 });
  } catch (error) {
    // Another process may have made it in the meantime.
    if (!statSync(whole, { throwIfNoEntry: false })?.isDirectory()) throw error;
  }
}
