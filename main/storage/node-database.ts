/**
 * The file `<data-dir>/node.db`: its own tables, and the checks made before a node may use it.
 *
 * It holds the trace. Table `meta` says which node the directory belongs to, which life of the node is the newest, and
 * which kinds of log and snapshots it uses. When those are of kind "sqlite", they and the vector clock have tables here
 * too, made by their stores.
 *
 * `application_id` says that the file is a node's database, `user_version` its format, and table `meta` its owner. All
 * three are checked before anything is written, so that a wrong path never damages somebody else's data.
 */
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fstatSync,
  ftruncateSync,
  openSync,
  rmSync,
  statSync,
  writeSync,
} from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import type { NodeId } from "../../shared/ids.ts";
import { RealDisk } from "./disk/real-disk.ts";
import type { NodeSql } from "./node-sql.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { isFull, refusedAccess } from "./refused-access.ts";

/** Raise it when an older program would read the file wrongly. Skip the numbers that ./pages/header takes for damage. */
export const nodeFormatVersion = 6;
/** The first format with a log. Formats 5 and 6 have its tables, and differ only in the releases that refuse them. */
export const firstFormatWithLog = 4;
/** "LCND" in ASCII. */
export const applicationId = 0x4c434e44;

/** Pages that the write-ahead log holds before SQLite moves them into the database. */
const walPages = 1_000;
/** A page with the header of its frame. */
const frameBytes = 4_096 + 24;

export const databasePath = (dataDir: string) => join(dataDir, "node.db");

/** Table `trace` has one row for each commit. `total` counts all items of the trace, this row included. */
const schema = `
CREATE TABLE meta (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE trace (
  id INTEGER PRIMARY KEY, life INTEGER NOT NULL, first_seq INTEGER NOT NULL, last_seq INTEGER NOT NULL,
  total INTEGER NOT NULL, events BLOB NOT NULL, operations BLOB
);
`;

export interface Owner {
  readonly dataDir: string;
  readonly node: NodeId;
  readonly cluster: string;
  /** The kind of node. Absent for commands that read the directory of any kind. */
  readonly kind?: string;
}

/** The kind of a directory that names none. Earlier releases had no other, and it is still not written. */
const unnamedKind = "store";

/** Makes the directory if it is missing; its name is durable on return. Throws NodeStoreError "unreadable". */
export function makeDataDirectory(dataDir: string): void {
  try {
    new RealDisk().makeDirectory(dataDir);
  } catch (error) {
    throw new NodeStoreError(
      "unreadable",
      refusedAccess(`The data directory ${dataDir} cannot be made`, dataDir, error),
      error,
    );
  }
}

export interface OpenedDatabase {
  readonly database: Database.Database;
  /** Format of the file as it is. The caller upgrades an older one. */
  readonly format: number;
  /** True when this opening has made the tables, and so named the owner. */
  readonly isNew: boolean;
}

/** Opens and checks the database, or makes a new one. When it throws NodeStoreError, nothing was changed. */
export function openNodeDatabase(owner: Owner, path = databasePath(owner.dataDir)): OpenedDatabase {
  assertWritable(path);
  const database = openChecked(path, {});
  try {
    const isNew = database.pragma("application_id", { simple: true }) === 0;
    if (!isNew) checkOwner(database, owner);
    // On macOS a flush leaves the bytes in the drive's own cache unless SQLite is told otherwise; elsewhere it is the same.
    database.pragma("fullfsync = ON");
    database.pragma("journal_mode = WAL");
    database.pragma(`wal_autocheckpoint = ${walPages}`);
    if (isNew) makeTables(database, owner);
    return { database, format: database.pragma("user_version", { simple: true }) as number, isNew };
  } catch (error) {
    closeUntouched(database);
    throw explain(error, path);
  }
}

/**
 * SQLite opens a file without write permission for reading, and the first write would fail later. So this checks it
 * first.
 */
function assertWritable(path: string): void {
  if (!existsSync(path)) return;
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
  } catch (error) {
    const sentence = refusedAccess(`${path} cannot be written`, path, error);
    throw new NodeStoreError("unreadable", sentence, error);
  }
}

/**
 * Closes the database and leaves its files as they are. The last connection that closes would move the write-ahead log
 * into the file, but a start that is refused must change nothing. So a read-only connection is closed last.
 */
export function closeUntouched(database: Database.Database): void {
  let last: Database.Database | undefined;
  try {
    last = new Database(database.name, { readonly: true, fileMustExist: true });
    last.pragma("user_version");
  } catch {
    // The database cannot be read at all, so nothing of its log was read either.
  }
  database.close();
  last?.close();
}

/** Removes a closed database. Its write-ahead log goes first: SQLite would read it into the next file of this name. */
export function removeDatabase(path: string): void {
  for (const suffix of ["-wal", "-shm", ""]) rmSync(path + suffix, { force: true });
}

/**
 * Makes earlier releases refuse the directory, because they might misread what this one writes. Call it before the log
 * is written: snapshots have a number of their own. Durable on return.
 */
export function raiseFormat(sql: NodeSql): void {
  if (sql.database.pragma("user_version", { simple: true }) !== nodeFormatVersion)
    sql.transact(true, () => sql.database.exec(`PRAGMA user_version = ${nodeFormatVersion}`));
}

function makeTables(database: Database.Database, owner: Owner): void {
  database.exec(
    `BEGIN; ${schema} PRAGMA application_id = ${applicationId}; PRAGMA user_version = ${nodeFormatVersion};`,
  );
  const put = database.prepare("INSERT INTO meta (name, value) VALUES (?, ?)");
  put.run("node", owner.node);
  put.run("cluster", owner.cluster);
  if ((owner.kind ?? unnamedKind) !== unnamedKind) put.run("node-kind", owner.kind);
  database.exec("COMMIT");
}

/**
 * Brings the write-ahead log to its full size before the first commit that somebody waits for. While the file grows,
 * each fsync must also make its new length durable. Measured: a commit takes 270 µs while the log grows, and 130 µs
 * once it is overwritten in place.
 */
export function growLog(database: Database.Database): void {
  // A flush may have failed in the life before. Then the pages that the kernel still shows may not be on the disk, and
  // no later flush would write them. So they are moved into the database, and the log begins anew.
  database.pragma(`wal_checkpoint(${isLogOversized(database) ? "TRUNCATE" : "RESTART"})`);
  // The lock keeps other programs from appending meanwhile. SQLite takes zeros for the end of the log.
  database.transaction(() => padWithZeros(`${database.name}-wal`, walPages * frameBytes)).immediate();
}

/** The write-ahead log grows while another program reads, and SQLite never shortens it by itself. */
export const isLogOversized = (database: Database.Database): boolean =>
  (statSync(`${database.name}-wal`, { throwIfNoEntry: false })?.size ?? 0) > 2 * walPages * frameBytes;

function padWithZeros(path: string, bytes: number): void {
  const zeros = Buffer.alloc(64 * 1024);
  const file = openSync(path, "r+");
  const { size } = fstatSync(file);
  try {
    for (let at = size; at < bytes;) at += writeSync(file, zeros, 0, zeros.length, at);
  } catch (error) {
    // The full size only serves speed. On a full disk the room is better kept for commits.
    ftruncateSync(file, size);
    if (!isFull(error)) throw explain(error, path);
  } finally {
    closeSync(file);
  }
}

/** Opens an existing database for reading only, even while its node runs. Returns null when there is no database. */
export function openNodeDatabaseForReading(dataDir: string): Database.Database | null {
  const path = databasePath(dataDir);
  return existsSync(path) ? openChecked(path, { readonly: true }) : null;
}

function openChecked(path: string, options: Database.Options): Database.Database {
  let database: Database.Database;
  try {
    database = new Database(path, { timeout: 1_000, ...options });
  } catch (error) {
    throw explain(error, path);
  }
  try {
    checkFormat(database);
    return database;
  } catch (error) {
    closeUntouched(database);
    throw explain(error, path);
  }
}

export function checkFormat(database: Database.Database): void {
  const id = database.pragma("application_id", { simple: true });
  const { tables } = database.prepare("SELECT count(*) AS tables FROM sqlite_schema").get() as {
    tables: number;
  };
  if (id === 0 && tables === 0) return;
  if (id !== applicationId) {
    throw new NodeStoreError(
      "foreign",
      `${database.name} is a database of another program; choose another --data-dir.`,
    );
  }
  const version = database.pragma("user_version", { simple: true }) as number;
  if (version > nodeFormatVersion) {
    throw new NodeStoreError(
      "newer_format",
      `${database.name} has format ${version} and this Lightcone reads up to ${nodeFormatVersion}; use the newer Lightcone, or another --data-dir.`,
    );
  }
}

/** Throws NodeStoreError "other_node", "other_cluster" or "other_kind". */
export function checkOwner(database: Database.Database, owner: Owner): void {
  const meta = database.prepare<[string], { value: string }>("SELECT value FROM meta WHERE name = ?");
  const node = meta.get("node")?.value;
  const cluster = meta.get("cluster")?.value;
  if (node !== owner.node) {
    throw new NodeStoreError(
      "other_node",
      `The data directory ${owner.dataDir} belongs to ${node}, not to ${owner.node}; choose another --data-dir or --node-id=${node}.`,
    );
  }
  if (cluster !== owner.cluster) {
    throw new NodeStoreError(
      "other_cluster",
      `The data directory ${owner.dataDir} belongs to cluster "${cluster}", not to "${owner.cluster}"; choose another --data-dir or --cluster=${cluster}.`,
    );
  }
  const kind = meta.get("node-kind")?.value ?? unnamedKind;
  if (owner.kind !== undefined && kind !== owner.kind) {
    throw new NodeStoreError(
      "other_kind",
      `The data directory ${owner.dataDir} belongs to a node of kind ${kind}, not ${owner.kind}; choose another --data-dir or --kind=${kind}.`,
    );
  }
}

/** Turns an error of SQLite into a sentence that says what to do. */
export function explain(error: unknown, path: string): NodeStoreError {
  if (error instanceof NodeStoreError) return error;
  const code = (error as { code?: string }).code ?? "";
  if (code === "SQLITE_NOTADB") {
    return new NodeStoreError(
      "foreign",
      `${path} is not a SQLite database; move it away or choose another --data-dir.`,
      error,
    );
  }
  if (code.startsWith("SQLITE_CORRUPT")) {
    return new NodeStoreError(
      "damaged",
      `${path} is damaged; restore a copy, or move it away and let the node start empty.`,
      error,
    );
  }
  return new NodeStoreError("unreadable", refusedAccess(`${path} cannot be opened`, path, error), error);
}
