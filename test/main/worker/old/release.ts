/**
 * The node programs of earlier releases, for upgrade tests and for benches. They are kept here as they were built, so
 * that neither needs the history of the repository. `pack.ts` says how an archive is made.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";

const root = join(import.meta.dirname, "../../../..");

/** The first release, without Raft. It has no archive. */
export const firstRelease = "ff53629";
/** Version 0.1.0. Its archive also has the worker of hunts. */
export const release = "139d98c";
/** Version 0.4.0. */
export const previousRelease = "7ee12689";
/** Version 0.6.0, the last one without cleanup. */
export const releaseWithoutCleanup = "ed20a1aa";
/** Version 0.8.0, the first one with cleanup and with deltas in the log. */
export const releaseWithCleanup = "816c83f1";
/** Version 0.9.0, the first one that reports its purges. */
export const releaseWithPurgeHistory = "13414a47";

export const archiveOf = (commit: string): string => join(import.meta.dirname, `node-${commit}.zip`);

/** Unpacks the program into a new folder below `parent`, and returns its entry. */
export function unpackRelease(parent: string, commit = release): string {
  const folder = join(parent, commit);
  mkdirSync(folder);
  for (const [name, bytes] of Object.entries(unzipSync(readFileSync(archiveOf(commit))))) {
    writeFileSync(join(folder, name), bytes);
  }
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  // The archive has no native code, so that it runs on every platform.
  const sqlite = join(root, "node_modules/better-sqlite3");
  symlinkSync(sqlite, join(folder, "better-sqlite3"), "junction");
  return join(folder, "worker.js");
}

/** The same for a release without an archive. It takes the whole history: `git fetch --unshallow` brings what a clone left out. */
export function checkOutRelease(parent: string, commit: string): string {
  const folder = join(parent, commit);
  const sources = join(folder, "sources.tar");
  mkdirSync(folder);
  execFileSync("git", ["archive", `--output=${sources}`, commit, "main", "shared", "package.json"], {
    cwd: root,
  });
  execFileSync("tar", ["-xf", sources, "-C", folder]);
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"), "junction");
  return join(folder, "main/worker/main.ts");
}
