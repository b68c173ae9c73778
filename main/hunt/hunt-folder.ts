/**
 * The folder of a hunt: a ledger, a lock, a report, and the folder of a run for each minimised failure. When old hunts are
 * deleted, or one is replaced, only these are touched; files that somebody else has put there stay.
 */
import { existsSync, lstatSync, readdirSync, readFileSync, rmdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { kindOfFolder, markFolder, markName } from "../files/mark.ts";
import { rename } from "../files/rename.ts";
import { namesIn } from "../files/size.ts";
import { type Lock, takeLock } from "../lab/lock.ts";
import { holdsCopy, RunFiles } from "../scenario/run-files.ts";
import { runFiles } from "../scenario/run-file-names.ts";
import { isDirectory } from "../storage/directory-contents.ts";
import { RealDisk } from "../storage/disk/real-disk.ts";
import { makeDirectory } from "../storage/make-directory.ts";
import { setAsideDirectory } from "../storage/set-aside.ts";
import { isReportFile } from "../transfer/report-file.ts";
import { copiesOf, isRunFolderName, ledgerName, LedgerProblem, readLedger } from "./ledger-file.ts";
import { fitPaths } from "./run-paths.ts";
import type { Shard } from "./seeds.ts";

export const lockName = "hunt.lock";

/** The folder of one shard among the others. */
export const shardFolder = (parent: string, { index, of }: Shard): string =>
  join(parent, `shard-${index}-of-${of}`);

export const isShardFolderName = (name: string): boolean => /^shard-\d+-of-\d+$/.test(name);

/** The name of a writer's folder of drafts begins with this. */
export const draftsPrefix = ".lightcone-drafts-";

/** Deletes the chosen folders of drafts. One that cannot be deleted now is deleted by the next writer. */
export function removeDrafts(folder: string, isChosen: (path: string) => boolean = () => true): void {
  for (const name of namesIn(folder).filter((each) => each.startsWith(draftsPrefix))) {
    const path = join(folder, name);
    if (!isChosen(path)) continue;
    try {
      // The mark goes first, because its writer stops when it is gone.
      rmSync(join(path, markName), { force: true });
      rmSync(path, { recursive: true });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    }
  }
}

/** Throws LabError when another hunt is running in the folder. */
export const lockHunt = (folder: string): Lock =>
  takeLock(
    join(folder, lockName),
    `Another hunt is running in ${folder}: wait for it to end, or name another folder with --out.`,
  );

/** A folder that already holds other files may hold a hunt too, but it is not marked as the product's own. */
export function makeHuntFolder(folder: string): void {
  makeDirectory(folder);
  if (readdirSync(folder).length === 0) markFolder(folder, "hunt");
}

/** A hunt of version 0.1.0 has no mark; it is recognised by the beginning of its ledger. */
export function isHuntFolder(folder: string): boolean {
  if (!isDirectory(folder)) return false;
  if (kindOfFolder(folder) !== null) return kindOfFolder(folder) === "hunt";
  try {
    return readFileSync(join(folder, ledgerName), "utf8").startsWith('{"kind":"hunt","hunt":{');
  } catch {
    return false;
  }
}

/** The folders of the hunt's failures. The name alone does not make a folder one of them. */
export function failuresIn(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => isRunFolderName(name) && isDirectory(join(folder, name)))
    .filter((name) => new RunFiles(join(folder, name), null).isRun);
}

/** The hunt's copies of a user's algorithm and its scenario, unless somebody has changed them. */
function copiesIn(folder: string): string[] {
  try {
    const origin =
      kindOfFolder(folder) === "hunt" ? readLedger(folder, { headOnly: true })?.head.origin : undefined;
    const copies = origin?.source === undefined ? [] : copiesOf(origin);
    return copies.filter((copy) => holdsCopy(folder, copy)).map(({ file }) => file);
  } catch (error) {
    if (error instanceof LedgerProblem) return [];
    throw error;
  }
}

const reportIn = (folder: string): string[] =>
  isReportFile(join(folder, runFiles.report)) ? [runFiles.report] : [];

/** Number of hunts that are kept, of those that are named by their time and have no failure. */
const kept = 5;

/**
 * The folder for the window's next hunt, named by its time. Of the earlier ones without a failure, only the newest few
 * are kept. So are all hunts with other names, because somebody has put them there.
 */
export function nextHuntFolder(parent: string, at: Date): string {
  const there = existsSync(parent) ? readdirSync(parent).sort() : [];
  const hunts = there
    .filter((name) => startOfHunt(name) !== undefined)
    .map((name) => join(parent, name))
    .filter(
      (folder) => isHuntFolder(folder) && failedSeedsIn(folder) === 0 && failuresIn(folder).length === 0,
    );
  for (const old of hunts.slice(0, -kept)) removeHunt(old);
  return join(parent, at.toISOString().replaceAll(":", "-"));
}

/** The number of failed seeds in the folder's ledger. Undefined if that cannot be read. */
export function failedSeedsIn(folder: string): number | undefined {
  try {
    return readLedger(folder)?.failures.size ?? 0;
  } catch (error) {
    if (error instanceof LedgerProblem) return undefined;
    throw error;
  }
}

/** The time in a name that `nextHuntFolder` has given. Undefined for any other name. */
export function startOfHunt(name: string): number | undefined {
  const [, day, time] = /^(\d{4}-\d\d-\d\d)T(\d\d-\d\d-\d\d\.\d{3}Z)$/.exec(name) ?? [];
  return (time && Date.parse(`${day}T${time.replaceAll("-", ":")}`)) || undefined;
}

/** Deletes a hunt without failures. Files that somebody has added or changed stay, and then the folder stays too. */
function removeHunt(folder: string): void {
  removeDrafts(folder);
  for (const name of [...copiesIn(folder), ...reportIn(folder), ledgerName, lockName, `${lockName}-journal`])
    rmSync(join(folder, name), { force: true });
  removeIfEmpty(folder);
}

export function removeRun(folder: string): void {
  new RunFiles(folder, null).clear();
  removeIfEmpty(folder);
}

/** A folder that holds only the mark counts as empty. */
function removeIfEmpty(folder: string): void {
  if (readdirSync(folder).some((name) => name !== markName)) return;
  rmSync(join(folder, markName), { force: true });
  rmdirSync(folder);
}

/** Makes room for a new hunt. Returns the new place of the old one; null when there was none. */
export function moveOldHunt(folder: string): string | null {
  if (!isDirectory(folder)) return null;
  const hasLedger = lstatSync(join(folder, ledgerName), { throwIfNoEntry: false }) !== undefined;
  const names = [
    ...(hasLedger ? [ledgerName] : []),
    ...copiesIn(folder),
    ...reportIn(folder),
    ...failuresIn(folder),
  ];
  if (names.length === 0) return null;
  const lock = lockHunt(folder);
  try {
    removeDrafts(folder);
    return setAside(folder, names);
  } finally {
    lock.close();
  }
}

/** Moves these files of the folder out of the way. Returns where they are now. */
export function setAside(folder: string, names: readonly string[]): string {
  const movedTo = join(folder, setAsideDirectory(new RealDisk(), folder, "before-hunt", Date.now()));
  for (const name of names) rename(join(folder, name), join(movedTo, name));
  for (const name of failuresIn(movedTo)) fitPaths(join(movedTo, name));
  return movedTo;
}
