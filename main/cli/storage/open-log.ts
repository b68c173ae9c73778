/** Opens a log for reading, by its directory, one of its segments, the data directory, or the node's database. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import type { LogKind, RecordView } from "../../../shared/contract/storage.ts";
import { isDirectoryInUse } from "../../storage/directory-lock.ts";
import { tableRecords } from "../../storage/log/inspect.ts";
import { headOf, scanTables } from "../../storage/log/sqlite-scan.ts";
import { hasLogTables } from "../../storage/log/sqlite-tables.ts";
import type { LogOwner, LogScan } from "../../storage/log/transaction-log.ts";
import { readKinds } from "../../storage/node-kinds.ts";
import { NodeMeta } from "../../storage/node-meta.ts";
import { CopyError } from "../../storage/copy-error.ts";
import { type QuietDatabase, openQuietly, openRepaired, readQuietly } from "../../storage/quiet-database.ts";
import { ownerIn } from "./check-database.ts";
import { isSegmentName, scanLogFiles } from "./log-files.ts";
import { liesInSetAside, type Target, TargetError } from "./target.ts";

export interface ReadableLog {
  readonly path: string;
  readonly owner: LogOwner | null;
  readonly scan: LogScan;
  /** The open database, for a log in SQLite. */
  readonly database?: QuietDatabase["database"];
  /** Every record of the log, sound or damaged, with its whole row. Throws LogError. */
  records(): Iterable<RecordView>;
  close(): void;
}

/** Throws TargetError or LogError. */
export async function openLog(target: Target): Promise<ReadableLog> {
  const { kind, path } = target;
  switch (kind) {
    case "log":
    case "segment":
      return fromFiles(path, kind === "log");
    case "database":
      return fromDatabase(path, target);
    case "data directory":
      return fromDataDirectory(target);
    case "snapshots":
    case "snapshot":
    case "clocks":
    case "clock":
      throw new TargetError(`${path} holds no log; lightcone validate says what is in it.`);
  }
}

async function fromDataDirectory(target: Target): Promise<ReadableLog> {
  const { path } = target;
  const names = readdirSync(path);
  const log = join(path, "log");
  const hasSegments = names.includes("log") && readdirSync(log).some(isSegmentName);
  const database = names.includes("node.db") ? join(path, "node.db") : null;
  // A log that was moved into the database leaves an empty folder behind.
  const isInDatabase = database !== null && (!hasSegments || kindIn(database, target) === "sqlite");
  if (isInDatabase) return fromDatabase(database, target);
  if (hasSegments) return fromFiles(log, true);
  throw new TargetError(`${path} holds no log: neither segments nor a database.`);
}

/** The kind of log that is in force; null when the database does not say, or cannot be read. */
function kindIn(path: string, target: Target): LogKind | null {
  try {
    return readQuietly(
      path,
      isInUse(target),
      ({ database }) => readKinds(new NodeMeta(database))?.log ?? null,
    );
  } catch (error) {
    // The segments may be left over from an earlier log.
    if (error instanceof CopyError) throw new TargetError(error.message);
    return null;
  }
}

export const isInUse = ({ dataDir }: Target): boolean => dataDir !== null && isDirectoryInUse(dataDir);

/** A database that was set aside is known to be damaged, so all of it that is intact is read. */
export const openDatabase = (path: string, target: Target): QuietDatabase =>
  liesInSetAside(path) && !isInUse(target) ? openRepaired(path) : openQuietly(path, isInUse(target));

async function fromFiles(path: string, isDirectory: boolean): Promise<ReadableLog> {
  return { path, ...(await scanLogFiles(path, isDirectory, () => setImmediate())), close: () => {} };
}

function fromDatabase(path: string, target: Target): ReadableLog {
  const opened = attempt(path, () => openDatabase(path, target));
  try {
    const { database } = opened;
    if (!attempt(path, () => hasLogTables(database))) {
      throw new TargetError(`${path} holds no transaction log.`);
    }
    const log = logInTables(path, database);
    const owner = attempt(path, () => ownerIn(opened));
    return { ...log, owner, close: opened.close };
  } catch (error) {
    opened.close();
    throw error;
  }
}

/** `prefix` selects a log that was set aside. The caller closes the database. Throws LogError. */
export function logInTables(path: string, database: QuietDatabase["database"], prefix = ""): ReadableLog {
  return {
    path,
    database,
    scan: scanTables(database, null, null, 0, prefix),
    owner: headOf(database, null, prefix)?.owner ?? null,
    records: () => tableRecords(database, null, undefined, { lettersMax: Infinity, prefix }),
    close: () => {},
  };
}

function attempt<Result>(path: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (error instanceof CopyError) throw new TargetError(error.message);
    const code = (error as { code?: string }).code;
    if (code === undefined) throw error;
    throw new TargetError(`${path} cannot be read (${code}); lightcone validate says more.`);
  }
}
