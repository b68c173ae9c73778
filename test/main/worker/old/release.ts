/**
 * The node program and the hunt worker of the release 139d98c, for the upgrade test and for benches. They are kept
 * here as they were built, so that neither needs the history of the repository. `pack.ts` says how the archive is made.
 */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";

export const release = "139d98c";
export const archive = join(import.meta.dirname, `node-${release}.zip`);

/** Unpacks the program into a new folder below `parent`, and returns its entry. */
export function unpackRelease(parent: string): string {
  const folder = join(parent, release);
  mkdirSync(folder);
  for (const [name, bytes] of Object.entries(unzipSync(readFileSync(archive)))) {
    writeFileSync(join(folder, name), bytes);
  }
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  // The archive has no native code, so that it runs on every platform.
  const sqlite = join(import.meta.dirname, "../../../../node_modules/better-sqlite3");
  symlinkSync(sqlite, join(folder, "better-sqlite3"), "junction");
  return join(folder, "worker.js");
}
