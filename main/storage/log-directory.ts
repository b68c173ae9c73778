/**
 * Puts a log in files into a directory of the user's choice, such as one on another disk.
 *
 * `log` in the data directory is then a link to that directory. So the data directory remembers where its log is, and
 * every tool and every earlier version finds it.
 *
 * Guarantee: a start never begins a new log because the old one is out of reach, and never takes over a log that the
 * data directory does not know. It refuses, in every recovery mode: an unmounted disk is not damage.
 */
import {
  existsSync,
  lstatSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  symlinkSync,
  unlinkSync,
} from "node:fs";
import { join, resolve, sep } from "node:path";
import type { NodeId, TimeMs } from "../../shared/ids.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { type DirectoryLock, lockDirectory } from "./directory-lock.ts";
import type { Disk } from "./disk/disk.ts";
import { readWhole, replaceWhole } from "./disk/whole-file.ts";
import { segmentPlaces } from "./log/file-scan.ts";
import { logFolder, segmentName, segmentNumbers } from "./log/segment-files.ts";
import { LogError } from "./log/transaction-log.ts";
import { databasePath } from "./node-database.ts";
import { readKinds } from "./node-kinds.ts";
import { NodeMeta } from "./node-meta.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { readQuietly } from "./quiet-database.ts";
import { setAsideDirectory } from "./set-aside.ts";

export interface LogPlaceOptions {
  readonly disk: Disk;
  readonly dataDir: string;
  readonly node: NodeId;
  readonly cluster: string;
  readonly now: () => TimeMs;
  /** When absent, the log stays where it is. */
  readonly logDir?: string | undefined;
}

export interface PlacedLog {
  /** Null when the log is in the data directory, whose lock is enough. */
  readonly lock: DirectoryLock | null;
  readonly lines: readonly string[];
  /** For a start that fails. Removes a link that it has made to an empty directory, which would look like a lost log. */
  readonly undo?: () => void;
}

/** The directory to which `log` leads; null when it is not a link. */
export function linkedLog(dataDir: string): string | null {
  const link = join(dataDir, logFolder);
  const isLink = lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? resolve(realpathSync(dataDir), readlinkSync(link)) : null;
}

/** The file in a log's directory that names its data directory. */
const ownerFile = "data-dir.txt";

/**
 * A copy of a data directory has the same link. Returns the original, if that still uses the log. A data directory that
 * was moved has none.
 */
export function otherOwner(dataDir: string): string | null {
  const linked = linkedLog(dataDir);
  const owner = linked === null ? null : ownerOf(linked);
  if (owner === null || !existsSync(owner) || realpathSync(owner) === realpathSync(dataDir)) return null;
  return realPlace(linkedLog(owner) ?? owner) === realPlace(linked!) ? owner : null;
}

const ownerOf = (dir: string) =>
  existsSync(join(dir, ownerFile)) ? readFileSync(join(dir, ownerFile), "utf8") : null;

function claim({ disk, dataDir }: LogPlaceOptions, dir: string): void {
  const owner = realpathSync(dataDir);
  if (ownerOf(dir) !== owner) replaceWhole(disk, join(dir, ownerFile), Buffer.from(owner));
}

/** Call it with the data directory locked, before anything reads the log. Throws NodeStoreError or LogError. */
export function placeLog(options: LogPlaceOptions): PlacedLog {
  const { disk, dataDir, logDir } = options;
  const linked = linkedLog(dataDir);
  if (linked === null && logDir === undefined) return { lock: null, lines: [] };
  const own = join(realpathSync(dataDir), logFolder);
  const current = linked ?? own;
  const wanted = logDir === undefined ? current : resolve(logDir);
  const locks: DirectoryLock[] = [];
  try {
    assertLogIsOwn(dataDir);
    if (!hasSegments(disk, wanted)) assertLogIsThere(disk, dataDir);
    if (realPlace(wanted) === realPlace(current)) {
      if (linked === null || !existsSync(linked)) return { lock: null, lines: [] };
      locks.push(lockLog(linked));
      claim(options, linked);
      return { lock: locks.shift()!, lines: [] };
    }
    if (realPlace(wanted) === realpathSync(dataDir) || realPlace(wanted).startsWith(own + sep))
      throw refusal(`The log cannot be kept in ${wanted}: give --log-dir a directory of its own.`);
    disk.makeDirectory(wanted);
    locks.push(lockLog(wanted));
    if (linked !== null && existsSync(linked)) locks.push(lockLog(linked));
    const lines = moveLog(options, current, wanted);
    claim(options, wanted);
    const undo = () => {
      if (!hasSegments(disk, wanted)) unlinkSync(own);
    };
    return { lock: locks.shift()!, lines, undo };
  } catch (error) {
    if (error instanceof NodeStoreError || error instanceof LogError) throw error;
    throw refusal(
      `The log cannot be kept in ${wanted} (${messageOf(error)}): check --log-dir, and its disk.`,
    );
  } finally {
    for (const lock of locks) lock.release();
  }
}

function assertLogIsOwn(dataDir: string): void {
  const owner = otherOwner(dataDir);
  if (owner === null) return;
  throw refusal(
    `${dataDir} is a copy of ${owner}, and shares its log. Make the copy again with "cp -rL", which copies the log too. Nothing was changed.`,
  );
}

/** Throws NodeStoreError when the data directory has a log elsewhere, and that log is gone. */
export function assertLogIsThere(disk: Disk, dataDir: string): void {
  const linked = linkedLog(dataDir);
  if (linked === null || hasSegments(disk, linked) || !hasLogInFiles(dataDir)) return;
  throw refusal(
    `The log of ${dataDir} was in ${linked}, and is not there any more. Mount its disk, or name its new place with --log-dir. If it is lost for good, delete the link ${join(dataDir, logFolder)}: the next start then treats the loss as damage. Nothing was changed.`,
  );
}

/** Every step can be repeated after a crash: the old files are removed last. */
function moveLog(options: LogPlaceOptions, from: string, to: string): string[] {
  const { disk, dataDir, node, cluster, now } = options;
  segmentPlaces({ disk, dir: to, owner: { node, cluster }, after: null });
  const [ours, theirs] = [segmentsIn(disk, from), segmentsIn(disk, to)];
  const isSame = (name: string) =>
    ours.includes(name) && readWhole(disk, join(from, name)).equals(readWhole(disk, join(to, name)));
  const wasMovedByHand = ours.length === 0 && theirs.length > 0 && hasLogInFiles(dataDir);
  if (!wasMovedByHand && !theirs.every(isSame))
    throw refusal(
      `${to} holds a log of ${node} that does not belong to ${dataDir}. Start with the --data-dir that belongs to that log, or choose an empty --log-dir. Nothing was changed.`,
    );
  for (const name of ours.filter((each) => !theirs.includes(each)))
    replaceWhole(disk, join(to, name), readWhole(disk, join(from, name)));
  const link = join(dataDir, logFolder);
  let left = from;
  if (linkedLog(dataDir) !== null) unlinkSync(link);
  else if (disk.exists(link)) {
    left = join(dataDir, setAsideDirectory(disk, dataDir, "before-log-dir", now()), logFolder);
    disk.rename(link, left);
  }
  // Windows lets every user make a junction. Other systems ignore the type.
  symlinkSync(to, link, "junction");
  disk.syncDirectory(dataDir);
  if (left === from) for (const name of ours) disk.remove(join(from, name));
  if (wasMovedByHand) return [`The log was found in ${to}, and is kept there from now on.`];
  const copy = left === from ? "" : ` The old files are kept in ${left}.`;
  return ours.length === 0 ? [] : [`The log was moved from ${from} to ${to}.${copy}`];
}

const segmentsIn = (disk: Disk, dir: string) => segmentNumbers(disk, dir).map(segmentName);

const hasSegments = (disk: Disk, dir: string) => segmentNumbers(disk, dir).length > 0;

const realPlace = (path: string) => (existsSync(path) ? realpathSync(path) : path);

/** True also when node.db is too damaged to tell. */
function hasLogInFiles(dataDir: string): boolean {
  if (!existsSync(databasePath(dataDir))) return false;
  try {
    return readQuietly(
      databasePath(dataDir),
      false,
      ({ database }) => readKinds(new NodeMeta(database))?.log === "file",
    );
  } catch {
    return true;
  }
}

/** Another data directory may be given the same `--log-dir`, so the lock of the data directory is not enough. */
function lockLog(dir: string): DirectoryLock {
  try {
    return lockDirectory(dir);
  } catch (error) {
    if (!(error instanceof NodeStoreError) || error.kind !== "locked") throw (error as Error).cause ?? error;
    const sentence = `The log directory ${dir} is in use by another process; stop that node first, or choose another --log-dir.`;
    throw new NodeStoreError("locked", sentence, error);
  }
}

const refusal = (sentence: string) => new NodeStoreError("unreadable", sentence);
