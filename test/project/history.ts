/** Asks git about files that record a version, and so must never change. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { skipped } from "../skipped.ts";

const root = join(import.meta.dirname, "..", "..");

/** What it prints, which is nothing when it fails. */
export const git = (...words: string[]): string =>
  spawnSync("git", words, { cwd: root, encoding: "utf8" }).stdout ?? "";

/** In a shallow clone, each file seems to have been added as it is now. */
export const hasNoHistory = (): boolean =>
  skipped(
    !/^false\n[\da-f]+\n/.test(git("rev-parse", "--is-shallow-repository", "HEAD")),
    "there is no full git history to compare recorded files with",
  );

/** The files that were ever committed in the folder, and are gone or not as they were first. */
export function rewrittenFiles(folder: string): string[] {
  const added = git(
    "log",
    "--no-renames",
    "--diff-filter=A",
    "--format=%x00%H",
    "--name-only",
    "--relative",
    "--",
    folder,
  );
  const firstCommits = new Map<string, string>();
  for (const entry of added.split("\0")) {
    const [commit = "", ...files] = entry.split("\n").filter(Boolean);
    for (const file of files) firstCommits.set(file, commit);
  }
  const isKept = (file: string, commit: string) =>
    existsSync(join(root, file)) &&
    readFileSync(join(root, file), "utf8") === git("show", `${commit}:./${file}`);
  return [...firstCommits].filter(([file, commit]) => !isKept(file, commit)).map(([file]) => file);
}
