/**
 * Checks that a node's files still lie where its next start will look for them.
 *
 * `rm -r` on the data directory, a folder that is moved, a disk that is unmounted, a backup that is copied over
 * node.db: none of these stops a process that has the files open. SQLite goes on writing to a file without a name, each
 * flush succeeds, and every acknowledged write is lost. So the store checks here between each commit and its
 * acknowledgement, and now and then while nothing is written.
 *
 * A file that was removed, moved or replaced is noticed by its name (./disk/kept-names). A copy that is written over a
 * file leaves the name in place, so the two files of the database are also checked by content:
 *
 * - node.db by its first bytes. They change only when SQLite moves commits into the file, so a change between two
 *   writes of this process means that somebody else wrote over it, unless SQLite has recorded a commit or a checkpoint
 *   of another program (./wal-index).
 * - The write-ahead log by its length. When it has shrunk, it must still have all frames that SQLite counts on.
 *
 * Damage to a few bytes is not noticed here: the next start finds and locates it.
 *
 * On Windows an open database can be neither removed nor renamed, nor can a folder above it.
 */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type Database from "better-sqlite3";
import type { KeptNames } from "./disk/kept-names.ts";
import { NodeStoreError } from "./node-store-error.ts";
import { WalIndex } from "./wal-index.ts";

/** Files in the data directory itself: the database, and the lock that keeps a second process away. */
const inDataDirectory = /^node\.(db|db-wal|lock)$/;
const inFolders = { log: /^\d+\.log$/, snapshots: /^\d+\.snapshot$/, clocks: /\.clock\.json$/ };

/** Length of SQLite's header: page size, change counters, identification. */
const headerBytes = 100;
/** Of these, the first ones never change: the name of the format, and the page size. */
const lastingBytes = 18;
const twoBytes = Buffer.alloc(2);

export class KeptFiles {
  readonly #database: Database.Database;
  readonly #names: KeptNames;
  /**
   * Closed only after the database: closing any handle of a file releases all locks that the process has on it (POSIX).
   */
  readonly #file: number;
  readonly #wal: number;
  readonly #index: WalIndex;
  /** Rows that this process has changed so far. SQLite writes to the database only when such changes are committed. */
  readonly #changed: Database.Statement<[], number>;
  #changes = 0;
  /** `PRAGMA data_version`: changes with each commit of another process. */
  #othersVersion: unknown;
  #header: Buffer = Buffer.alloc(0);
  #checkpoint = "";
  #modifiedAt = 0;
  #bytes = 0;
  #walBytes = 0;
  /** The size to which a checkpoint will cut the file; Infinity when none will. */
  #shortBytes = Infinity;

  /** Call it when all files are in place and the database is open in WAL mode. */
  constructor(dataDir: string, database: Database.Database, names: KeptNames) {
    this.#database = database;
    this.#names = names;
    names.keep(dataDir, inDataDirectory);
    for (const [folder, pattern] of Object.entries(inFolders)) names.keep(join(dataDir, folder), pattern);
    this.#file = openSync(database.name, "r");
    this.#wal = openSync(`${database.name}-wal`, "r");
    this.#index = new WalIndex(database.name);
    this.#changed = database.prepare<[], number>("SELECT total_changes()").pluck();
    this.#othersVersion = this.#askOthersVersion();
    this.#note();
    this.assertInPlace();
  }

  /**
   * Call it before this process writes. Throws NodeStoreError "vanished" when somebody else has written over the
   * database.
   */
  assertUntouched(): void {
    const { mtimeMs, size } = fstatSync(this.#file);
    if (mtimeMs === this.#modifiedAt && size === this.#bytes) return;
    const version = this.#askOthersVersion();
    const hasCommits = version !== this.#othersVersion || this.#changed.get() !== this.#changes;
    const isSame = size === this.#bytes && this.#readHeader().equals(this.#header);
    if (!hasCommits && !isSame && !this.#index.hasCheckpointSince(this.#checkpoint))
      throw overwritten(this.#database.name);
    this.#othersVersion = version;
    this.#note();
  }

  /** Call it after a write and before its acknowledgement. Throws NodeStoreError "vanished". */
  assertInPlace(): void {
    const missing = this.#names.missing();
    if (missing !== null) throw gone(missing, resolve(dirname(this.#database.name)));
    this.#assertWalLength();
    this.#changes = this.#changed.get()!;
    if (fstatSync(this.#file).mtimeMs === this.#modifiedAt) return;
    // SQLite may have moved commits into the file, which keeps the beginning and shortens it only after a VACUUM.
    const [before, bytes] = [this.#header, Math.min(this.#bytes, this.#shortBytes)];
    this.#note();
    const isOurs = before.subarray(0, lastingBytes).equals(this.#header.subarray(0, lastingBytes));
    if (!isOurs || this.#bytes < bytes) throw overwritten(this.#database.name);
  }

  /** This process has rewritten the database, which has this size now. The file may follow later. */
  shortened(bytes: number): void {
    this.#note();
    this.#shortBytes = this.#bytes > bytes ? bytes : Infinity;
  }

  /** Call it after the database is closed. */
  close(): void {
    closeSync(this.#file);
    closeSync(this.#wal);
    this.#index.close();
  }

  /**
   * Reads at the known end of the file instead of asking for its size. After an fstat, Linux gives the next write a new
   * timestamp, and the flush must then write the inode too: measured, 160 µs for a commit instead of 100.
   */
  #assertWalLength(): void {
    if (this.#walBytes > 0 && readSync(this.#wal, twoBytes, 0, 2, this.#walBytes - 1) === 1) return;
    const { size } = fstatSync(this.#wal);
    if (size < this.#walBytes && !this.#index.isComplete(this.#wal))
      throw overwritten(`${this.#database.name}-wal`);
    this.#walBytes = size;
  }

  #note(): void {
    // Read first: if the checkpoint has ended by now, the file does not change any more.
    this.#checkpoint = this.#index.checkpoint;
    const { mtimeMs, size } = fstatSync(this.#file);
    this.#modifiedAt = mtimeMs;
    if (size < this.#bytes) this.#shortBytes = Infinity;
    this.#bytes = size;
    this.#header = this.#readHeader();
  }

  #readHeader(): Buffer {
    const header = Buffer.alloc(headerBytes);
    return header.subarray(0, readSync(this.#file, header, 0, headerBytes, 0));
  }

  #askOthersVersion(): unknown {
    return this.#database.pragma("data_version", { simple: true });
  }
}

const consequence = "while the node ran, so nothing more is acknowledged";

function gone(path: string, dataDir: string): NodeStoreError {
  const what = path === dataDir ? `The data directory ${dataDir}` : path;
  const sentence = `${what} was removed, moved away or replaced ${consequence}. Put it back, then start the node again.`;
  return new NodeStoreError("vanished", sentence);
}

const overwritten = (path: string) =>
  new NodeStoreError(
    "vanished",
    `${path} was written over by another program ${consequence}. Start the node again: it then checks its files.`,
  );
