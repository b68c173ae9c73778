/**
 * Gives the free pages of node.db back to the file system. SQLite reuses them, but never shortens the file by itself.
 *
 * VACUUM is one transaction, so a crash leaves the same rows in the long file or in the short one. It blocks for as
 * long as it copies the pages in use, so the caller says how many bytes that may be. Incremental vacuum would not
 * block, but it adds pages to commits, searches the list of free pages for each one, and cannot be switched on in an
 * existing file.
 *
 * The checkpoint after it blocks while the file system frees the rest, which can take a second for each gigabyte. SQLite
 * cannot do that in steps, and truncating its open file from outside would put the data at risk.
 */
import type Database from "better-sqlite3";
import { growLog } from "../node-database.ts";
import type { NodeSql } from "../node-sql.ts";
import { isFull, isLocked } from "../refused-access.ts";

const mebibyte = 2 ** 20;
export const copiedBytesMax = { serving: 32 * mebibyte, starting: 512 * mebibyte };
const freeBytesMin = 16 * mebibyte;
/** Up to half of the file is free between two snapshots of data that does not shrink. */
const freePerUsedMin = 2;

const numberOf = (database: Database.Database, pragma: string) =>
  database.pragma(pragma, { simple: true }) as number;
const bytesOf = (database: Database.Database, pages: string) =>
  numberOf(database, pages) * numberOf(database, "page_size");

const freeBytes = (database: Database.Database) => bytesOf(database, "freelist_count");
const usedBytes = (database: Database.Database) => bytesOf(database, "page_count") - freeBytes(database);

export function isVacuumDue(database: Database.Database, usedBytesMax: number): boolean {
  const used = usedBytes(database);
  return used <= usedBytesMax && freeBytes(database) >= Math.max(freeBytesMin, freePerUsedMin * used);
}

/**
 * Does nothing unless it is due. Returns the new size of the database, or null. While another program
 * reads, the file gets that size only at a later checkpoint. When it throws, no later commit may be acknowledged.
 */
export function vacuum(sql: NodeSql, usedBytesMax: number, report: (line: string) => void): number | null {
  const { database } = sql;
  if (!isVacuumDue(database, usedBytesMax)) return null;
  const before = bytesOf(database, "page_count");
  const waitMs = numberOf(database, "busy_timeout");
  const attempt = (action: () => void) => {
    try {
      action();
    } catch (error) {
      if (!isHarmless(error)) throw error;
      report(
        `${database.name} could not be made smaller (${String(error)}). The node goes on, and reuses the free space in it.`,
      );
    }
  };
  database.pragma("busy_timeout = 0");
  // A container may have no place for temporary files.
  database.pragma(`temp_store = ${usedBytes(database) <= copiedBytesMax.serving ? "MEMORY" : "DEFAULT"}`);
  attempt(() => {
    sql.gate("write", database.name);
    database.exec("VACUUM");
  });
  // Also after a failure, which may have filled the disk with the write-ahead log.
  attempt(() => {
    database.pragma("wal_checkpoint(TRUNCATE)");
    growLog(database);
  });
  database.pragma(`busy_timeout = ${waitMs}`);
  const after = bytesOf(database, "page_count");
  return after < before ? after : null;
}

/**
 * Brings an oversized write-ahead log back to its usual size, unless another program still uses it. Throws like `vacuum`.
 * SQLite's `journal_size_limit` would cut the file under load too, and commits that make it grow again are slower.
 */
export function shortenWal({ database }: NodeSql): void {
  const waitMs = numberOf(database, "busy_timeout");
  database.pragma("busy_timeout = 0");
  try {
    growLog(database);
  } catch (error) {
    if (!isHarmless(error)) throw error;
  }
  database.pragma(`busy_timeout = ${waitMs}`);
}

/** These leave the database sound. */
function isHarmless(error: unknown): boolean {
  const { code = "" } = error as NodeJS.ErrnoException;
  return isFull(error) || isLocked(error) || /^SQLITE_(CANTOPEN|NOMEM|IOERR_GETTEMPPATH)/.test(code);
}
