/**
 * Finds out what a path on the command line is: a data directory, or one of the files in it.
 *
 * A file is recognised by its first bytes. If these match none of our formats, but the name does, the file counts as
 * ours with a damaged head: that is what a bad sector leaves, and to call it a foreign file would hide the damage.
 */
import { existsSync, readdirSync, type Stats, statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { readAtMost } from "../../files/text.ts";
import { setAsideFolder } from "../../storage/set-aside.ts";
import { isSegmentName } from "./log-files.ts";

type TargetKind =
  | "data directory"
  | "log"
  | "segment"
  | "database"
  | "snapshots"
  | "snapshot"
  | "clocks"
  | "clock";

export interface Target {
  readonly kind: TargetKind;
  readonly path: string;
  /** The data directory in which it lies, as far as its place shows; null when it lies elsewhere. */
  readonly dataDir: string | null;
}

/** The path cannot be used; `message` says why, in one sentence. */
export class TargetError extends Error {}

export const snapshotName = /^\d{12}\.snapshot$/;
const clockName = /\.clock\.json$/;
const partsOfDataDir = ["node.db", "log", "snapshots", "clocks"];

export const isDataDirectory = (path: string): boolean =>
  partsOfDataDir.some((name) => existsSync(join(path, name)));

const withinSetAside = new RegExp(String.raw`[\\/]${setAsideFolder}[\\/]\d{4}-\d\d-\d\dT`);

export const liesInSetAside = (path: string): boolean => withinSetAside.test(resolve(path));

/** Throws TargetError. Symbolic links are followed. */
export function targetAt(path: string): Target {
  const found = reading(path, () => statSync(path, { throwIfNoEntry: false }));
  if (found === undefined) throw new TargetError(`There is nothing at ${path}.`);
  if (found.isDirectory()) return directoryAt(path);
  if (found.isFile()) return fileAt(path, found);
  throw new TargetError(`${path} is neither a file nor a directory.`);
}

function directoryAt(path: string): Target {
  const names = namesIn(path);
  if (names.some((name) => partsOfDataDir.includes(name))) {
    return { kind: "data directory", path, dataDir: path };
  }
  const dataDir = dataDirAround(path);
  if (names.some((name) => isSegmentName(name))) return { kind: "log", path, dataDir };
  if (names.some((name) => snapshotName.test(name))) return { kind: "snapshots", path, dataDir };
  if (names.some((name) => clockName.test(name))) return { kind: "clocks", path, dataDir };
  throw new TargetError(
    names.length === 0
      ? `The directory ${path} is empty.`
      : `The directory ${path} contains no files of a node: name a data directory, or its log.`,
  );
}

function fileAt(path: string, { size }: Stats): Target {
  const kind = kindOfContent(path, size) ?? kindOfName(basename(path));
  if (kind === null) {
    throw new TargetError(
      size === 0
        ? `${path} is empty, and its name is not one of a node's files.`
        : `${path} is not a file of a node: neither a log segment, a snapshot, a clock nor a database.`,
    );
  }
  return { kind, path, dataDir: dataDirAround(kind === "database" ? path : dirname(path)) };
}

/** The log, the snapshots and the clocks are one folder further down. */
const dataDirAround = (path: string): string | null => {
  const above = dirname(path);
  return namesIn(above).includes("node.db") ? above : null;
};

const heads: readonly (readonly [string, TargetKind])[] = [
  ["SQLite format 3\0", "database"],
  ["LCLOG\r\n", "segment"],
  ["LCSNAP\r\n", "snapshot"],
];

function kindOfContent(path: string, size: number): TargetKind | null {
  if (size === 0) return null;
  const start = reading(path, () => readAtMost(path, 16)).toString("latin1");
  return heads.find(([head]) => start.startsWith(head))?.[1] ?? null;
}

function kindOfName(name: string): TargetKind | null {
  if (isSegmentName(name)) return "segment";
  if (snapshotName.test(name)) return "snapshot";
  if (clockName.test(name)) return "clock";
  return name === "node.db" ? "database" : null;
}

const namesIn = (dir: string): string[] => reading(dir, () => readdirSync(dir));

function reading<Result>(path: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException;
    throw new TargetError(`${path} cannot be read (${code}).`);
  }
}
